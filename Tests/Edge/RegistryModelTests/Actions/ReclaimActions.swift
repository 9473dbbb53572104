import Formats

extension World {
    /// Releases numbers by mistake, and reclaims them, sometimes after something else has happened.
    func releaseAndReclaim() async throws {
        let number = number()
        if chance(50) {
            let lrn = lrn(of: oracle.carrier(of: number), british: isBritish(number))
            try await send(
                Request("PATCH /v1/numbers/{number}", number, body: ["routingNumber": lrn]),
                as: holder(of: number)
            )
        }
        if chance(40) {
            try await send(Request("POST /v1/numbers/{number}/lock", number), as: ownerOrHolder(of: number))
        }
        try await send(Request("POST /v1/numbers/{number}/release", number), as: holder(of: number))
        if chance(50) { try await run(Self.mergerActions + Self.routeActions + Self.erasureActions, steps: 1) }
        try await send(Request("POST /v1/numbers/{number}/reclaim", number), as: holder(of: number))
    }

    /// Releases several numbers, and reclaims them by their list or by the order's ID.
    func undoBulkRelease() async throws {
        let chosen = someNumbers()
        let client = holder(of: chosen[0])
        let reply = try await send(
            Request("POST /v1/orders", body: ["operation": "release", "numbers": chosen]),
            as: client
        )
        guard let undo = reply.json?["undo"] else { return }
        var request = Request("POST /v1/orders", body: ["operation": "reclaim", "numbers": chosen])
        if chance(70) { request.body = undo }
        request.idempotencyKey = "undo\(memory.writes.count)"
        try await send(request, as: client)
    }

    /// Frees a reserved or administrative number, which any carrier then tries to reclaim.
    func freeAndReclaim() async throws {
        let (number, carrier) = ("+1212737000\(pick(Array(0...9)))", pick(carriers))
        let route = "POST /v1/numbers/{number}/"
        try await send(Request(route + pick(["reserve", "administrative"]), number), as: staff(of: carrier))
        try await send(
            Request("PATCH /v1/numbers/{number}", number, body: numberFields(at: carrier)),
            as: staff(of: carrier)
        )
        try await send(Request(route + "release", number), as: holder(of: number))
        if chance(30) { try await run(Self.mergerActions + Self.routeActions + Self.erasureActions, steps: 1) }
        try await send(Request(route + "reclaim", number), as: staff(of: chance(70) ? carrier : pick(carriers)))
    }
}
