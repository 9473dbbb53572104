extension World {
    /// The administrators' work: blocks, area codes, carriers and the cluster.
    static var registryActions: [Action] {
        [
            Action(4) { try await $0.changeBlock() },
            Action(2) { try await $0.requestBlock() },
            Action(3) { try await $0.administer() },
            Action(1) { try await $0.share() },
        ]
    }

    /// Usually a block without numbers; sometimes one that the world's numbers are in.
    func block() -> String { chance(25) ? pick(["1212736-0", britishBlock]) : "1415220-\(pick([1, 2]))" }

    private func changeBlock() async throws {
        let (block, carrier) = (block(), pick(carriers))
        let requests = [
            Request("POST /v1/blocks", body: ["block": block, "ocn": carrier]),
            Request("POST /v1/blocks/import", csv: "NPA,NXX,X,OCN\n415,220,\(pick([1, 2])),\(carrier)\n"),
            Request("PATCH /v1/blocks/{block}", block, body: ["ocn": carrier]),
            Request("POST /v1/blocks/{block}/transfer", block, body: ["ocn": carrier]),
            Request("POST /v1/blocks/{block}/donate", block),
            Request("POST /v1/blocks/{block}/reclaim", block),
        ]
        // Most changes need a block that somebody holds.
        if chance(50) {
            try await send(
                Request("POST /v1/blocks", body: ["block": block, "ocn": pick(carriers)]),
                as: administrator
            )
        }
        try await send(pick(requests), as: administrator)
    }

    private func requestBlock() async throws {
        let carrier = pick(carriers)
        let body: Fields = ["areaCode": "415", "purpose": mark(.blockPurpose), "ocn": carrier]
        guard let id = try await send(Request("POST /v1/block-requests", body: body), as: staff(of: carrier))["id"]
        else {
            return
        }
        let root = "POST /v1/block-requests/{id}/"
        switch pick(["grant", "refuse", "withdraw"]) {
        case "grant":
            let block = "1415221-\(pick(Array(0...9)))"
            try await send(Request(root + "grant", id, body: ["block": block]), as: administrator)
        case "refuse": try await send(Request(root + "refuse", id, body: ["reason": "Not needed."]), as: administrator)
        default: try await send(Request(root + "withdraw", id), as: staff(of: carrier))
        }
    }

    private func administer() async throws {
        let requests = [
            Request("POST /v1/area-codes", body: ["areaCode": "303", "kind": "geographic", "status": "open"]),
            Request("PATCH /v1/area-codes/{areaCode}", "212", body: ["place": "New York"]),
            Request("POST /v1/messages/test", body: ["mail": "test@example.net"]),
            Request("POST /v1/cluster/verification"),
            Request("POST /v1/cluster/backup"),
            Request("POST /v1/cluster/file-check"),
            Request("POST /v1/cluster/forks/resolve", body: ["keep": "00000000-00000000"]),
            Request("POST /v1/cluster/membership", body: ["change": "promote", "node": 2]),
            // The oracle assumes the default rules, so this changes a setting that no world depends on.
            Request("PATCH /v1/policy", body: ["settings": ["porting.holidays": "2040-12-24"]]),
            Request("POST /v1/cluster/recovery", body: ["cluster": "other", "key": "", "signature": ""]),
        ]
        try await send(pick(requests), as: administrator)
    }

    /// A cluster with one operator refuses all of these.
    private func share() async throws {
        let requests = [
            Request("POST /v1/companies", body: ["name": "alpha"]),
            Request("PATCH /v1/companies/{name}", "alpha", body: ["carriers": [pick(carriers)]]),
            Request("DELETE /v1/companies/{name}", "alpha"),
            Request("POST /v1/admissions", body: ["request": "company: beta", "fingerprint": "0000"]),
            Request("GET /v1/admissions/{key}", "00"),
            Request("GET /v1/proposals/{id}", "00000000"),
            Request("POST /v1/proposals/{id}/approve", "00000000"),
            Request("POST /v1/proposals/{id}/reject", "00000000"),
        ]
        try await send(pick(requests), as: administrator)
    }
}
