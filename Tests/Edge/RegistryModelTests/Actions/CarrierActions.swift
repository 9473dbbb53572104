import Formats

extension World {
    /// What a carrier keeps besides numbers: customers, API keys, webhooks and settings.
    static var carrierActions: [Action] {
        [
            Action(2) { try await $0.addCustomer() },
            Action(4) { try await $0.changeCustomerRecord() },
            Action(4) { try await $0.addKey() },
            Action(4) { try await $0.changeKey() },
            Action(2) { try await $0.rotateKey() },
            Action(1) { try await $0.addHook() },
            Action(3) { try await $0.changeHook() },
            Action(1) { try await $0.changeContacts() },
            Action(1) { try await $0.manageCertificate() },
            Action(2) { try await $0.manageIdentityProvider() },
        ]
    }

    // MARK: - Customers

    func customerFields() -> Fields {
        var fields: Fields = ["name": mark(.customer), "reference": mark(.customer)]
        if chance(50) { fields["contact"] = ["name": mark(.customer), "mail": markedMail(.customer)] }
        return fields
    }

    private func addCustomer() async throws {
        try await send(Request("POST /v1/customers", body: customerFields()), as: staff(of: pick(carriers)))
    }

    private func changeCustomerRecord() async throws {
        guard let (id, carrier) = recent(memory.customers) else { return }
        let request =
            chance(50)
            ? Request("PATCH /v1/customers/{id}", id, body: customerFields()) : Request("DELETE /v1/customers/{id}", id)
        try await send(request, as: staff(of: carrier))
    }

    // MARK: - API keys

    /// Restrictions that include the right to manage keys, so that keys can try to outgrow them.
    private func keyLimits() -> Fields {
        var fields: Fields = [:]
        if chance(60) {
            let others = ["setPIN", "approvePort", "handOverNumber", "requestPort", "readHistory", "updateNumber"]
            fields["scopes"] = ["manageAPIKeys"] + others.filter { _ in chance(50) }
        }
        if chance(70) {
            fields["expiresAt"] = chance(30) ? JSONValue.null : .string(time(in: pick([1, 30]) * Time.day))
        }
        return fields
    }

    /// Often one of the carrier's newer, restricted keys.
    private func keyManager(of carrier: String) -> Client {
        let keys = clients.filter { $0.party == .carrier(carrier) && $0.login == nil }
        return chance(50) ? recent(keys) ?? anybody : manager(of: carrier)
    }

    private func addKey() async throws {
        let carrier = pick(carriers)
        var body = keyLimits()
        (body["name"], body["ocn"]) = (mark(.integration), carrier)
        if chance(20) { body["role"] = "ocnManager" }
        try await send(Request("POST /v1/api-keys", body: body), as: keyManager(of: carrier))
    }

    private func changeKey() async throws {
        guard let (id, carrier) = recent(memory.keys) else { return }
        let request = chance(70) ? Request("PATCH /v1/api-keys/{id}", id, body: keyLimits()) : revocation(of: id)
        try await send(request, as: keyManager(of: carrier))
    }

    private func revocation(of id: String) -> Request {
        Request(chance(60) ? "DELETE /v1/api-keys/{id}" : "POST /v1/api-keys/{id}/revoke-only", id)
    }

    /// Makes a key and a few descendants, and then revokes the first key, often with one of them.
    private func rotateKey() async throws {
        let carrier = pick(carriers)
        var family: [Client] = []
        for _ in 0..<pick([2, 3, 4]) {
            let request = Request("POST /v1/api-keys", body: ["name": mark(.integration), "ocn": carrier])
            let made = try await send(request, as: family.isEmpty ? keyManager(of: carrier) : pick(family))["id"]
            family += clients.filter { made != nil && $0.id == made }
        }
        guard let id = family.first?.id else { return }
        let request = revocation(of: id)
        let reply = try await send(request, as: chance(50) ? pick(family) : manager(of: carrier))
        guard reply.isSuccess else { return }
        if reply.json?["keptKeys"]?.elements?.isEmpty == false {
            coverage.milestones.insert(request.method == "DELETE" ? .rotated : .keptKeys)
        }
        for member in family {
            oracle.checkSurvivor(member, try await send(Request("GET /v1/session"), as: member))
        }
    }

    // MARK: - Webhooks

    private func markedURL() -> String { "https://example.net/" + mark(.integration) }

    private func addHook() async throws {
        let carrier = pick(carriers)
        try await send(Request("POST /v1/hooks", body: ["url": markedURL(), "ocn": carrier]), as: staff(of: carrier))
    }

    private func changeHook() async throws {
        guard let (id, carrier) = recent(memory.hooks) else { return }
        let requests = [
            Request("PATCH /v1/hooks/{id}", id, body: ["url": markedURL()]),
            Request("POST /v1/hooks/{id}/secret", id),
            Request("POST /v1/hooks/{id}/test", id),
            Request("POST /v1/hooks/{id}/deliveries/{delivery}/resend", id, "1"),
            Request("DELETE /v1/hooks/{id}", id),
        ]
        try await send(pick(requests), as: staff(of: carrier))
    }

    // MARK: - Settings

    private func changeContacts() async throws {
        let carrier = pick(carriers)
        let contacts: [Fields] =
            chance(50) ? [] : [["name": mark(.carrierContact), "mail": markedMail(.carrierContact)]]
        let request = Request("PATCH /v1/ocns/{ocn}", carrier, body: ["contacts": contacts])
        try await send(request, as: chance(50) ? administrator : manager(of: carrier))
    }

    private func manageCertificate() async throws {
        let carrier = pick(carriers)
        let root = "/v1/ocns/{ocn}/certificates"
        let addition = Request("POST " + root, carrier, body: ["certificate": "\(carrier) \(pick(Array(0..<100)))"])
        guard let printed = try await send(addition, as: staff(of: carrier))["fingerprint"] else { return }
        let fingerprint = printed.filter { $0 != ":" }.lowercased()
        for route in ["GET \(root)/{certificate}", "DELETE \(root)/{certificate}", "GET \(root)/{certificate}/history"]
        {
            try await send(Request(route, carrier, fingerprint), as: staff(of: carrier))
        }
    }

    private func manageIdentityProvider() async throws {
        let carrier = pick(carriers)
        let root = "/v1/ocns/{ocn}/identity-provider"
        let settings: Fields = [
            "issuer": "https://login.example.net", "clientID": mark(.integration), "clientSecret": mark(.password),
            "mailDomains": ["\(carrier.lowercased()).example"],
        ]
        try await send(Request("PATCH " + root, carrier, body: settings), as: administrator)
        let route = pick(["GET \(root)", "GET \(root)/history", "POST \(root)/test", "DELETE \(root)"])
        try await send(Request(route, carrier), as: manager(of: carrier))
    }
}
