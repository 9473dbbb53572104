import Numbering
import Registry
import RegistryTestSupport
import Replication
import Wire

extension Estate {
    func addCarrierRecords() async throws {
        for carrier in [victim, partner] { _ = try await customer(of: carrier) }
        try await aimAtCustomers()
        try await aimAtAccounts()
        try await aimAtKeys()
        try await aimAtHooks()
        try await aimAtSettings()
    }

    /// Returns a new customer that has a number and a user.
    private func customer(of carrier: Carrier) async throws -> String {
        let contact = ["name": mark("customer"), "mail": mark("customer") + "@example.net"]
        let body: Fields = ["name": mark("customer"), "reference": mark("customer"), "contact": contact]
        let id = try await manage(carrier, Request("POST /v1/customers", body: body))
        try await number(of: carrier, ["customer": id])
        let user: Fields = [
            "mail": mark("user") + "@example.net", "name": mark("user"), "role": "customer", "customer": id,
        ]
        try await manage(carrier, Request("POST /v1/accounts", body: user))
        return id
    }

    private func aimAtCustomers() async throws {
        let (id, root) = (try await customer(of: victim), "/v1/customers/{id}")
        for part in ["", "/history", "/ports"] { add(.plain, Request("GET " + root + part, id)) }
        for verb in ["pin", "ports/stop", "lock", "unlock"] {
            add(.plain, Request("POST \(root)/\(verb)", id, body: [:]))
        }
        let removed = try await manage(victim, Request("POST /v1/customers", body: ["name": mark("customer")]))
        try await manage(victim, Request("DELETE " + root, removed))
        add(
            .plain,
            Request("GET /v1/customers"),
            Request("POST /v1/customers", body: ["name": "Mine"]),
            Request("PATCH " + root, id, body: ["name": "Mine"]),
            Request("DELETE " + root, id),
            Request("POST \(root)/erase", removed),
            Request("GET /v1/accounts", query: ["customer=" + id]),
            Request(
                "POST /v1/accounts",
                body: ["mail": "user@rival.example", "name": "Mine", "role": "customer", "customer": id]
            )
        )
    }

    private func aimAtAccounts() async throws {
        let root = "/v1/accounts/{mail}"
        func account(_ name: String, isDisabled: Bool = false) async throws -> String {
            let mail = name + "@staff.example"
            let body: Fields = ["mail": mail, "name": mark("staff"), "role": "carrier", "ocn": victim.ocn]
            try await manage(victim, Request("POST /v1/accounts", body: body))
            if isDisabled { try await manage(victim, Request("POST \(root)/disable", mail)) }
            return mail
        }
        let (mail, company) = (try await account("clerk"), cluster.companies[victim.node])
        let login = Request("POST /v1/session", body: ["mail": company.mail.text, "password": company.password])
        try await prepare(login, at: victim.node, token: nil)
        let auditor: Fields = ["mail": mark("auditor") + "@staff.example", "name": mark("staff"), "role": "auditor"]
        try await administer(victim, Request("POST /v1/accounts", body: auditor))
        let session = cluster.fixture.registers.store.registers.keys.first { RegisterKeys.kind(of: $0) == .session }
            .flatMap { Identifier(base32: $0.text.dropFirst()) }
        add(
            .plain,
            Request("POST /v1/session", body: ["mail": company.mail.text, "password": "a wrong password"]),
            Request("POST \(root)/reset", company.mail.text, body: [:]),
            Request("POST \(root)/invite", mail),
            Request("POST \(root)/enable", mail),
            Request("DELETE \(root)/passkeys", mail),
            Request("DELETE \(root)/identity", mail),
            Request("GET /v1/session"),
            Request("GET /v1/sessions"),
            Request("DELETE /v1/session"),
            Request("DELETE /v1/sessions"),
            Request("DELETE /v1/sessions/{id}", session?.uuid ?? "none"),
            Request(
                "POST /v1/session/password",
                body: ["currentPassword": "a wrong password", "password": "quite another phrase"]
            )
        )
        add(
            .harmful,
            Request("GET /v1/accounts"),
            Request("GET /v1/accounts", query: ["ocn=" + victim.ocn]),
            Request("GET " + root, mail),
            Request("GET \(root)/history", mail),
            Request(
                "POST /v1/accounts",
                body: ["mail": "spy@rival.example", "name": "Mine", "role": "ocnManager", "ocn": victim.ocn]
            ),
            Request("PATCH " + root, mail, body: ["name": "Mine"]),
            Request("PATCH " + root, mail, body: ["role": "carrier", "ocn": own.ocn]),
            Request("POST \(root)/disable", try await account("active")),
            Request("POST \(root)/enable", try await account("resting", isDisabled: true)),
            Request("POST \(root)/erase", try await account("former", isDisabled: true))
        )
    }

