import Formats
import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Wire

/// In a sealed sequence, each carrier is a company with a node and a key. The home node has no carrier and no key.
extension Stage {
    /// Returns the node at which a client works. Only administrators stay at the given one.
    func ownNode(of client: Client?, or given: Node) async -> Node {
        let carrier: OCN? =
            switch client?.party {
            case .administrator: nil
            case .carrier(let ocn): OCN(ocn)
            default: ledger.record?.ocn
            }
        guard let member = carrier.flatMap({ cast.members[$0] }) else { return given }
        return await node(member.node)
    }

    /// Does what one operator's administrator would. A company that may ask for it does so, and the others approve.
    func sendJointly(_ request: Request, to node: Node) async throws -> Reply {
        let holder = ledger.record?.ocn.flatMap { cast.members[$0]?.administrator.token }
        let askers = request.isWrite ? cast.voters : cast.voters.sorted { $0.token == holder && $1.token != holder }
        var reply = try await send(request, as: askers[0], to: node)
        for asker in askers.dropFirst() where [403, 404].contains(reply.status) {
            reply = try await send(request, as: asker, to: node)
        }
        guard let id = reply.json?["proposal"]?.string else { return reply }
        for voter in cast.voters {
            let answer = try await send(Request("POST /v1/proposals/{id}/approve", id), as: voter, to: node)
            if answer["state"] == "done" { return reply.isSuccess ? reply : answer }
            guard answer["state"] == "open" else { break }
        }
        return reply
    }

    /// Checks that each carrier's node can read all of that carrier's values, and that nothing is stored plain.
    func probeSealedValues(on node: Node) async throws {
        func expect(_ values: [String?], in request: Request, as carrier: OCN?) async throws {
            guard let carrier, !ledger.isMergedAway(carrier) else { return }
            let seen = Mark.candidates(in: try await send(request, as: cast.managers[carrier], to: node).bytes)
            if !seen.isSuperset(of: values.compactMap(\.self)) {
                ledger.report(.ownersHaveAccess, "a carrier misses a sealed value in \(request.route)")
            }
        }
        for carrier in Cast.carriers {
            let names = ledger.customers.values.filter { $0.id.ocn == carrier && !$0.isRemoved }.map(\.name)
            try await expect(names, in: Request("GET /v1/customers"), as: carrier)
        }
        for order in ledger.orders.values where order.state.isOpen {
            for carrier in [order.gaining, order.losing] {
                try await expect(
                    [order.details.name],
                    in: Request("GET /v1/port-orders/{id}", order.id.uuid),
                    as: carrier
                )
            }
        }
        guard let record = ledger.record else { return }
        let (root, number) = ("GET /v1/numbers/{number}", "\(Cast.number)")
        try await expect([record.notes, record.reference] + record.tags, in: Request(root, number), as: record.ocn)
        if let reference = record.reference {
            try await expect(
                [reference],
                in: Request("GET /v1/numbers", query: ["reference=" + reference]),
                as: record.ocn
            )
        }
        if let port = record.port, port.isOpen {
            for carrier in [port.gaining, port.losing] {
                try await expect([port.details.name], in: Request(root + "/port", number), as: carrier)
            }
        }
        for reader in [node, await ownNode(of: nil, or: node)] {
            let history = try await send(
                Request(root + "/history", number, query: ["verify=true"]),
                as: cast.administrator,
                to: reader
            )
            if history.json?["verified"]?.bool != true {
                ledger.report(.ownersHaveAccess, "the history does not verify")
            }
        }
        for (key, versions) in node.registers.store.registers {
            // The home node's company has no key for its administrator.
            guard ![.account, .apiKey].contains(RegisterKeys.kind(of: key)) else { continue }
            let values = versions.flatMap { PrivateLayout.of(key)?.values(in: $0.content) ?? [] }
            if values.contains(where: { $0.sealedText == nil }) {
                ledger.report(.privateTenures, "a value is stored plain")
            }
        }
    }
}
