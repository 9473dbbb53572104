extension World {
    /// Erasures, usually after the step that makes something erasable.
    static var erasureActions: [Action] {
        [
            Action(4) { try await $0.eraseNumber() },
            Action(2) { try await $0.erasePortOrder() },
            Action(1) { try await $0.eraseCustomer() },
            Action(1) { try await $0.eraseAccount() },
        ]
    }

    private func eraseNumber() async throws {
        let number = number()
        let carrier = pick(oracle.numbers[number]?.periods.map(\.carrier) ?? [nil])
        try await erase(Request("POST /v1/numbers/{number}/erase", number), at: carrier, then: reads(ofNumber: number))
    }

    private func erasePortOrder() async throws {
        guard let order = recent(memory.portOrders) else { return }
        try await erase(
            Request("POST /v1/port-orders/{id}/erase", order.id),
            at: pick([order.gaining, order.losing]),
            then: [Request("GET /v1/port-orders/{id}", order.id)] + order.numbers.flatMap(reads(ofNumber:))
        )
    }

    private func eraseCustomer() async throws {
        guard let (id, carrier) = recent(memory.customers) else { return }
        if chance(80) { try await send(Request("DELETE /v1/customers/{id}", id), as: staff(of: carrier)) }
        try await erase(
            Request("POST /v1/customers/{id}/erase", id),
            at: carrier,
            then: [Request("GET /v1/customers/{id}/history", id), Request("GET /v1/accounts")]
        )
    }

    private func eraseAccount() async throws {
        guard let (mail, carrier) = recent(memory.accounts) else { return }
        if chance(80) { try await send(Request("POST /v1/accounts/{mail}/disable", mail), as: manager(of: carrier)) }
        try await erase(
            Request("POST /v1/accounts/{mail}/erase", mail),
            at: carrier,
            then: [Request("GET /v1/accounts/{mail}/history", mail), Request("GET /v1/accounts")]
        )
    }

    /// Erases, and then looks for the erased values with the roles that could see them, and in the store itself.
    private func erase(_ request: Request, at carrier: String?, then reads: [Request]) async throws {
        let known = oracle.erasedValues
        try await send(request, as: chance(50) ? administrator : manager(of: carrier ?? carriers[0]))
        let erased = oracle.erasedValues.filter { !known.contains($0) }
        guard !erased.isEmpty else { return }
        let searches = [pick(["q=", "reference="]) + pick(erased)].map { Request("GET /v1/numbers", query: [$0]) }
        for read in reads + searches + [pick(feeds)] {
            try await send(read, as: chance(50) ? administrator : staff(of: carrier))
        }
        oracle.checkStore(await node.storedBytes(), for: erased)
        collectViolations()
    }
}
