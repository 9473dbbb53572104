import Paxos

extension Version {
    /// Returns the successor of `base`, or the first version if `base` is `nil`.
    package static func hashed(_ content: [UInt8], after base: Version? = nil) -> Version {
        let number = (base?.number ?? 0) + 1
        let baseHash = base?.hash ?? .none
        let hash = VersionHash.hash(number: number, base: baseHash, content: content)
        return Version(number: number, base: baseHash, content: content, hash: hash)
    }
}
