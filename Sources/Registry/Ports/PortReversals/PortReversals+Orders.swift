import Numbering
import Wire

extension PortReversals {
    /// Returns the numbers of an order that went back to the losing carrier. The order's own record does not change in a
    /// reversal. The caller must be allowed to read the order.
    ///
    /// A number that was reversed on its own is found only by reading every number, which happens if `checksNumbers`
    /// is set or the order has a reversal of its own.
    package func reversedNumbers(of order: PortRecord, checksNumbers: Bool) async -> Set<TelephoneNumber> {
        guard let port = CompletedPort(order, at: records.now) else { return [] }
        let completed = await reversals(about: .order(order.id)).filter { $0.record.state == .completed }
        var reversed = Set(completed.flatMap(\.record.numbers))
        guard checksNumbers || !completed.isEmpty else { return reversed }
        for number in order.numbers where !reversed.contains(number) {
            if await isBack(number, from: port) { reversed.insert(number) }
        }
        return reversed
    }
}
