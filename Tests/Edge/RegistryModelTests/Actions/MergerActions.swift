import Numbering

extension World {
    /// Mergers and port reversals, the two ways besides a port in which a number changes carriers.
    static var mergerActions: [Action] {
        [
            Action(1) { try await $0.merge() },
            Action(6) { try await $0.reversePort() },
            Action(2) { try await $0.reversePortOrder() },
        ]
    }

    private func merge() async throws {
        let number = number()
        let source = oracle.carrier(of: number) ?? pick(carriers)
        var body: Fields = ["from": source, "to": pick(carriers.filter { $0 != source })]
        if chance(70) { body["blocks"] = [isBritish(number) ? britishBlock : pick(["1212736", "1212736-0"])] }
        guard let id = try await send(Request("POST /v1/mergers", body: body), as: administrator)["id"] else { return }
        let requests = [
            Request("GET /v1/mergers/{id}", id), Request("GET /v1/mergers"), Request("POST /v1/mergers/{id}/stop", id),
        ]
        for request in requests {
            try await send(request, as: administrator)
        }
        for read in reads(ofNumber: number) { try await send(read, as: staff(of: pick(carriers))) }
    }

    private func reversePort() async throws {
        let ported = numbers.filter { oracle.numbers[$0]?.portedAt.map { node.now < $0.adding(days: 8) } ?? false }
        let number = ported.isEmpty || chance(10) ? number() : pick(ported)
        if ported.isEmpty, let holder = oracle.carrier(of: number) {
            let body: Fields = ["ocn": pick(carriers.filter { $0 != holder })]
            try await send(
                Request("POST /v1/numbers/{number}/port/hand-over", number, body: body),
                as: staff(of: holder)
            )
        }
        let sides = [oracle.carrier(of: number), oracle.numbers[number]?.beforePort?.facts.carrier]
        try await reverse(Request("POST /v1/numbers/{number}/port/reverse", number, body: [:]), between: sides)
        for read in reads(ofNumber: number) { try await send(read, as: staff(of: pick(sides))) }
    }

    private func reversePortOrder() async throws {
        // Few orders complete by chance, and are still recent when somebody wants them back.
        let chosen = someNumbers()
        let sides = [rival(for: chosen[0]), oracle.carrier(of: chosen[0])]
        let order: Fields = ["ocn": sides[0] ?? "", "numbers": chosen, "leaveOut": true, "dueAt": time(in: Time.hour)]
        guard let id = try await send(Request("POST /v1/port-ins", body: order), as: staff(of: sides[0])).order
        else {
            return
        }
        try await send(Request("POST /v1/port-orders/{id}/approve", id, body: [:]), as: staff(of: sides[1]))
        try await wait(pick([Time.minute, 2 * Time.hour, 2 * Time.hour]))
        if chance(50) { try await changeCustomer(of: chosen[0]) }
        try await reverse(Request("POST /v1/port-orders/{id}/reverse", id, body: [:]), between: sides)
    }

    /// One side or an administrator asks, and somebody answers, sometimes too late or in the other's place.
    private func reverse(_ request: Request, between sides: [String?]) async throws {
        let sides = chance(50) ? sides : sides.reversed()
        guard let id = try await send(request, as: chance(20) ? administrator : staff(of: sides[0]))["id"] else {
            return
        }
        if chance(10) { try await wait(pick([Time.day, 8 * Time.day])) }
        let verb = pick(["approve", "approve", "approve", "reject", "cancel"])
        let side = (verb == "cancel") == chance(85) ? sides[0] : sides[1]
        try await send(Request("POST /v1/port-reversals/{id}/" + verb, id), as: staff(of: side))
        if chance(30) {
            try await send(Request("POST /v1/port-reversals/{id}/approve", id), as: staff(of: pick(sides)))
        }
        let reads = [Request("GET /v1/port-reversals/{id}", id), Request("GET /v1/port-reversals")]
        try await send(pick(reads), as: staff(of: pick(sides)))
    }

    /// Lets later actions find the customers and users that a merger has moved.
    func follow(_ moves: [MergedRecord]) {
        for move in moves {
            switch move {
            case .customerCopied(let id): memory.customers.insert((id, String(id.prefix(4))), at: 0)
            case .customerRemoved(let id): memory.customers.removeAll { $0.id == id }
            case .userMoved(let mail, let customer):
                for index in clients.indices where clients[index].login == mail && clients[index].party != .stranger {
                    clients[index].party = .customer(customer)
                }
            }
        }
    }
}
