import Numbering
import Paxos
import Replication
import Synchronization
import Wire

/// The company keys that a node has. It opens whatever was sealed for any of them, and doesn't change while the node runs.
package final class Keyring: Sendable {
    package static let empty: Keyring = Keyring([])
    private static let pairLimit: Int = 4_096

    /// Oldest first.
    package let keys: [CompanyKey]
    /// The names of the keys that the company has given up, and that its nodes therefore start without.
    package let lost: [String]
    private let own: [SealingKey]
    /// By header, because an agreement takes far longer than sealing a value.
    private let pairs: Mutex<[[UInt8]: SealingKey]> = Mutex([:])
    /// A key that is never stored and opens nothing here, and what it has agreed on with each company.
    private let passing: CompanyKey = .make()
    private let outgoing: Mutex<[CompanyPublicKey: SealingKey]> = Mutex([:])

    package init(_ keys: [CompanyKey], lost: [String] = []) {
        (self.keys, self.lost) = (keys, lost)
        own = keys.compactMap { SealingKey($0, $0.publicKey) }
    }

    package func has(_ key: CompanyPublicKey) -> Bool { keys.contains { $0.publicKey == key } }

    func hasKey(among names: [CompanyKeyName]) -> Bool { keys.contains { names.contains($0.publicKey.name) } }

    /// Returns `nil` unless this node has one of the two keys, which may be the same.
    func key(between one: CompanyPublicKey, and other: CompanyPublicKey) -> SealingKey? {
        guard let index = keys.firstIndex(where: { $0.publicKey == one || $0.publicKey == other }) else { return nil }
        if one == other { return own[index] }
        let header = Envelope.header(one, other)
        if let known = pairs.withLock({ $0[header] }) { return known }
        let key = SealingKey(keys[index], keys[index].publicKey == one ? other : one)
        pairs.withLock { if $0.count < Self.pairLimit { $0[header] = key } }
        return key
    }

    /// Returns a key that seals a value for another company alone.
    func key(to other: CompanyPublicKey) -> SealingKey? {
        outgoing.withLock { known in
            if known[other] == nil { known[other] = SealingKey(passing, other) }
            return known[other]
        }
    }

    func open(_ envelope: Envelope) -> [UInt8]? {
        if let key = own.first(where: { $0.header[...] == envelope.header }) { return key.open(envelope) }
        for part in envelope.parts {
            let pair: [CompanyPublicKey] = part.pair
            if !pair.isEmpty, let key = key(between: pair[0], and: pair[1]) { return key.open(part) }
        }
        return nil
    }

    /// Returns `nil` if the value is plain, or sealed for others.
    func opened(_ value: PrivateValue) -> PrivateValue? { Envelope(value).flatMap(open).flatMap(value.opened) }

    /// Returns a version with the values that this node can read. Its hash remains that of the stored content.
    package func opened(_ key: RegisterKey, _ version: Version) -> Version {
        guard !keys.isEmpty, version.mayHaveSealedValues else { return version }
        if RegisterKeys.isJob(key) { return version.showing(SealedJob(content: version.content)?.opened(with: self)) }
        return version.showing(PrivateLayout.of(key)?.rewriting(version.content, opened))
    }
}

extension Version {
    var mayHaveSealedValues: Bool { content.withUnsafeBytes(PrivateValue.mayBeSealed) }

    func showing(_ opened: [UInt8]?) -> Version {
        opened.map { Version(number: number, base: base, content: $0, hash: hash) } ?? self
    }
}
