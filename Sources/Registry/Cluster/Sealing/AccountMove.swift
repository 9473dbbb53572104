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
    let forks: ForkTable
    private var stored: any Registers { addresses.stored }
    private var companies: CompanyTables { addresses.tables.companies }

    /// Whether a version is not the account as it is now, because it has left that register or is still arriving there.
    static func isInFlight(_ key: RegisterKey, _ version: Version?) -> Bool {
        guard RegisterKeys.kind(of: key) == .account, let version else { return false }
        return RegisterKeys.isVacated(key, version) || Mark(version) != .stays
            || AccountTable.isImpostor(version.content)
    }

    /// Returns the register that has a record, as far as this node knows.
    func place(of key: RegisterKey) -> RegisterKey {
        guard let new = destination(of: key) else { return key }
        return companies.stage == .accountsMoved || stored.local(new).map { Self.isInFlight(new, $0.version) } == false
            ? new : key
    }

    /// Returns the register in which to propose a change, or `nil` if no quorum answers.
    func settledPlace(of key: RegisterKey, for change: Change, timeout: Duration) async -> RegisterKey? {
        guard let new = destination(of: key) else { return key }
        if place(of: key) == new { return new }
        // A fork is resolved in the register that has it.
        guard companies.stage == .everything, forks.entries(of: key).isEmpty else { return key }
        return await move(key, before: change, timeout: timeout) ? new : nil
    }

    func settledPlaces(for changes: [(key: RegisterKey, change: Change)], timeout: Duration) async -> [RegisterKey]? {
        var places: [RegisterKey] = changes.map(\.key)
        for (index, (key, change)) in changes.enumerated() where RegisterKeys.kind(of: key) == .account {
            guard let place = await settledPlace(of: key, for: change, timeout: timeout) else { return nil }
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
    func move(_ key: RegisterKey, before change: Change = .identity, timeout: Duration) async -> Bool {
        guard let new = destination(of: key) else { return true }
        let freeze = Change(remembered: nil) { base in
            // A node that hasn't heard of the sealing must not create the same account here.
            guard let base else { return change.next(nil).map { _ in Redaction.erasedContent } }
            guard !Self.isInFlight(key, base) else { return nil }
            return AccountRecord(content: base.content).map {
                Mark.leaves.marking($0.resealed.content(over: base.content))
            }
        }
        guard
            let frozen = await Answer.of({ try await stored.propose(key, freeze, timeout: timeout).agreedVersion() })
                .value
        else { return false }
        guard let last = frozen, !RegisterKeys.isVacated(key, last) else { return true }
        guard Mark(last) == .leaves, await copy(key, through: last, to: new, timeout: timeout) else { return false }
        let erase = Change(remembered: nil) { $0?.hash == last.hash ? Redaction.erasedContent : nil }
        return await isAgreed(key, erase, timeout: timeout)
    }

    /// Returns whether the new register has the account.
    private func copy(_ key: RegisterKey, through last: Version, to new: RegisterKey, timeout: Duration) async -> Bool {
        let sealer = Sealer(addresses, directory: companies.keys)
        func copying(_ source: Version, as mark: Mark, if isNext: @escaping @Sendable (UInt64) -> Bool) -> Change {
            let plain: [UInt8] = mark.marking(
                ErasureCodec.content(source.content, rules: ErasureCodec.rules(in: source.content))
            )
            return Change(remembered: nil) { [content = sealer.sealing(plain, of: new) ?? plain] base in
                isNext(base?.number ?? 0) && (base == nil || Self.isInFlight(new, base)) ? content : nil
            }
        }
        for numbers in Records.versionPages(from: (stored.local(new)?.version.number ?? 0) + 1, to: last.number) {
            let history: FetchedHistory = await stored.fetchHistory(key, numbers)
            guard history.isFinal, stored.local(key)?.version.number ?? 0 >= last.number - 1 else { return false }
            for number in numbers {
                // A version that no node has is filled with the next one, so that all keep their numbers.
                let source: Version = history.versions.first { $0.number >= number } ?? last
                guard await isAgreed(new, copying(source, as: .copy) { $0 == number - 1 }, timeout: timeout) else {
                    return false
                }
            }
        }
        switch await stored.propose(new, copying(last, as: .stays) { $0 >= last.number - 1 }, timeout: timeout) {
        case .chosen(let accepted), .unchanged(let accepted?): return !Self.isInFlight(new, accepted.version)
        case .unchanged(nil), .refused, .unknown: return false
        }
    }

    private func isAgreed(_ key: RegisterKey, _ change: Change, timeout: Duration) async -> Bool {
        await Answer.of { try await stored.propose(key, change, timeout: timeout).agreedVersion() }.value != nil
    }
}

extension RegisterKeys {
    /// Whether an account has left this register, which then has nothing but the address in its key.
    package static func isVacated(_ key: RegisterKey, _ current: Version) -> Bool {
        kind(of: key) == .account && current.content == Redaction.erasedContent
    }
}

extension Registers {
    /// Changes whenever an account moves, and is `nil` while one is half moved. A copy of the store that takes a while could
    /// miss such an account in both of its registers.
    package func accountPlaces() async -> [Int]? {
        let stage: SealingStage = FeaturesInUse(in: self).sealingStage
        // The last stage begins only after all have moved.
        guard stage == .everything else { return [stage == .newValues ? 0 : 1, 0] }
        var unmoved: Int = 0
        for await page in scan(records: RegisterKeys.prefix(.account)).whole {
            for register in page where RegisterKeys.plainAddress(register.key) != nil {
                let version: Version = register.accepted.version
                guard !RegisterKeys.isVacated(register.key, version) else { continue }
                if AccountMove.isInFlight(register.key, version) { return nil }
                unmoved += 1
            }
        }
        return [1, unmoved]
    }
}

extension Records {
    /// Returns the key under which `stored` has a record.
    func place(of key: RegisterKey) -> RegisterKey { accountMove.place(of: key) }

    var accountMove: AccountMove { AccountMove(addresses: addresses, forks: forks) }
}
