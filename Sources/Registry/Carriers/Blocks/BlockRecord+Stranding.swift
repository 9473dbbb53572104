import Numbering
import Wire

extension BlockRecord {
    /// Returns the carrier that needs an LRN for a number that this version of its block would leave without a route. It
    /// is the number's own, or the one that the number is about to port to.
    func carrier(strandedWith number: TelephoneNumber, in records: Records) -> OCN? {
        let routes: Routes = Routes(records: records, portOrderBook: PortOrderBook(records: records))
        guard let stored = records.local(RegisterKeys.key(number), as: NumberRecord.self)?.record else { return nil }
        let present: NumberRecord = routes.settled(stored)
        let carriers: [OCN] = [present, routes.ported(present)].compactMap { record in
            guard let record, record.inheritsRoute, let ocn = record.ocn else { return nil }
            return routes.lackingDefault([number], at: records.tables.ocn(ocn)?.record).isEmpty ? nil : ocn
        }
        // The dialed digits usually lead to the block's new holder.
        return carriers.first { $0 != holder } ?? carriers.first
    }
}
