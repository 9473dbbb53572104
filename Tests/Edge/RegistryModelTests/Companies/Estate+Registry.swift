import Formats
import Numbering
import Registry
import RegistryTestSupport
import Wire

extension Estate {
    func addRegistryRecords() async throws {
        try await aimAtBlocks()
        try await aimAtBlockRequests()
        try await aimAtMergers()
        try await aimAtFork()
        try aimAtWhatBindsEveryone()
        aimAtCluster()
    }

    private func aimAtBlocks() async throws {
        let (root, imports) = ("/v1/blocks/{block}", "POST /v1/blocks/import")
        let blocks = (0..<5).map { "1415220-\($0)" }
        for block in blocks + ["1415230", "442079470000-442079470999"] { try await grant(block, to: victim) }
        // Granting a block to its holder again must not reset it.
        try await manage(victim, Request("PATCH " + root, victim.block, body: ["routingNumber": "+12127380008"]))
        add(.plain, Request("POST /v1/blocks", body: ["block": victim.block, "ocn": victim.ocn]))
        add(
            .harmful,
            Request("PATCH " + root, blocks[0], body: ["routingNumber": "+12127380009"]),
            Request("PATCH " + root, blocks[0], body: ["ocn": own.ocn]),
            Request("POST \(root)/transfer", blocks[1], body: ["ocn": own.ocn]),
            Request("POST \(root)/donate", blocks[2]),
            Request("POST \(root)/reclaim", blocks[3]),
            Request(imports, query: ["moveInService=true"], csv: "NPA,NXX,X,OCN\n415,220,4,\(own.ocn)\n"),
            // These take a part of a larger block.
            Request(imports, csv: "NPA,NXX,X,OCN\n415,230,1,\(own.ocn)\n"),
            Request(
                imports,
                query: ["country=GB", "moveInService=true"],
                csv: "block,ocn\n442079470000-442079470499,\(own.ocn)\n442079470500-442079470999,\(victim.ocn)\n"
            )
        )
        add(
            .plain,
            Request("POST /v1/blocks", body: ["block": "1415230-2", "ocn": own.ocn]),
            Request("POST \(root)/transfer", "1415230-3", body: ["ocn": own.ocn]),
            Request("POST \(root)/donate", "1415230-4"),
            Request("POST /v1/blocks", body: ["block": "1415240-0", "ocn": victim.ocn]),
            Request(imports, csv: "NPA,NXX,X,OCN\n415,240,1,\(partner.ocn)\n"),
            Request("GET /v1/blocks"),
            Request("GET " + root, victim.block),
            Request("GET \(root)/history", victim.block)
        )
    }

    private func aimAtBlockRequests() async throws {
        let root = "/v1/block-requests"
        func request(of carrier: Carrier) async throws -> String {
            try await manage(
                carrier,
                Request("POST " + root, body: ["areaCode": "415", "purpose": mark("purpose", of: carrier)])
            )
        }
        let id = try await request(of: victim)
        add(
            .harmful,
            Request("GET " + root),
            Request("GET \(root)/{id}", id),
            Request("POST " + root, body: ["areaCode": "212", "purpose": "Mine", "ocn": victim.ocn]),
            Request("POST \(root)/{id}/refuse", id, body: ["reason": "No."]),
            Request("POST \(root)/{id}/withdraw", try await request(of: partner))
        )
        add(.plain, Request("POST \(root)/{id}/grant", try await request(of: victim), body: ["block": "1415240-2"]))
        add(.plain, Request("POST \(root)/{id}/grant", try await request(of: own), body: ["block": "1415230-5"]))
    }

    private func aimAtMergers() async throws {
        for (index, ocn) in spares.enumerated() {
            try await administer(victim, post("allocate", "+1907200001\(index)", ["ocn": ocn, "notes": mark("notes")]))
        }
        let id =
            try await administer(victim, Request("POST /v1/mergers", body: ["from": spares[0], "to": victim.ocn]))["id"]
            ?? "none"
        add(
            .plain,
            Request("GET /v1/mergers"),
            Request("GET /v1/mergers/{id}", id),
            Request("POST /v1/mergers/{id}/stop", id)
        )
        add(.harmful, Request("POST /v1/mergers", body: ["from": spares[2], "to": own.ocn]))
    }

