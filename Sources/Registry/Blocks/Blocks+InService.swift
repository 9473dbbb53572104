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
            for await rows in records.registers.indexPages(
                prefix: RegistryIndex.holdings(of: carrier, digits: moved.commonDigits)
            ) {
                let numbers = rows.compactMap { RegistryIndex.read($0)?.number }.filter { moved.contains($0) }
                guard let number = numbers.first(where: { routes.route(of: $0).ocn == carrier }) else { continue }
                let company = records.tables.company(of: carrier) ?? "its holder"
                let detail =
                    "\(block.written) stays with \(company) (\(carrier)), which has numbers in service there, such as \(number)"
                return .field(FieldError(field: "moveInService", value: "", rule: "is not set, so " + detail))
            }
        }
        return nil
    }
}
