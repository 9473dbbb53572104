import Formats
import Numbering
import Paxos
import Replication
import Wire

/// Turns the content that the rules decide into the content that is stored, and back.
struct Sealer: Sendable {
    typealias Kept = [(seen: PrivateValue, stored: PrivateValue)]

    let keyring: Keyring
    let directory: KeyDirectory?
    let addresses: AddressBook

    init(_ addresses: AddressBook, directory: KeyDirectory?) {
        (keyring, self.directory, self.addresses) = (addresses.keyring, directory, addresses)
    }

    /// Runs a change on the opened base, and seals its result. Returns `nil` if nothing is to be written.
    func next(_ key: RegisterKey, _ change: Change, after base: Version?) -> (plain: [UInt8], sealed: [UInt8]?)? {
        guard directory != nil || base?.mayHaveSealedValues == true || addresses.isInUse else {
            return change.next(base).map { ($0, nil) }
        }
        if RegisterKeys.isJob(key) { return nextJob(key, change, after: base) }
        var former: Kept = []
        let values: [UInt8]? = PrivateLayout.of(key)?.rewriting(base?.content ?? []) { value in
            let plain = keyring.opened(value)
            former.append((plain ?? value, value))
            return plain
        }
        let opened: Version? = base.map { reclaiming(key, addresses.revealing(key, $0.showing(values))) }
        guard let content = change.next(opened) else { return nil }
        let sealed = sealing(content, of: key, keeping: former)
        return sealed?.count ?? 0 > RecordCodec.byteLimit ? nil : (content, sealed)
    }

    /// Returns `nil` if the content has nothing to seal. `former` has the values of the version that it replaces.
    func sealing(_ content: [UInt8], of key: RegisterKey, keeping former: Kept = []) -> [UInt8]? {
        if RegisterKeys.isJob(key) { return sealing(job: content) }
        let concealed: [UInt8]? = concealingAddresses(in: content, of: key)
        return PrivateLayout.of(key).flatMap { sealing(concealed ?? content, of: key, $0, keeping: former) }
            ?? concealed
    }

    /// A sealed value that hasn't changed keeps its stored bytes, unless a merger or `Resealer` gives it to a company that
    /// can't read it. Any other write may rest on an old charter.
    private func sealing(_ content: [UInt8], of key: RegisterKey, _ layout: PrivateLayout, keeping former: Kept)
        -> [UInt8]?
    {
        var (decoded, position): ((any StoredRecord)?, Int) = (nil, 0)
        func record() -> (any StoredRecord)? {
            decoded = decoded ?? RegisterKeys.recordType(of: key)?.init(content: content)
            return decoded
        }
        // A number's own values need only its carrier, and decoding the rest would take as long as sealing them.
        let carrier = RegisterKeys.kind(of: key) == .number ? try? RecordCodec.carrier(ofNumber: content) : nil
        var last: (key: SealingKey, nonces: SealingKey.Nonces)?
        return layout.rewriting(content) { value in
            position += 1
            guard value.sealedText == nil else { return nil }
            // A new port has other readers, who must not learn that its details are those of the last one.
            let isNew = value.slot.isPorts && (record() as? NumberRecord)?.startsPort == true
            var stored = isNew ? nil : former.first { $0.seen == value }?.stored
            if stored == value {
                guard directory?.sealsEverything == true else { return nil }
                stored = nil
            }
            guard
                let parties = value.slot.isPorts || carrier == nil
                    ? addresses.parties(of: record()) : Parties(carrier: carrier),
                case let secrets = keys(for: stored ?? value, of: parties), !secrets.isEmpty
            else { return stored }
            if let stored, record()?.provenance.isResealed != true, record()?.provenance.operation != .mergeCarriers {
                return stored
            }
            let parts: [[UInt8]] = secrets.map { secret in
                let nonces = last.flatMap { $0.key === secret ? $0.nonces : nil } ?? secret.nonces(for: content)
                last = (secret, nonces)
                return secret.seal(value.plaintext, nonce: nonces[position])
            }
            return value.sealed(as: URLSafeBase64.utf8(encoding: Envelope.bytes(joining: parts)))
        }
    }

    /// Returns the keys under which this node would seal a value, or none if it would leave the value as it is.
    func keys(for value: PrivateValue, of parties: Parties) -> [SealingKey] {
        guard let directory, directory.sealsEverything || !value.slot.isPersonal,
            let (one, other) = directory.readers(among: parties, ofPort: value.slot.isPorts)
        else { return [] }
        let readers = Envelope.readers(of: value)
        if one.hasKey(among: readers), other.hasKey(among: readers) { return [] }
        // A company that gives up a carrier must not give its data to the founder by that.
        let carriers: [OCN?] = value.slot.isPorts ? [parties.gaining, parties.losing] : [parties.carrier]
        let isOwned: Bool = parties.company != nil || carriers.allSatisfy(directory.isListed)
        guard readers.isEmpty || isOwned || value.slot.isPersonal && parties.carrier != nil else { return [] }
        if let key = keyring.key(between: one.key, and: other.key) { return [key] }
        if one.key == other.key { return [keyring.key(to: one.key)].compactMap(\.self) }
        return directory.sealsEverything ? [one.key, other.key].compactMap(keyring.key(to:)) : []
    }
}

extension NumberRecord {
    fileprivate var startsPort: Bool {
        provenance.operation == .requestPort && !provenance.isResealed && port?.requestedAt == updatedAt
    }
}
