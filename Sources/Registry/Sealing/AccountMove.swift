import Numbering
import Paxos
import Replication
import Wire

/// Moves accounts from the registers that are named after their addresses to those of their pseudonyms.
///
/// A move freezes the old register, copies its versions one by one, and then erases it. Each write checks its base, so
/// any node can finish a move, and a request for the account does that first. The old registers can't be dropped, so once
/// all accounts have moved, nodes keep them to themselves (`FeaturesInUse.withholds`).
struct AccountMove: Sendable {
    /// The values of `ExtensionField.move`.
    private enum Mark: UInt64 {
        case stays, leaves, copy

        init(_ version: Version) { self = Mark(rawValue: ExtensionField.move.number(in: version.content)) ?? .stays }

        func marking(_ content: [UInt8]) -> [UInt8] { ExtensionField.move.setting(rawValue, in: content) }
    }

    let addresses: AddressBook
    private var stored: any Registers { addresses.stored }
    private var companies: CompanyTables { addresses.tables.companies }

    /// Whether a version is not the account as it is now, because it has left that register or is still arriving there.
    static func isInFlight(_ key: RegisterKey, _ version: Version?) -> Bool {
        guard RegisterKeys.kind(of: key) == .account, let version else { return false }
        return version.content == Redaction.erasedContent || Mark(version) != .stays
    }

    /// Returns the register that has a record, as far as this node knows.
    func place(of key: RegisterKey) -> RegisterKey {
        guard let new = destination(of: key) else { return key }
        return companies.stage == .accountsMoved || stored.local(new).map { Mark($0.version) } == .stays ? new : key
    }

    /// Returns the register in which to read or change a record by consensus, or `nil` if no quorum answers.
    func settledPlace(of key: RegisterKey, timeout: Duration) async -> RegisterKey? {
        guard let new = destination(of: key) else { return key }
        if place(of: key) == new { return new }
        guard companies.stage == .everything else { return key }
        return await move(key, timeout: timeout) ? new : nil
    }

    func settledPlaces(of keys: [RegisterKey], timeout: Duration) async -> [RegisterKey]? {
        var places: [RegisterKey] = keys
        for (index, key) in keys.enumerated() where RegisterKeys.kind(of: key) == .account {
            guard let place = await settledPlace(of: key, timeout: timeout) else { return nil }
            places[index] = place
        }
        return places
    }

    /// Returns `nil` unless the key is an account's address in a cluster that has or may have pseudonyms.
    private func destination(of key: RegisterKey) -> RegisterKey? {
        guard RegisterKeys.kind(of: key) == .account, companies.isShared || addresses.isInUse else { return nil }
        return RegisterKeys.plainAddress(key).map { RegisterKeys.key($0.pseudonym) }
    }

    /// Returns whether nothing is left in the old register.
    func move(_ key: RegisterKey, timeout: Duration) async -> Bool {
        guard let new = destination(of: key) else { return true }
        let freeze = Change(remembered: nil) { base in
            guard let base, !Self.isInFlight(key, base) else { return nil }
            return AccountRecord(content: base.content).map {
                Mark.leaves.marking($0.resealed.content(over: base.content))
            }
        }
        guard
            let frozen = await Answer.of({ try await stored.propose(key, freeze, timeout: timeout).agreedVersion() })
                .value
        else { return false }
        guard let last = frozen, last.content != Redaction.erasedContent else { return true }
        guard Mark(last) == .leaves, await copy(key, through: last, to: new, timeout: timeout) else { return false }
        let erase = Change(remembered: nil) { $0?.hash == last.hash ? Redaction.erasedContent : nil }
        return await isAgreed(key, erase, timeout: timeout)
    }

    private func copy(_ key: RegisterKey, through last: Version, to new: RegisterKey, timeout: Duration) async -> Bool {
        let sealer = Sealer(addresses, directory: companies.keys)
        let first: UInt64 = (stored.local(new)?.version.number ?? 0) + 1
        for start in stride(from: first, through: last.number, by: 240) {
            let numbers: ClosedRange<UInt64> = start...min(start + 239, last.number)
            let history: FetchedHistory = await stored.fetchHistory(key, numbers)
            guard history.isFinal, stored.local(key)?.version.number ?? 0 >= last.number - 1 else { return false }
            for number in numbers {
                // A version that no node has is filled with the next one, so that all keep their numbers.
                let source: [UInt8] = (history.versions.first { $0.number >= number } ?? last).content
                let plain: [UInt8] = (number == last.number ? Mark.stays : .copy)
                    .marking(ErasureCodec.content(source, rules: ErasureCodec.rules(in: source)))
                let change = Change(remembered: nil) { [content = sealer.sealing(plain, of: new) ?? plain] base in
                    base?.number ?? 0 == number - 1 && base.map(Mark.init) ?? .copy == .copy ? content : nil
                }
                guard await isAgreed(new, change, timeout: timeout) else { return false }
            }
        }
        return true
    }

    private func isAgreed(_ key: RegisterKey, _ change: Change, timeout: Duration) async -> Bool {
        switch await stored.propose(key, change, timeout: timeout) {
        case .chosen, .unchanged: true
        case .refused, .unknown: false
        }
    }
}

extension Records {
    /// Returns the key under which `stored` has a record.
    func place(of key: RegisterKey) -> RegisterKey { AccountMove(addresses: addresses).place(of: key) }
}
