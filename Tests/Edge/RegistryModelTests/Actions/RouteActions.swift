import Formats

extension World {
    /// The LRNs of carriers, blocks and numbers, and the blocks that numbers inherit them from.
    static var routeActions: [Action] {
        [
            Action(5) { world in
                let carrier = world.pick(world.carriers)
                try await world.send(world.defaultRouting(of: carrier), as: world.staff(of: carrier))
            },
            Action(8) { try await $0.routeBlock() },
            Action(6) { try await $0.routeNumber() },
            Action(8) { try await $0.moveBlock() },
            Action(2) { try await $0.redrawBritishBlocks() },
            Action(2) { try await $0.mergeGainingCarrier() },
        ]
    }

    private var britishHalves: [String] { ["442079460150-442079460199", "442079460200-442079460249"] }

    /// Usually one of the carrier's own switches in the right country. No two carriers have the same.
    func lrn(of carrier: String?, british: Bool) -> String {
        let isRight = isSettingUp || chance(80)
        let owner = carriers.firstIndex(of: isRight ? carrier ?? "" : pick(carriers)) ?? 0
        return ((isRight ? british : chance(50)) ? "+445123" : "+121273800") + "\(owner)\(pick([0, 1, 2]))"
    }

    private func lrnOrNone(of carrier: String?, british: Bool) -> JSONValue {
        isSettingUp || chance(80) ? .string(lrn(of: carrier, british: british)) : pick([.null, ""])
    }

    func defaultRouting(of carrier: String) -> Request {
        let body: Fields =
            isSettingUp || chance(60)
            ? ["routingNumber": lrnOrNone(of: carrier, british: false)]
            : ["routingNumbers": ["44-20": lrnOrNone(of: carrier, british: true)]]
        return Request("PATCH /v1/ocns/{ocn}", carrier, body: body)
    }

    func routing(ofBlock block: String, heldBy carrier: String?) -> Request {
        Request(
            "PATCH /v1/blocks/{block}",
            block,
            body: ["routingNumber": lrnOrNone(of: carrier, british: block.hasPrefix("44"))]
        )
    }

    private func block(around number: String) -> String {
        pick(isBritish(number) ? [britishBlock, britishBlock] + britishHalves : ["1212736", "1212736-0"])
    }

    private func routeBlock() async throws {
        let number = number()
        let (block, carrier) = (block(around: number), oracle.carrier(of: number) ?? carriers[0])
        if chance(60) {
            try await send(Request("POST /v1/blocks", body: ["block": block, "ocn": carrier]), as: administrator)
        }
        try await send(routing(ofBlock: block, heldBy: carrier), as: staff(of: carrier))
    }

    private func routeNumber() async throws {
        let number = number()
        let lrn = chance(40) ? .null : lrnOrNone(of: oracle.carrier(of: number), british: isBritish(number))
        let fields: Fields = ["routingNumber": lrn]
        let requests = [
            Request("PATCH /v1/numbers/{number}", number, body: fields),
            Request("POST /v1/orders", body: ["operation": "update", "numbers": [number], "fields": fields]),
            Request("POST /v1/numbers/import", csv: "number,routingNumber\n\(number),\(lrn.string ?? "")\n"),
        ]
        try await send(pick(requests), as: holder(of: number))
    }

    private func moveBlock() async throws {
        let (block, carrier) = (block(around: number()), pick(carriers))
        let requests = [
            Request("POST /v1/blocks/{block}/transfer", block, body: ["ocn": carrier]),
            Request("PATCH /v1/blocks/{block}", block, body: ["ocn": carrier]),
            Request("POST /v1/blocks/{block}/donate", block),
            Request("POST /v1/blocks/{block}/reclaim", block),
            Request("POST /v1/blocks/import", query: [consent], csv: "NPA,NXX,X,OCN\n212,736,0,\(carrier)\n"),
        ]
        try await send(pick(requests), as: administrator)
    }

    var consent: String { "moveInService=\(chance(80))" }

    /// Splits or joins blocks, by hand or by a list.
    private func redrawBritishBlocks() async throws {
        let (old, new) = chance(50) ? ([britishBlock], britishHalves) : (britishHalves, [britishBlock])
        for block in old where chance(30) {
            try await send(Request("POST /v1/blocks/{block}/reclaim", block), as: administrator)
        }
        if chance(30) {
            try await send(
                Request("POST /v1/blocks/{block}/transfer", pick(britishHalves), body: ["ocn": pick(carriers)]),
                as: administrator
            )
        }
        let csv = "block,ocn\n" + new.map { "\($0),\(pick(carriers))\n" }.joined()
        try await send(Request("POST /v1/blocks/import", query: ["country=GB", consent], csv: csv), as: administrator)
    }

    private func mergeGainingCarrier() async throws {
        guard let model = recent(numbers.compactMap { oracle.numbers[$0] }.filter(\.facts.hasOpenPort)),
            let source = model.port?.gaining,
            let target = carriers.first(where: { $0 != source && $0 != model.facts.carrier })
        else { return }
        try await send(Request("POST /v1/mergers", body: ["from": source, "to": target]), as: administrator)
    }
}
