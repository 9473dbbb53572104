import Algorithms
import Numbering
import Paxos
import Replication
import Wire

/// One row of NANPA's list of CO codes and blocks.
public struct BlockImportRow: Hashable, Sendable {
    public var line: Int
    public var prefix: BlockPrefix
    public var ocn: OCN
    public var companyType: CompanyType?
    /// The holder's name, in case the carrier is added.
    package var company: String = ""
    /// The block's LRN, or `nil` to keep the current one.
    public var routingNumber: TelephoneNumber?
    /// The block's rate center, or `nil` to keep the current one.
    package var rateCenter: RateCenter?

    package init(
        line: Int,
        prefix: BlockPrefix,
        ocn: OCN,
        companyType: CompanyType?,
        routingNumber: TelephoneNumber? = nil,
        rateCenter: RateCenter? = nil
    ) {
        self.line = line
        self.prefix = prefix
        self.ocn = ocn
        self.companyType = companyType
        self.routingNumber = routingNumber
        self.rateCenter = rateCenter
    }
}

extension Blocks {
    /// Grants many blocks. Rows that match the existing data change nothing, so it is safe to repeat an import.
    ///
    /// If `addsOCNs` is set, an unknown OCN is added with the row's company name and type. Otherwise, its rows are
    /// rejected. No two rows have the same block.
    package func importRows(
        _ rows: [BlockImportRow],
        addsOCNs: Bool,
        movesInService: Bool = false,
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> ImportReport {
        try records.authorize(.manageBlocks, caller: request.caller, resource: .common)
        let context = records.context(request)
        // No row has been written yet, so the client can safely resend the whole list.
        try await prepare(for: rows, addsOCNs: addsOCNs, context: context)
        var report = ImportReport()
        var all = rows
        let mergers = await CarrierMergers(records: records).known()
        for index in all.indices where !mergers.isEmpty {
            all[index].ocn = holder(listedAs: all[index].ocn, of: all[index].prefix, after: mergers)
        }
        // Import the thousands-blocks before the CO codes. Consecutive thousands-blocks are sent as one message, and a
        // CO code between them would split that message.
        let rows = all.filter { $0.prefix.thousandsDigit != nil } + all.filter { $0.prefix.thousandsDigit == nil }
        return try await records.deciding {
            let codeHolders = try await codeHolders(of: rows.lazy.map(\.prefix), for: request.caller)
            var commands = grants(of: rows, in: codeHolders, addsOCNs: addsOCNs, context: context)
            let hasNumbers = await hasNumbers(near: rows)
            if hasNumbers {
                for (index, row) in rows.enumerated() where !movesInService {
                    guard let old = show(row.prefix) ?? show(row.prefix.wholeCode),
                        let refusal = await refusal(ofMoving: row.prefix, from: [old.record], to: row.ocn)
                    else { continue }
                    commands[index] = commands[index].refusing { _, _ in refusal }
                }
            } else {
                for index in commands.indices { commands[index].routeRule = .exempt }
            }
            let (answers, impact) = await RouteWatch.counting { await records.runInBulk(commands) }
            if hasNumbers { report.routes = impact }
            for (row, answer) in zip(rows, answers) {
                report.note(answer, line: row.line, request: request)
            }
            report.problems.sort { $0.line < $1.line }
            return report
        }
    }

    /// Whether the rows' area codes may have numbers. If not, as in a first import, there are no routes to check.
    private func hasNumbers(near rows: [BlockImportRow]) async -> Bool {
        guard await records.catchUp(forWithdrawal: true) else { return true }
        for code in Set(rows.lazy.map(\.prefix.areaCode)) {
            if await !records.registers.scan(records: RegisterKeys.numberPrefix("1\(code)")).first(1)
                .isEmpty
            {
                return true
            }
        }
        return false
    }

    /// Ensures that no row is refused only because this node does not know the row's carrier or area code yet.
    private func prepare(
        for rows: [BlockImportRow],
        addsOCNs: Bool,
        context: CommandContext
    ) async throws(RequestFailure) {
        // An imported list repeats the same carriers and area codes many times, so collect the distinct ones.
        var ocns: Set<OCN> = Set(rows.map(\.ocn))
        let firsts: [TelephoneNumber] = rows.uniqued(on: \.prefix.areaCode).map(\.prefix.numbers.lowerBound)
        var grounds: Set<RegisterKey> = []
        for ocn in ocns { grounds.formUnion(records.grounds(against: ocn)) }
        for number in firsts where records.tables.areaCode(of: number)?.status != .open {
            grounds.formUnion(number.areaCodeKeys)
        }
        if let reason = await records.ask(for: grounds, isUrgent: true) { throw .unavailable(reason) }
        guard addsOCNs else { return }
        ocns = ocns.filter { $0.isAllocatable && records.tables.ocn($0) == nil }
        if !ocns.isEmpty { try await add(ocns, of: rows, context: context) }
    }

    private func grants(
        of rows: [BlockImportRow],
        in codeHolders: [BlockPrefix: OCN],
        addsOCNs: Bool,
        context: CommandContext
    ) -> [Command<BlockRecord>] {
        var kinds: [GrantKind: GrantDecision] = [:]
        return rows.map { row in
            let kind = GrantKind(holder: row.ocn, areaCode: row.prefix.areaCode)
            let decide: GrantDecision
            if let known = kinds[kind] {
                decide = known
            } else {
                decide = grant(like: row, in: codeHolders, addsOCNs: addsOCNs, context: context)
                kinds[kind] = decide
            }
            return Command(key: RegisterKeys.key(row.prefix)) { decide(row, $0, $1) }
        }
    }

    /// The facts that a grant depends on, other than the block itself.
    private struct GrantKind: Hashable {
        var holder: OCN
        var areaCode: UInt16
    }

    private typealias GrantDecision = @Sendable (BlockImportRow, BlockRecord?, UInt64) -> Decision<BlockRecord>

    /// Returns a decision function for all blocks that one carrier receives in one area code. The carrier and the area
    /// code are looked up only once.
    private func grant(
        like row: BlockImportRow,
        in codeHolders: [BlockPrefix: OCN],
        addsOCNs: Bool,
        context: CommandContext
    ) -> GrantDecision {
        var common = blockPut(row.prefix, holder: row.ocn, addsHolder: addsOCNs, context: context)
        // Skip the two-phase deactivation, because an import of a million blocks cannot wait for every node to confirm
        // each block.
        common.isFenced = false
        return { [common, policy = records.tables.policy] row, current, version in
            if let current, current.holder == row.ocn,
                (row.routingNumber ?? current.routingNumber) == current.routingNumber,
                (row.rateCenter ?? current.rateCenter) == current.rateCenter
            {
                return .repeated(current)
            }
            if let refusal = row.prefix.refusal(ofListed: row.routingNumber, after: current, policy) {
                return .refuse(refusal)
            }
            var put = common
            put.prefix = row.prefix
            put.routingNumber = row.routingNumber
            put.rateCenter = row.rateCenter
            put.codeHolder = codeHolders[row.prefix.wholeCode]
            let decision: Decision<BlockRecord> = put.decide(current: current, version: version)
            // A carrier isn't added for a block that nobody can have, which is the better reason.
            guard addsOCNs, case .refuse(.ocnUnknown) = decision, let refusal = put.refusalToAnyHolder else {
                return decision
            }
            return .refuse(refusal)
        }
    }

    /// Adds the carriers that are not in the registry yet.
    private func add(
        _ ocns: Set<OCN>,
        of rows: [BlockImportRow],
        context: CommandContext
    ) async throws(RequestFailure) {
        var drafts: [OCN: OCNDraft] = [:]
        for row in rows where ocns.contains(row.ocn) && drafts[row.ocn] == nil {
            // Do not create a carrier for a row whose block will be rejected.
            guard blockPut(row.prefix, holder: row.ocn, context: context).refusalToAnyHolder == nil else { continue }
            var draft = OCNDraft()
            draft.company = (1...100).contains(row.company.unicodeScalars.count) ? row.company : "OCN \(row.ocn)"
            draft.companyType = row.companyType
            drafts[row.ocn] = draft
        }
        // The OCN may already exist on a node that is ahead of this one.
        let commands = drafts.sorted { $0.key < $1.key }.map { ocn, draft in
            let put = OCNs.command(ocn, draft, mustExist: false, context: context)
            return Command<OCNRecord>(key: put.key) { current, version in
                current.map { .repeated($0) } ?? put.decide(current, version)
            }
        }
        for case .failure(let failure) in await records.run(commands) where failure.refusal == nil {
            throw failure == .unreadable ? .unavailable(.noQuorum) : failure.unwritten
        }
    }
}
