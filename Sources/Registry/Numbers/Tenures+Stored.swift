import Numbering
import Paxos
import Replication
import Wire

extension Tenures {
    /// Returns a number's tenures up to `current`, or else up to the latest version in the local replica. Only the last
    /// `depth` versions are read, and earlier ones count as missing.
    static func read(_ key: RegisterKey, in records: Records, through current: Version? = nil, depth: UInt64 = .max)
        async -> Tenures
    {
        guard let current = current ?? records.registers.local(key)?.version else { return Tenures(erasures: []) }
        var tenures = Tenures(erasures: ErasureCodec.rules(in: current.content))
        let first = current.number - min(current.number, depth) + 1
        await records.forEachVersion(of: key, current, from: first, through: current.number) {
            tenures.read($0, version: $1)
        }
        return tenures
    }

    /// Returns the version that reversed a port, if any.
    func reversal(of port: CompletedPort) -> UInt64? { ports.last { $0.id == port }?.reversedIn }
}
