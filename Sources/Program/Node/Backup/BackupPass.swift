import Algorithms
import Paxos
import Registry
import Replication
import Storage
import Wire

/// Writes every register to a backup, with the value that a majority of the nodes has chosen.
///
/// One node's store may be missing changes that were decided without that node, so each range of registers is compared
/// with enough peers to form a majority. A register is read from a majority if a peer has a later acceptance or if the
/// register is pending on this node. All other registers are read from the local store. At least one node in that
/// majority has every change that was acknowledged before the backup began.
struct BackupPass {
    /// A history with at most this many versions is read in the same scan as the registers in its key range.
    private static let depth: UInt64 = 100
    /// The maximum number of differences in one key range. Beyond this, a peer's registers in the range may not fit in
    /// one response.
    private static let mostDifferences = 2 * ReplicaDriver.stretch
    private static let readsAtOnce: Int = 128

    let driver: ReplicaDriver
    let file: BackupFile
    /// Reports progress.
    let update: @Sendable ((inout BackupReport) -> Void) -> Void

    /// Writes all registers.
    func run(_ status: ReplicaStatus) async throws {
        let peers = status.membership.quorum.voters.filter { $0 != status.node }
        let needed = status.quorumSize - (status.membership.quorum.isVoter(status.node) ? 1 : 0)
        let accounts: [Int]? = await driver.accountPlaces()
        var after: RegisterKey?
        while true {
            try Task.checkCancellation()
            let own = await driver.summaries(after: after, through: nil, limit: ReplicaDriver.stretch)
            let through = own.count < ReplicaDriver.stretch ? nil : own.last?.key
            let doubtful = try await doubtful(peers, needed, after: after, through: through, own)
            try await write(doubtful, after: after, through: through)
            after = through
            if through == nil { break }
        }
        guard accounts != nil, await driver.accountPlaces() == accounts else {
            throw BackupError("accounts were being sealed meanwhile, and may be missing from it: try again")
        }
    }

    /// Returns the registers in a key range for which peers hold a later acceptance.
    private func doubtful(
        _ peers: [NodeID],
        _ needed: Int,
        after: RegisterKey?,
        through: RegisterKey?,
        _ own: [RegisterSummary]
    ) async throws -> Set<RegisterKey> {
        var keys: Set<RegisterKey> = []
        let answers = await driver.differences(with: peers, first: needed, after: after, through: through, own)
        for (peer, found) in answers {
            guard found.count <= Self.mostDifferences else {
                throw BackupError(
                    "this node is too far behind its peers: use another node, or wait until it has caught up"
                )
            }
            if let conflict = found.first(where: { $0.kind == .conflict }) {
                throw BackupError(
                    "\(conflict.key) has conflicting values on this node and node \(peer): "
                        + "run e164 cluster verify"
                )
            }
            keys.formUnion(found.filter { $0.kind == .behindHere }.map(\.key))
        }
        guard answers.count >= needed else {
            throw BackupError(
                "too few nodes responded. A node with a damaged store doesn't, so run e164 doctor, and try again when "
                    + "a majority is reachable and intact"
            )
        }
        return keys
    }

    private func write(_ doubtful: Set<RegisterKey>, after: RegisterKey?, through: RegisterKey?) async throws {
        let depth = Self.depth
        let found = await driver.onReaderQueue { store in
            store.shared(store.histories(after: after, through: through, limit: .max, depth: depth), \.chosen.key)
        }
        var plain: [(RegisterKey, [Version])] = []
        var others = doubtful
        for register in found where RegisterKeys.isBackedUp(register.chosen.key) {
            let key = register.chosen.key
            guard !others.contains(key) else { continue }
            let redaction = Redaction(key, current: register.chosen.version)
            // If an erasure happened after the register was read, it may have rewritten the history, including the
            // version that was current at the time.
            let isWhole =
                UInt64(register.versions.count) == register.chosen.version?.number
                && !register.versions.contains { $0.number > redaction.through && $0.isErased }
            if !register.chosen.isPending, !RegistryIndex.keepsHistory(of: key), let version = register.chosen.version {
                plain.append((key, [version]))
            } else if register.chosen.isPending || !isWhole {
                others.insert(key)
            } else {
                plain.append((key, redaction.applied(to: register.versions)))
            }
        }
        try await file.write { [plain] writer in
            for (key, versions) in plain { try writer.add(key, versions) }
        }
        try await write(fromMajority: others.filter { RegisterKeys.isBackedUp($0) }.sorted())
        let (registers, versions, bytes) = try await file.write { ($0.registers, $0.versions, $0.bytes) }
        update { report in
            report.registers = registers
            report.versions = versions
            report.bytes = bytes
        }
    }

    private func write(fromMajority keys: [RegisterKey]) async throws {
        for part in keys.chunks(ofCount: Self.readsAtOnce).map(Array.init) {
            // As one batch, the reads could time out behind bulk work and end the backup.
            let found = try await part.concurrentMap { [driver] in try await driver.decided($0) }
            for case (let key, let chosen?) in zip(part, found) { driver.learn(key, chosen) }
            for case (let key, let chosen?) in zip(part, found) { try await write(key, through: chosen) }
        }
    }

    /// Writes one register's chosen version and its earlier versions. Versions that this node missed are fetched from
    /// peers.
    private func write(_ key: RegisterKey, through decided: Accepted) async throws {
        var chosen = decided
        var last = chosen.version.number
        for _ in 0..<50 where driver.chosenLocally(key)?.version.number ?? 0 < last {
            try await Task.sleep(for: .milliseconds(20))
        }
        var first = RegistryIndex.keepsHistory(of: key) ? 1 : last
        var written = first - 1
        try await file.write { try $0.add(key, []) }
        while first < last {
            let end = min(last - 1, first + ReplicaDriver.historyWindow - 1)
            let found = await driver.history(key, first...end)
            // If the backup contains an erased version, it must also contain the version that ordered the erasure, even
            // if that version was chosen only a moment ago.
            if let local = driver.chosenLocally(key), Redaction(key, current: local.version).through >= last {
                (chosen, last) = (local, local.version.number)
            }
            let earlier = Redaction(key, current: chosen.version).applied(to: found)
            written += UInt64(earlier.count)
            try await file.write { try $0.more(key, earlier) }
            first = end + 1
        }
        try await file.write { [chosen] in try $0.more(key, [chosen.version]) }
        let missing = last - 1 - written
        if missing > 0 { update { $0.missingVersions += missing } }
    }
}

extension ReplicaDriver {
    /// Reads a register from a majority. Returns `nil` if it was never written.
    ///
    /// Retries for a while, because a node may be briefly unavailable.
    func decided(_ key: RegisterKey) async throws -> Accepted? {
        for _ in 0..<5 {
            if case .unchanged(let accepted) = await read(key, timeout: .seconds(5)) { return accepted }
            try await Task.sleep(for: .milliseconds(200))
        }
        throw BackupError(
            "can't reach a majority of the nodes. If they are lost for good, see `e164 cluster backup --help`"
        )
    }
}
