import Formats

extension World {
    /// Runs a job and undoes it. Each number that the undo reports as done must read as it did before.
    func undoAtOnce() async throws {
        let chosen = someNumbers()
        let (client, operation) = (
            holder(of: chosen[0]), pick(["update", "update", "lock", "unlock", "suspend", "resume", "release"])
        )
        var job = Request("POST /v1/orders", body: ["operation": operation, "numbers": chosen])
        if operation == "update" {
            let fields = numberFields(at: oracle.carrier(of: chosen[0]))
            job = Request("POST /v1/orders", body: ["operation": operation, "numbers": chosen, "fields": fields])
        }
        let id = "job\(memory.writes.count)"
        job.idempotencyKey = id
        let before = oracle.numbers
        guard try await send(job, as: client).isSuccess else { return }
        let undo = try await send(Request("POST /v1/orders", body: ["operation": "undo", "undoes": id]), as: client)
        guard let undoing = undo["id"] else { return }
        let results = try await send(Request("GET /v1/orders/{id}", undoing), as: client).json?["results"]?.elements
        for result in results ?? [] where result["outcome"] == "done" {
            guard let number = result["number"]?.string, let old = before[number]?.facts,
                let new = oracle.numbers[number]?.facts,
                !old.hasOpenPort, !new.isReclaimed
            else { continue }
            if (old.state, old.customer, old.locks, old.fields, old.routingNumber, old.addresses)
                != (new.state, new.customer, new.locks, new.fields, new.routingNumber, new.addresses)
            {
                oracle.report(.reclaim("by an undo that left it changed"), "\(old) became \(new)", about: number)
            }
        }
        collectViolations()
    }

    /// Anything may have happened since, and the oracle judges what the undo does.
    func undoOldJob() async throws {
        let jobs = memory.writes.filter { ["POST /v1/orders", "POST /v1/numbers/import"].contains($0.request.route) }
        guard let (request, client) = recent(jobs), let id = request.idempotencyKey else { return }
        try await send(
            Request("POST /v1/orders", body: ["operation": "undo", "undoes": id]),
            as: chance(85) ? client : anybody
        )
    }
}
