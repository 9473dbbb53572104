import Numbering
import Wire

/// Finds reversals in the local replica.
extension PortReversals {
    /// The maximum number of reversals that are looked at for one number or port order.
    private static let subjectLimit = 20

    /// Returns the latest reversals of a number or a port order, newest first.
    func reversals(about subject: PortAddress) async -> [Versioned<PortReversalRecord>] {
        await Self.reversals(about: subject, in: records)
    }

    static func reversals(about subject: PortAddress, in records: Records) async -> [Versioned<PortReversalRecord>] {
        let prefix = RegistryIndex.reversals(about: subject)
        let rows = await records.registers.scan(index: prefix).first(Self.subjectLimit)
        return rows.compactMap(RegistryIndex.trailingID).compactMap {
            records.local(RegisterKeys.key(portReversal: $0))
        }
    }
}
