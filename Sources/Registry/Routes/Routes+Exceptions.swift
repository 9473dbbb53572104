import Numbering
import Replication
import Wire

extension Routes {
    /// A route that differs from the one that the number would have without a record.
    public struct Exception: Sendable {
        public let route: NumberRoute
        /// When the number's carrier got the number.
        public let since: Timestamp
    }

    /// Returns a number's route if the number is ported or has a different LRN than its block gives it.
    public func exception(for number: TelephoneNumber) -> Exception? {
        let now = records.now
        guard let record = portOrderBook.localNumber(RegisterKeys.key(number), at: now) else { return nil }
        let own = route(of: number, record: record, at: now)
        guard own.ocn != nil, own.isPorted || own.lrn != route(of: number, record: nil, at: now).lrn else { return nil }
        return Exception(route: own, since: record.settled(at: now).carrierSince)
    }
}
