import Numbering
import Wire

extension Blocks {
    /// Refuses a list's row that takes numbers from one of `olds` while that block's holder has any of them in service.
    ///
    /// A lagging node can miss a recent allocation. That number then keeps its carrier and LRN, as it does with consent.
    func refusal(ofMoving block: BlockPrefix, from olds: [BlockRecord], to holder: OCN?) async -> Refusal? {
        for old in olds {
            guard let carrier = old.holder, carrier != holder else { continue }
            let moved = block.numbers.clamped(to: old.prefix.numbers)
            guard let number = await firstInService(of: carrier, in: moved) else { continue }
            let company = records.tables.company(of: carrier) ?? "its holder"
            let detail =
                "\(block.written) stays with \(company) (\(carrier)), which has numbers in service there, such as \(number)"
            return .field(FieldError(field: "moveInService", value: "", rule: "is not set, so " + detail))
        }
        return nil
    }

    /// Whether giving a carrier's LRN to these blocks would change the route of a number that it has in service there.
    func reroutes(_ blocks: [BlockPrefix], of carrier: OCN, to lrn: TelephoneNumber) async -> Bool {
        for block in blocks {
            let rerouted = await firstInService(of: carrier, in: block.numbers) { number in
                routes.route(of: number).lrn != lrn
                    && records.local(RegisterKeys.key(number), as: NumberRecord.self)?.record.routingNumber == nil
            }
            if rerouted != nil { return true }
        }
        return false
    }

    private func firstInService(
        of carrier: OCN,
        in range: ClosedRange<TelephoneNumber>,
        where isWanted: (TelephoneNumber) -> Bool = { _ in true }
    ) async -> TelephoneNumber? {
        for await rows in records.registers.scan(index: RegistryIndex.holdings(of: carrier, digits: range.commonDigits))
            .inSteps(of: 32)
            .whole
        {
            let numbers = rows.compactMap { RegistryIndex.read($0)?.number }.filter { range.contains($0) }
            if let number = numbers.first(where: { routes.route(of: $0).ocn == carrier && isWanted($0) }) {
                return number
            }
        }
        return nil
    }
}
