import Numbering
import Paxos
import Replication

extension NumberRecord {
    /// Returns the version in which the number last began aging, unless it was then reclaimed or ported before it
    /// became available. Histories can be long, so this method searches backward from the latest version.
    static func lastDisconnection(of key: RegisterKey, in records: Records) async -> NumberRecord? {
        guard var end = records.registers.local(key)?.version.number else { return nil }
        var aging: NumberRecord?
        var later: NumberRecord?
        while end > 0 {
            let first = end - min(end - 1, 63)
            for version in await records.registers.history(key, first...end).reversed() {
                guard let record = NumberRecord(content: version.content) else { continue }
                if record.state == .aging {
                    // After a merger, the receiving carrier answers for the disconnection.
                    let ocn = aging?.ocn ?? record.ocn
                    let isPorted = later?.gusi == record.gusi && later?.state == .assigned && later?.ocn != record.ocn
                    aging = later?.provenance.operation == .reclaimNumber || isPorted ? nil : record
                    aging?.ocn = ocn
                } else if let aging {
                    return aging
                }
                if record.state != .aging { later = record }
            }
            end = first - 1
        }
        return aging
    }
}

extension DisconnectionAnswer {
    /// The answer as a Boolean, or `nil` if there is no data.
    public var isDisconnected: Bool? { self == .yes ? true : self == .no ? false : nil }
}
