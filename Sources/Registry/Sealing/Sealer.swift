import Formats
import Numbering
import Paxos
import Replication
import Wire

/// Turns the content that the rules decide into the content that is stored.
struct Sealer: Sendable {
    let keyring: Keyring
    let directory: KeyDirectory?

    /// Runs a change on the opened base, and seals its result. Returns `nil` if nothing is to be written.
    func next(_ key: RegisterKey, _ change: Change, after base: Version?) -> (plain: [UInt8], sealed: [UInt8]?)? {
        if OrderJob.isKey(key) { return nextJob(change, after: base) }
        guard directory != nil || base?.mayHaveSealedValues == true, let layout = PrivateLayout.of(key) else {
            return change.next(base).map { ($0, nil) }
        }
        var former: [(seen: PrivateValue, stored: PrivateValue)] = []
        let opened = base?.showing(
            layout.rewriting(base?.content ?? []) { value in
                let plain = keyring.opened(value)
                former.append((plain ?? value, value))
                return plain
            }
        )
        guard let content = change.next(opened) else { return nil }
        let sealed = sealing(content, of: key, layout, keeping: former)
        return sealed?.count ?? 0 > RecordCodec.byteLimit ? nil : (content, sealed)
    }

    /// A value that hasn't changed keeps its stored bytes, unless a merger or `Handover` gives it to a company that can't
    /// read it. Any other write may rest on an old charter.
    private func sealing(
        _ content: [UInt8],
        of key: RegisterKey,
        _ layout: PrivateLayout,
        keeping former: [(seen: PrivateValue, stored: PrivateValue)]
    ) -> [UInt8]? {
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
            let stored = isNew ? nil : former.first { $0.seen == value }?.stored
            guard stored != value else { return nil }
            guard let parties = value.slot.isPorts || carrier == nil ? record()?.parties : Parties(carrier: carrier),
                let secret = self.key(for: stored ?? value, of: parties)
            else { return stored }
            if let stored, record()?.provenance.isResealed != true, record()?.provenance.operation != .mergeCarriers {
                return stored
            }
            let nonces = last.flatMap { $0.key === secret ? $0.nonces : nil } ?? secret.nonces(for: content)
            last = (secret, nonces)
            return value.sealed(as: URLSafeBase64.utf8(encoding: secret.seal(value.plaintext, nonce: nonces[position])))
        }
    }

    /// Returns the key under which this node would seal a value, or `nil` if it would leave the value as it is.
    func key(for value: PrivateValue, of parties: Parties) -> SealingKey? {
        guard let (one, other) = directory?.readers(among: parties, ofPort: value.slot.isPorts) else { return nil }
        let readers = Envelope.readers(of: value)
        if one.hasKey(among: readers), other.hasKey(among: readers) { return nil }
        if let key = keyring.key(between: one.key, and: other.key) { return key }
        // This node hands a value over to another company, as in a merger. A replaced key may be in other hands.
        let held = keyring.keys.map(\.publicKey)
        guard one.key == other.key, let own = held.first(where: { directory?.isCurrent($0) == true }) ?? held.last
        else { return nil }
        return keyring.key(between: own, and: one.key)
    }
}

extension NumberRecord {
    fileprivate var startsPort: Bool {
        provenance.operation == .requestPort && !provenance.isResealed && port?.requestedAt == updatedAt
    }
}