    private func aimAtFork() async throws {
        let number = try await number(of: victim)
        let (registers, key) = (cluster.fixture.registers, RegisterKeys.key(RegistryFixture.number(number)))
        let earlier = registers.store.registers[key] ?? []
        try await manage(victim, Request("PATCH /v1/numbers/{number}", number, body: privateFields(of: victim)))
        registers.fork(key, to: earlier)
        await wait(seconds: 61)
        let list = Request("GET /v1/cluster/forks")
        let values = try await administer(victim, list).json?["items"]?.elements?.first?["values"]?.elements
        add(
            .harmful,
            list,
            Request("POST /v1/cluster/forks/resolve", body: ["keep": values?.last?["id"]?.string ?? ""])
        )
    }

    private func aimAtWhatBindsEveryone() throws {
        var newPlan = Request("POST /v1/countries")
        newPlan.body = try JSONValue(parsing: TestPlans.france)
        add(
            .harmful,
            newPlan,
            try World.britishPlan(agingDays: 10),
            Request("PATCH /v1/policy", body: ["settings": ["porting.holidays": "2040-12-24"]]),
            Request("PATCH /v1/area-codes/{areaCode}", "907", body: ["status": "closed"]),
            Request("PATCH /v1/area-codes/{areaCode}", "212", body: ["timeZone": "America/Chicago"]),
            Request("POST /v1/fields", body: ["name": "mine"]),
            Request("PATCH /v1/fields/{name}", "all_audited", body: ["description": "Mine"]),
            Request("DELETE /v1/fields/{name}", "all_shared")
        )
        for code in ["303", "226"] {
            add(
                .plain,
                Request("POST /v1/area-codes", body: ["areaCode": code, "kind": "geographic", "status": "open"])
            )
        }
        for part in ["", "/history"] {
            add(.plain, Request("GET /v1/policy" + part), Request("GET /v1/countries/{country}" + part, "GB"))
            add(.plain, Request("GET /v1/area-codes/{areaCode}" + part, "212"))
        }
    }

    private func aimAtCluster() {
        let paths = [
            "/v1/area-codes", "/v1/countries", "/v1/fields", "/v1/companies", "/v1/proposals", "/v1/outbox",
            "/v1/messages", "/v1/messages/services", "/v1/cluster", "/rdap/help", "/healthz", "/readyz", "/metrics",
            "/v1/certificates/revoked.crl", "/v1/certificates/revoked.pem",
        ]
        for path in paths { add(.plain, Request("GET " + path)) }
        for task in ["verification", "backup", "file-check"] {
            add(.plain, Request("GET /v1/cluster/" + task), Request("POST /v1/cluster/" + task))
        }
        let (join, name) = (cluster.applicant("delta").request, cluster.companies[victim.node].name)
        let key = AccessRecovery.make(cluster: "test", at: now).request.key
        add(
            .plain,
            Request("GET /v1/places", query: ["zip=10025"]),
            Request("POST /v1/messages/test", body: ["mail": "test@rival.example"]),
            Request(
                "POST /v1/cluster/recovery",
                body: ["cluster": "test", "key": "\(key)", "signedAt": "\(now)", "signature": "AAAA"]
            ),
            Request("GET /v1/admissions/{key}", join.nodeKey),
            Request("POST /v1/companies", body: ["name": "delta"]),
            Request("DELETE /v1/companies/{name}", name)
        )
        add(
            .harmful,
            Request("PATCH /v1/companies/{name}", name, body: ["carriers": spares]),
            Request("POST /v1/cluster/membership", body: ["change": "remove", "node": "\(victim.node + 1)"]),
            Request("POST /v1/admissions", body: ["request": join.text, "fingerprint": join.fingerprint])
        )
    }
}
