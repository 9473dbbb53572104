import Formats

extension World {
    /// Bulk orders and jobs, including those that can't be filled or select nothing.
    static var orderActions: [Action] {
        [
            Action(8) { try await $0.orderInBulk() },
            Action(10) { try await $0.orderNewNumbers() },
            Action(5) { try await $0.orderByFilter() },
            Action(3) { try await $0.releaseAndReclaim() },
            Action(3) { try await $0.undoBulkRelease() },
            Action(4) { try await $0.undoAtOnce() },
            Action(2) { try await $0.undoOldJob() },
            Action(2) { try await $0.repeatOldOrder() },
            Action(4) { try await $0.followJob() },
            Action(2) { try await $0.limitOpenPool() },
        ]
    }

    /// So few numbers that an order can exhaust them. The first carrier holds them.
    static let smallBlock = "442079461000-442079461005"

    private func orderInBulk() async throws {
        let chosen = someNumbers()
        let operation = pick([
            "allocate", "update", "update", "update", "lock", "unlock", "unlock", "resume", "release",
        ])
        let carrier = operation == "allocate" ? pick(carriers) : oracle.carrier(of: chosen[0])
        var body: Fields = ["operation": operation]
        if operation == "allocate" || operation == "update" { body["fields"] = numberFields(at: carrier) }
        if chance(70) {
            body["numbers"] = operation == "release" ? [chosen[0]] : chosen
        } else if operation == "allocate" {
            body["matching"] = ["areaCode": "907", "count": 1] as Fields
        } else if operation == "release" || chance(50) {
            body["range"] = ["first": chosen[0], "count": 2] as Fields
            body["job"] = true
        } else {
            body["where"] = ["areaCode": isBritish(chosen[0]) ? "44-20" : "212"]
        }
        let client = operation.hasSuffix("lock") ? ownerOrHolder(of: chosen[0]) : staff(of: carrier)
        try await send(Request("POST /v1/orders", body: body), as: client)
    }

    private func followJob() async throws {
        guard let job = recent(memory.jobs) else { return }
        let route = pick(["GET /v1/orders/{id}", "DELETE /v1/orders/{id}"])
        try await send(Request(route, job.id), as: usually { $0.party == job.client.party })
    }

    private func orderNewNumbers() async throws {
        let (isPool, count) = (chance(60), pick([1, 2, 4, 7]))
        let operation = chance(80) ? "allocate" : "reserve"
        var body: Fields = ["operation": operation, "allOrNothing": chance(75), "job": chance(25)]
        var search: Fields = isPool ? ["areaCode": "907", "startsWith": "200000"] : ["block": Self.smallBlock]
        (search["count"], search["consecutive"]) = (count, chance(25))
        if chance(70) {
            body["matching"] = search
        } else {
            body["range"] = ["first": isPool ? "+19072000003" : "+442079461002", "count": count] as Fields
        }
        try await send(Request("POST /v1/orders", body: body), as: staff(of: isPool ? pick(carriers) : carriers[0]))
    }

    /// Scripts build filters from values that can be missing or mistyped.
    private func orderByFilter() async throws {
        let carrier = oracle.carrier(of: number())
        let filter = pick(["customer", "customer", "tag", "reference", "state", "areaCode", "custmer"])
        let value: JSONValue = pick([.null, "", "1002", .string(customer(of: carrier))])
        let body: Fields = ["operation": pick(["release", "suspend", "resume"]), "where": [filter: value]]
        try await send(Request("POST /v1/orders", body: body), as: staff(of: carrier))
    }

    /// Sends an order again after one of its numbers has forgotten it and gone to another carrier.
    private func repeatOldOrder() async throws {
        let client = staff(of: pick(carriers))
        let search: Fields = ["areaCode": "907", "startsWith": "30000\(pick([0, 1]))", "count": 10]
        var order = Request(
            "POST /v1/orders",
            body: ["operation": "allocate", "matching": search, "allOrNothing": true]
        )
        order.idempotencyKey = "order\(memory.writes.count)"
        let reply = try await send(order, as: client)
        guard reply["state"] == "done", let number = reply.json?["results"]?.elements?.first?["number"]?.string else {
            return
        }
        try await wait(Time.hour)
        for _ in 0..<9 {
            try await send(
                Request("PATCH /v1/numbers/{number}", number, body: TwinField.adding(to: ["notes": mark(.note)])),
                as: client
            )
        }
        try await send(
            Request("POST /v1/numbers/{number}/port/hand-over", number, body: ["ocn": rival(for: number)]),
            as: client
        )
        try await send(order, as: client)
    }

    private func limitOpenPool() async throws {
        let settings: Fields = ["policy.monthlyFromPool": pick(["none", "none", "3", "12"])]
        try await send(Request("PATCH /v1/policy", body: ["settings": settings]), as: administrator)
    }
}
