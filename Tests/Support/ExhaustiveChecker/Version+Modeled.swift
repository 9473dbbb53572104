import Paxos
import Simulation

extension Version {
    /// Returns the successor of `base`, or the first version if `base` is `nil`, hashed with `StandInHash`.
    package static func modeled(after base: Version?, content: [UInt8]) -> Version {
        let number = (base?.number ?? 0) + 1
        let baseHash = base?.hash ?? .none
        var hash = StandInHash()
        hash.combine(number)
        hash.combine(baseHash.high)
        hash.combine(baseHash.low)
        hash.combine(content)
        return Version(number: number, base: baseHash, content: content, hash: hash.value)
    }
}
