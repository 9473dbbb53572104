import Formats
import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Replication
import Wire

extension Estate {
    /// The labels of the marks that only the company's key opens.
    static let sealedLabels: Set<String> = [
        "notes", "tag", "reference", "plan", "all_personal", "all_audited", "all_private", "customer", "port", "hook",
        "secret", "location", "10025", "contact", "user", "staff", "key",
    ]
    /// The labels of the marks that every operator can read, as SECURITY.md says. A `job` is a request ID, and `10025` a ZIP code.
    static let leakingLabels: Set<String> = [
        "caller", "auditor", "desk", "field", "client",
        "purpose", "job",
    ]

    var store: MemoryStore { cluster.fixture.registers.store }

    /// Returns a request for each way in which a carrier submits private values, with new marks.
    func privateWrites(of carrier: Carrier) async throws -> [Request] {
        func filled(_ request: (String) -> Request) async throws -> Request { request(try await number(of: carrier)) }
        func row(_ number: String) -> String {
            ([number, carrier.ocn] + ["notes", "tag", "reference"].map { mark($0) }).joined(separator: ",")
        }
        func order(_ body: Fields) -> Request {
            Request(
                "POST /v1/orders",
                body: body.merging(["ocn": carrier.ocn, "operation": "update"]) { first, _ in first }
            )
        }
        let (head, imports) = ("number,ocn,notes,tags,reference", "POST /v1/numbers/import")
        let billing =
            "\(head),customer_name,customer\n\(row(freeNumber(of: carrier))),\(mark("customer")),\(mark("customer"))\n"
        var writes = [
            post("allocate", freeNumber(of: carrier), ["ocn": carrier.ocn, "notes": mark("notes")]),
            try await filled { Request("PATCH /v1/numbers/{number}", $0, body: privateFields(of: carrier)) },
            try await filled { Request(imports, csv: "\(head)\n\(row($0))\n") },
            Request(imports, query: ["addCustomers=true"], csv: billing),
            Request("POST /v1/numbers/take-over", csv: "\(head),status\n\(row(freeNumber(of: carrier))),active\n"),
            Request("POST /v1/customers", body: ["name": mark("customer"), "reference": mark("customer")]),
            Request("POST /v1/hooks", body: ["ocn": carrier.ocn, "url": "https://example.net/" + mark("hook")]),
        ]
        let tag = mark("tag")
        try await manage(carrier, post("allocate", freeNumber(of: carrier), ["tags": [tag]]))
        writes.append(order(["where": ["tag": tag], "job": true, "fields": ["addTags": [mark("tag")]]]))
        writes.append(order(["where": ["tag": tag], "job": true, "dryRun": true, "fields": ["notes": mark("notes")]]))
        for isJob in [false, true] {
            let search: Fields = ["block": carrier.block, "count": 1]
            writes.append(
                order(["operation": "allocate", "matching": search, "job": isJob, "fields": privateFields(of: carrier)])
            )
        }
        let body: Fields = [
            "ocn": carrier.ocn, "numbers": [try await number(of: partner)], "name": mark("port"),
            "dueAt": "\(now.adding(days: 8))",
        ]
        writes.append(Request("POST /v1/port-ins", body: body))
        let terms: Fields = ["ocn": carrier.ocn, "documentsURL": "https://files.example/" + mark("port")]
        return writes + [post("port", try await number(of: partner), terms)]
    }

    /// Returns what a company's operator can read: every version, opened or not, its index, and what its node would send.
    func disk(of company: SharedCluster.Company) async throws -> Readable {
        let keyring = company.registry.records.keyring
        var parts = try Array(store.secrets(openedWith: keyring).values.joined())
        for (key, versions) in store.registers {
            parts.append(key.bytes)
            for version in versions {
                parts += [keyring.opened(key, version).content] + keyring.indexRows(of: key, version)
            }
        }
        parts += await company.registers.scanIndex(prefix: [], after: nil, limit: .max)
        let notices = await company.registry.messages.notices(since: .epoch, seen: []).flatMap(\.notices)
        parts.append(Array("\(notices) \(company.outbox.entries)".utf8))
        return Readable(parts.reduce(into: []) { $0 += $1 + [0] })
    }

    /// Returns the registers in which some version has a private value in plain text, although its companies have keys.
    func plainRegisters() throws -> [String] {
        guard let charter = rival.registry.records.knownCharter else { return [] }
        let hasKey = { (ocn: OCN?) in charter.company(of: ocn).flatMap { charter.keys[$0] } != nil }
        func mustBeSealed(_ value: PrivateValue, _ key: RegisterKey, _ content: [UInt8]) throws -> Bool {
            if RegisterKeys.kind(of: key) == .account {
                return charter.company(of: try AccountRecord(decoding: content).caller).map { charter.keys[$0] != nil }
                    ?? true
            }
            if RegisterKeys.kind(of: key) == .apiKey {
                return charter.company(of: try APIKeyRecord(decoding: content).caller).map { charter.keys[$0] != nil }
                    ?? true
            }
            guard RegisterKeys.kind(of: key) == .number else { return true }
            let number = try NumberRecord(decoding: content)
            return (value.slot.isPorts ? [number.port?.gaining, number.port?.losing] : [number.ocn]).allSatisfy(hasKey)
        }
        return try store.registers.filter { key, versions in
            try versions.contains { version in
                let values = PrivateLayout.of(key)?.values(in: version.content) ?? []
                return try values.contains { try $0.sealedText == nil && mustBeSealed($0, key, version.content) }
            }
        }.keys.map(\.text).sorted()
    }
}
