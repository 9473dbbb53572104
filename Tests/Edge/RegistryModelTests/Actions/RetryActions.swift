import Formats
extension World {
    /// Requests that are sent again under the same idempotency key, by their sender or by somebody else.
    static var retryActions: [Action] {
        [
            Action(16) { world in
                guard var (request, client) = world.recent(world.memory.writes.suffix(40)) else { return }
                if world.chance(60) {
                    client = world.chance(50) ? world.staff(of: world.pick(world.carriers)) : world.anybody
                }
                // Somebody who guessed the key would not know the body.
                if request.method == "PATCH", world.chance(40) { request.body = [:] }
                try await world.send(request, as: client)
            },
            Action(3) { world in
                // The key of a request that created a record, on a request that changes it.
                guard let (request, _) = world.memory.writes.last(where: { $0.request.route == "POST /v1/accounts" }),
                    let mail = request["mail"]
                else { return }
                var change = Request("PATCH /v1/accounts/{mail}", mail, body: [:])
                change.idempotencyKey = request.idempotencyKey
                try await world.send(change, as: world.manager(of: world.pick(world.carriers)))
            },
        ]
    }

    /// Jumps past the deadlines of codes, hold periods, ports, PINs and aging.
    static var clockActions: [Action] {
        [
            Action(5) { try await $0.wait($0.pick([15 * Time.minute, 2 * Time.hour, 13 * Time.hour])) },
            Action(6) { try await $0.wait($0.pick([1, 1, 2, 4, 8]) * Time.day) },
            Action(1) { try await $0.wait(46 * Time.day) },
        ]
    }
}
