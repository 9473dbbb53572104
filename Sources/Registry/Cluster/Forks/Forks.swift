import Logging
import Numbering
import Paxos
import Replication
import Wire

/// Lists forked records, and lets an administrator pick their values. See `docs/internals/PROTOCOL.md`, "Forks".
///
/// Each displaced value gets a register, so that it outlives the node that kept it. Resolving the fork erases that
/// register, whose key then keeps a node that was offline from reporting the same value again.
package final class Forks: Sendable {
    private let records: Records
    private let logger: Logger?

    init(records: Records, logger: Logger?) {
        self.records = records
        self.logger = logger
    }

    /// The number of records that wait for an administrator.
    package var count: Int { records.forks.count }

    /// Loads the forks, and keeps them current.
    func start() async {
        let table = records.forks
        records.registers.observe(kinds: Set(RegisterKeys.displacedPrefix)) { table.note($0, $1.version) }
        for await page in records.registers.scan(records: RegisterKeys.displacedPrefix).whole {
            for entry in page { table.note(entry.key, entry.accepted.version) }
        }
    }

    // MARK: - Reporting

    /// Replicates the versions that this node's store has kept.
    var reports: BackgroundTask {
        BackgroundTask(
            "forks",
            on: records,
            .init(every: .seconds(1), batchSize: WorkList.pageSize, needsClock: false),
            list: .keys { [self] in Set(await kept().map(\.key)).sorted() },
            due: { [records] _ in Due(since: records.now, by: .everyNode) },
            batch: { [self] items in
                let keys = Set(items.map(\.key))
                return await withTaskGroup(of: (RegisterKey, Setback?).self) { group in
                    for value in await kept() where keys.contains(value.key) {
                        group.addTask { (value.key, await Setback.of { try await self.report(value) }) }
                    }
                    var setbacks: [RegisterKey: Setback] = [:]
                    for await case (let key, let setback?) in group { setbacks[key] = setback }
                    return setbacks
                }
            }
        )
    }

    private func kept() async -> [DisplacedValue] { await records.registers.displaced(limit: WorkList.pageSize) }

    private func report(_ value: DisplacedValue) async throws {
        // Nobody could choose between two values of a job or of the nodes' own bookkeeping, or would for a session.
        if RegisterKeys.recordType(of: value.key) != nil {
            if RegisterKeys.kind(of: value.key) != .session {
                let content = value.content
                guard content.count <= RecordCodec.byteLimit else {
                    throw Setback.permanent("the displaced value is too large to replicate")
                }
                try await change(value.entry) { $0 == nil ? content : nil }
            }
            // Mirrors, route servers and the nodes' own tables keep the highest version, which must be the current one.
            let lost = value.version.number
            var number: UInt64 = 0
            while number <= lost {
                let repeated = try await change(value.key) { $0.flatMap { $0.number <= lost ? $0.content : nil } }
                number = repeated?.number ?? .max
            }
        }
        await records.registers.forget(value)
    }

    /// Makes a change that is safe to repeat, and returns the register's version afterward. It works on stored
    /// bytes, because a value moves between registers and branches, and must never be unsealed on the way.
    @discardableResult
    private func change(
        _ key: RegisterKey,
        _ next: @escaping @Sendable (Version?) -> [UInt8]?
    ) async throws(RequestFailure) -> Version? {
        let version = try await records.update(key, asStored: true, next).version
        if let version, key.text.hasPrefix(RegisterKeys.displacedPrefix) { records.forks.note(key, version) }
        return version
    }

    // MARK: - Listing

    /// Returns the keys of the forked records, sorted by their cursors.
    package func keys(caller: Caller) throws(RequestFailure) -> [(key: RegisterKey, cursor: String)] {
        try refuse(denial(to: caller))
        // A key can be the email address of another member's user.
        let keys = records.forks.records.map {
            (key: $0, cursor: caller.enforcedBoundary == nil ? $0.text : Fork.hash(of: $0))
        }
        return keys.sorted { $0.cursor < $1.cursor }
    }

    /// Describes one of the records that `keys` returned, from the local replica.
    package func fork(_ key: RegisterKey, caller: Caller) -> Fork {
        let displaced = records.forks.entries(of: key).compactMap { records.registers.local($0) }
            .compactMap { DisplacedValue(content: $0.version.content)?.version }
        return Fork(key, current: records.stored.local(key)?.version, displaced: displaced, for: caller, in: records)
    }

    private func denial(to caller: Caller) -> Refusal? {
        records.denial(of: .changeMembership, caller: caller, resource: .common)
    }

    // MARK: - Resolving

    /// Makes the value with this ID its record's next version, and discards the other values. Returns that version.
    @discardableResult
    package func resolve(keeping id: String, _ request: RegistryRequest) async throws(RequestFailure) -> UInt64 {
        try refuse(denial(to: request.caller))
        return try await records.refereed(request) {
            try await keep(id, $0)
        } orPropose: { _ in
            Motion(act: .resolveFork(value: id))
        }
    }

    private func keep(_ id: String, _ request: RegistryRequest) async throws(RequestFailure) -> UInt64 {
        for key in records.forks.records where id.hasPrefix(Fork.id(of: key)) {
            guard let type = RegisterKeys.recordType(of: key),
                let version = try await resolve(key, as: type, keeping: id, request)
            else { continue }
            return version
        }
        throw .rejected(.notFound)
    }

    /// Returns `nil` if the record has no value with this ID.
    private func resolve<Record: StoredRecord>(
        _ key: RegisterKey,
        as type: Record.Type,
        keeping id: String,
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> UInt64? {
        guard var current = try await change(key, { _ in nil }) else { return nil }
        // From a quorum, and after the record, or a lagging node could resolve the fork again over a later change.
        var displaced: [DisplacedValue] = []
        for entry in records.forks.entries(of: key) {
            let version = try await change(entry) { _ in nil }
            if let value = version.flatMap({ DisplacedValue(content: $0.content) }) { displaced.append(value) }
        }
        func isOwn(_ version: Version) -> Bool {
            let provenance = Record(content: version.content)?.provenance
            return provenance?.operation == .resolveFork && provenance?.requestID == request.id
        }
        if RegisterKeys.isVacated(key, current) {
            // The account has moved to another register since it forked, so only its present value can be kept.
            guard id == Fork.currentID(in: key) else { return nil }
        } else if !isOwn(current) {
            let other = displaced.map(\.version).first { Fork.id(of: $0, in: key) == id }
            guard !displaced.isEmpty, let kept = id == Fork.currentID(in: key) ? current : other else { return nil }
            guard let picked = Record(content: kept.content) else { throw .unreadable }
            let context = records.context(request)
            // A discarded value is a loss too.
            if let boundary = request.caller.enforcedBoundary {
                for version in [current] + displaced.map(\.version) {
                    guard let value = Record(content: version.content),
                        AuthorizationTable.clearance(
                            from: value,
                            to: picked.picked(after: value, context),
                            within: boundary
                        ) == .alone
                    else { throw .rejected(.denied(.needsVote)) }
                }
            }
            let command = Command<Record>(key: key) { [expected = current.number] former, version in
                guard let former, version == expected else { return .refuse(.versionMismatch(current: version)) }
                return .write(picked.picked(after: former, context))
            }
            // A frozen record can't be given another route first, so nothing is refused here.
            let write = Record(content: current.content).flatMap {
                picked.picked(after: $0, context).routeWrite(replacing: $0)
            }
            let routeGuard = RouteGuard(records)
            let findings = await routeGuard.findings(of: write)
            let written = try await change(key, command.change().next)
            guard let written, isOwn(written) else { throw .rejected(.versionMismatch(current: written?.number ?? 0)) }
            if current.content != kept.content { logDiscarded(Record(content: current.content)?.provenance, of: key) }
            current = written
            RouteWatch.current?.note(findings)
        }
        for value in displaced {
            // Logged here, so that a retry after an unknown outcome logs it too.
            if Fork.id(of: value.version, in: key) != id {
                logDiscarded(Record(content: value.version.content)?.provenance, of: key)
            }
            try await change(value.entry) { $0?.number == 1 ? Redaction.erasedContent : nil }
        }
        return current.number
    }

    /// Leaves a trace of an acknowledged change that is undone. The actor is left out, since it may be erased.
    private func logDiscarded(_ provenance: Provenance?, of key: RegisterKey) {
        guard let provenance else { return }
        logger?.warning(
            "discarded a value of a forked record",
            metadata: [
                "record": "\(key.text)", "operation": "\(provenance.operation)", "time": "\(provenance.time)",
                "request.id": "\(provenance.requestID)",
            ]
        )
    }
}
