import Formats
import Numbering

/// Checks the invariants that show only in the API's responses, once work has settled.
extension Stage {
    func probe(on node: Node) async throws {
        if Cast.isSealed { try await probeSealedValues(on: node) }
        try await probeRetry(on: node)
        try await probeOrder(on: node)
        try await probeReversals(on: node)
        try await probeCustomers(on: node)
        try await probeSubscribers(on: node)
        // The ledger reports whatever these requests erase.
        if ledger.isHeld { try await eraseAsCarriers(on: node) }
    }

    private func probeRetry(on node: Node) async throws {
        guard let (request, time) = situation.lastAllocation, ledger.now < time.adding(milliseconds: 10 * Time.minute)
        else { return }
        let reply = try await send(request, as: cast.managers[Cast.carriers[0]], to: node)
        if !reply.isSuccess || !reply.isReplay {
            ledger.report(.retriesRepeat, "an allocation's retry got \(reply.status)")
        }
    }

    private func probeOrder(on node: Node) async throws {
        guard let id = ledger.record?.port?.order else { return }
        let order = try await send(Request("GET /v1/port-orders/{id}", id.uuid), as: cast.administrator, to: node)
        let number = try await send(
            Request("GET /v1/numbers/{number}", "\(Cast.number)"),
            as: cast.administrator,
            to: node
        )
        guard let port = number.json?["port"], let entry = order.json?["numbers"]?.elements?.first else { return }
        if port["reversed"]?.bool == true {
            let isShown = [entry, order.json].contains { $0?["reversed"]?.bool == true }
            if !isShown, entry["state"]?.string == "completed" {
                ledger.report(.ordersAgree, "it does not show a reversal")
            }
        } else if port["state"] != entry["state"] {
            ledger.report(.ordersAgree, "their states differ")
        } else if port["state"]?.string != "cancelled",
            ["gaining", "losing"].contains(where: { port[$0]?.string != order[$0] })
        {
            ledger.report(.ordersAgree, "they name different carriers")
        }
    }

    private func probeReversals(on node: Node) async throws {
        guard ledger.hasReversals else { return }
        let all =
            try await send(Request("GET /v1/port-reversals"), as: cast.administrator, to: node).json?["items"]?.elements
            ?? []
        for reversal in all {
            let state = reversal["state"]?.string
            if state == "approved" { ledger.report(.nothingPending, "an approved reversal is unfinished") }
            guard state == "requested" else { continue }
            for other in all where ["portedAt", "gaining"].allSatisfy({ other[$0] == reversal[$0] }) {
                if other["state"]?.string == "completed" {
                    ledger.report(.nothingPending, "a request to reverse a reversed port is open")
                } else if other["state"]?.string == "requested", other["requestedBy"] != reversal["requestedBy"] {
                    ledger.report(.nothingPending, "both carriers wait for each other to agree to a reversal")
                }
            }
        }
    }

    // MARK: - What owners see

    private func probeCustomers(on node: Node) async throws {
        for (code, tenures) in ledger.tenuresOfCustomers.sorted(by: { $0.key < $1.key }) {
            let isOwner = ledger.record?.customer?.code == code && ledger.record?.state == .assigned
            let names = isOwner ? ledger.namesOfCustomers[code] : nil
            try await readHistory(as: cast.users[code], "a customer's user", of: tenures, expecting: names, on: node)
        }
    }

    private func probeSubscribers(on node: Node) async throws {
        if let former = cast.subscribers.last(where: { $0.epoch < ledger.sessionEpoch }) {
            let request = Request("GET /v1/numbers/{number}/contact", "\(Cast.number)")
            if try await send(request, as: former.client, to: node).isSuccess {
                ledger.report(.removedStaysRemoved, "a former subscriber's session works")
            }
        }
        guard ledger.record?.state == .assigned, let subscriber = try await subscriber(on: node) else { return }
        let names = Set(ledger.tenuresOfValues.keys.filter { $0.hasPrefix("name-") })
        try await readHistory(as: subscriber, "a subscriber", of: [ledger.tenure], expecting: names, on: node)
    }

    /// `names` are the caller names that the reader must see if they belong to the current tenure and are not erased. It
    /// is `nil` for a former owner.
    private func readHistory(
        as client: Client?,
        _ reader: String,
        of tenures: Set<Int>,
        expecting names: Set<String>?,
        on node: Node
    ) async throws {
        let reply = try await send(Request("GET /v1/numbers/{number}/history", "\(Cast.number)"), as: client, to: node)
        let seen = Mark.candidates(in: reply.bytes)
        if seen.contains(where: { ledger.tenuresOfValues[$0]?.isDisjoint(with: tenures) == true }) {
            ledger.report(.privateTenures, "\(reader) read another owner's name in the history")
        }
        guard let names else { return }
        guard reply.isSuccess else { return ledger.report(.ownersHaveAccess, "\(reader) is refused") }
        let stored = names.filter { name in ledger.stored.values.contains { $0.contains(name) } }
        if stored.contains(where: { ledger.origins[$0] == ledger.tenure && !seen.contains($0) }) {
            ledger.report(.ownersHaveAccess, "\(reader) misses a part of the history")
        }
    }
}