    private func aimAtKeys() async throws {
        let root = "/v1/api-keys/{id}"
        func key() async throws -> String {
            try await manage(victim, Request("POST /v1/api-keys", body: ["name": mark("key")]))
        }
        let id = try await key()
        add(
            .harmful,
            Request("GET /v1/api-keys"),
            Request("GET " + root, id),
            Request("GET \(root)/history", id),
            Request("POST /v1/api-keys", body: ["name": "Mine", "role": "ocnManager", "ocn": victim.ocn]),
            Request("PATCH " + root, id, body: ["name": "Mine", "scopes": ["showNumber"]]),
            Request("DELETE " + root, id),
            Request("POST \(root)/revoke-only", try await key())
        )
        add(.plain, Request("POST /v1/api-keys", body: ["name": "Mine", "role": "systemAdministrator"]))
    }

    private func aimAtHooks() async throws {
        let root = "/v1/hooks/{id}"
        // A webhook without a carrier covers all that its administrator oversees.
        for scope: Fields in [["ocn": victim.ocn], [:]] {
            let theirs = Request(
                "POST /v1/hooks",
                body: scope.merging(["url": "https://example.net/" + mark("hook")]) { $1 }
            )
            let id = try await administer(victim, theirs)["id"] ?? "none"
            let mine = Request("POST /v1/hooks", body: scope.merging(["url": Self.rivalURL]) { $1 })
            if scope.isEmpty { try await administer(own, mine) }
            add(scope.isEmpty ? .plain : .harmful, mine)
            add(.barred, Request("GET \(root)/deliveries", id), Request("POST \(root)/test", id))
            add(.barred, Request("POST \(root)/deliveries/{delivery}/resend", id, "1"))
            add(.harmful, Request("GET " + root, id), Request("POST \(root)/secret", id))
            add(.harmful, Request("PATCH " + root, id, body: ["url": Self.rivalURL]), Request("DELETE " + root, id))
        }
        add(.harmful, Request("GET /v1/hooks"))
    }

    private func aimAtSettings() async throws {
        let (ocn, root) = (victim.ocn, "/v1/ocns/{ocn}")
        let changes: [Fields] = [
            ["routingNumber": "+12127380009"], ["company": "Mine"], ["declinesSubscriberPorts": true],
            ["contacts": [["name": "Mine", "mail": "desk@rival.example"]]],
        ]
        add(.plain, Request("PATCH " + root, ocn, body: [:]), Request("PATCH " + root, outsider.ocn, body: changes[1]))
        for body in changes { add(.harmful, Request("PATCH " + root, ocn, body: body)) }
        add(.harmful, Request("GET /v1/ocns"), Request("GET " + root, ocn), Request("GET \(root)/history", ocn))
        try await administer(
            victim,
            Request(
                "PATCH " + root,
                spares[1],
                body: ["contacts": [["name": mark("desk"), "mail": "desk@staff.example"]]]
            )
        )
        add(.harmful, Request("PATCH " + root, spares[1], body: ["status": "inactive"]))
        add(.plain, Request("POST /v1/ocns", body: ["ocn": "8001", "company": "New"]))
        add(.plain, Request("POST /v1/ocns", body: ["ocn": ocn, "company": "New"]))

        let certificates = root + "/certificates"
        let added = try await administer(
            victim,
            Request("POST " + certificates, ocn, body: ["certificate": ocn + " 1"])
        )
        let fingerprint = (added["fingerprint"] ?? "none").filter { $0 != ":" }.lowercased()
        for part in ["", "/{certificate}", "/{certificate}/history"] {
            add(.plain, Request("GET " + certificates + part, ocn, fingerprint))
        }
        add(.harmful, Request("POST " + certificates, ocn, body: ["certificate": ocn + " 2"]))
        add(.harmful, Request("DELETE \(certificates)/{certificate}", ocn, fingerprint))

        let provider = root + "/identity-provider"
        let settings: Fields = [
            "issuer": "https://login.example.net", "clientID": mark("client"), "clientSecret": mark("secret"),
            "mailDomains": ["login.example"],
        ]
        try await administer(victim, Request("PATCH " + provider, ocn, body: settings))
        add(.barred, Request("POST \(provider)/test", ocn))
        add(.harmful, Request("GET " + provider, ocn), Request("GET \(provider)/history", ocn))
        add(
            .harmful,
            Request("PATCH " + provider, ocn, body: ["clientID": "mine", "clientSecret": "mine"]),
            Request("DELETE " + provider, ocn)
        )
    }
}
