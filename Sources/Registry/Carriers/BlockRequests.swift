import Crypto
import Numbering
import Replication
import Wire

/// The details of a carrier's block request.
public struct BlockRequestDraft: Hashable, Sendable {
    public var areaCode: AreaCode
    public var place: String?
    public var isWholeCode = false
    public var purpose: String

    public init(areaCode: AreaCode, purpose: String) {
        self.areaCode = areaCode
        self.purpose = purpose
    }
}

/// Manages carriers' block requests and the registry's responses.
public struct BlockRequests: Sendable {
    let records: Records
    let blocks: Blocks
    let messenger: any Messenger

    /// The maximum number of open block requests per carrier.
    private static let openLimit = 20

    /// Requests a block for `ocn`, or for the caller's carrier if `ocn` is `nil`, and notifies system administrators.
    package func ask(
        _ draft: BlockRequestDraft,
        for ocn: OCN?,
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> Versioned<BlockRequestRecord> {
        guard let ocn = ocn ?? request.caller.carrier else { throw .rejected(.field(.missingOCN)) }
        // Derive the block request's ID from the request ID, so that a retry does not create a second block request.
        let hash = SHA256.hash(data: Array("block request \(ocn) \(request.id)".utf8))
        let id = BlockRequestID(bits: hash.prefix(8).reduce(0) { $0 << 8 | UInt64($1) })
        // The count is local, so concurrent requests can exceed the limit, which only keeps the queue short.
        if await open(of: ocn).count(where: { $0.record.id != id }) >= Self.openLimit {
            let rule = "cannot be requested yet; this carrier already has \(Self.openLimit) open requests"
            throw .invalid("areaCode", value: draft.areaCode.written, rule: rule)
        }
        let areaCode = draft.areaCode
        guard let plan = await records.plan(code: areaCode.countryCode) else {
            throw .rejected(.rule(.noPlan(areaCode.countryCode)))
        }
        if !plan.has(.coCodes), draft.isWholeCode {
            throw .invalid("wholeCode", rule: "applies only under +1; state the size in the purpose")
        }
        let area = await records.areaCode(areaCode)
        var ask = RequestBlock(
            context: records.context(request),
            id: id,
            ocn: ocn,
            ocnRecord: await records.ocn(ocn)?.record,
            areaCode: 0,
            areaStatus: area?.record.status ?? (plan.has(.listedAreaCodes) ? nil : .open),
            place: draft.place,
            isWholeCode: draft.isWholeCode,
            purpose: draft.purpose
        )
        ask.area = areaCode
        let entry = try await records.run(RegisterKeys.key(id), ask.decide)
        if !entry.isReplay { tellAdministrators(entry.record) }
        return try await records.shown(entry, at: RegisterKeys.key(id), to: request)
    }

    private func open(of ocn: OCN) async -> [Versioned<BlockRequestRecord>] {
        let rows = await records.registers.scan(index: RegistryIndex.blockRequests(of: ocn)).first(
            records.limits.pageSize
        )
        return entries(rows).filter { $0.record.state == .open }
    }

    private func entries(_ rows: [[UInt8]]) -> [Versioned<BlockRequestRecord>] {
        rows.compactMap(RegistryIndex.blockRequest).compactMap { records.local(RegisterKeys.key($0)) }
    }

    // MARK: - Answering

    /// Grants a block that has no holder to the requesting carrier, and then marks the block request as resolved.
    ///
    /// If marking the block request as resolved fails, a retry completes the work, because granting the same block to
    /// the same carrier again succeeds.
    package func grant(
        _ id: BlockRequestID,
        _ block: BlockPrefix,
        rateCenter: RateCenter? = nil,
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> Versioned<BlockRequestRecord> {
        let answer = AnswerBlockRequest(context: records.context(request), answer: .grant(block))
        guard let entry = try await records.latest(RegisterKeys.key(id), as: BlockRequestRecord.self) else {
            try records.authorize(.manageBlocks, caller: request.caller, resource: .common)
            throw .rejected(.notFound)
        }
        let news = "You were granted block \(block.written)."
        switch answer.decide(current: entry.record, version: entry.version) {
        case .repeated: return try await end(id, answer, news)
        case .refuse(let refusal): throw .rejected(refusal)
        case .write: break
        }
        // If the request is resolved by someone else from here on, the block stays granted and the caller gets a
        // refusal. An administrator can then reclaim the block.
        var grant = request
        // The expected version refers to the block request, not to the block.
        grant.expectedVersion = nil
        _ = try await blocks.change(block, .grant(entry.record.ocn), rateCenter: rateCenter, grant)
        return try await end(id, answer, news)
    }

    package func refuse(
        _ id: BlockRequestID,
        reason: String,
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> Versioned<BlockRequestRecord> {
        let answer = AnswerBlockRequest(context: records.context(request), answer: .refuse(reason: reason))
        return try await end(id, answer, "The request was refused: \(reason)")
    }

    package func withdraw(
        _ id: BlockRequestID,
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> Versioned<BlockRequestRecord> {
        try await end(id, AnswerBlockRequest(context: records.context(request), answer: .withdraw), nil)
    }

    /// Whether the caller could resolve a block request that was just read.
    package func allows(
        _ answer: AnswerBlockRequest.Resolution,
        on entry: Versioned<BlockRequestRecord>,
        caller: Caller
    ) -> Bool {
        records.refusal(for: caller, on: entry) {
            AnswerBlockRequest(context: records.context($0), answer: answer).decide
        } == nil
    }

    /// Resolves a block request. `outcome` is the message for the requesting carrier, or `nil` if no message is needed.
    private func end(
        _ id: BlockRequestID,
        _ command: AnswerBlockRequest,
        _ outcome: String?
    ) async throws(RequestFailure) -> Versioned<BlockRequestRecord> {
        let entry = try await records.run(RegisterKeys.key(id), command.decide)
        if !entry.isReplay, let outcome { tellCarrier(entry.record, outcome) }
        return entry
    }

    // MARK: - Reading

    /// Lists block requests from the local replica, newest first. If only open requests are listed, the oldest comes
    /// first.
    ///
    /// If `ocn` is `nil`, a carrier gets its own block requests and a system administrator gets those of all carriers.
    package func list(
        of ocn: OCN?,
        isOpen: Bool = false,
        after last: BlockRequestID? = nil,
        limit: Int,
        caller: Caller
    ) async throws(RequestFailure) -> Page<Versioned<BlockRequestRecord>, BlockRequestID> {
        let ocn = ocn ?? caller.carrier
        try records.authorize(.requestBlock, caller: caller, resource: .init(ocn: ocn))
        let limit = max(1, min(limit, records.limits.pageSize))
        let isQueue = isOpen && ocn == nil
        let prefix = isQueue ? RegistryIndex.openBlockRequests : RegistryIndex.blockRequests(of: ocn)
        let before = last.flatMap { records.local(RegisterKeys.key($0), as: BlockRequestRecord.self)?.record }
        let after = before.flatMap { record in
            RegistryIndex.blockRequestRows(record).first { $0.starts(with: prefix) }
        }
        let rows = await records.registers.scan(index: prefix, after: after).first(limit) { row in
            caller.enforcedBoundary == nil || entries([row]).contains { $0.record.isReadable(by: caller) }
        }
        let items = entries(rows).filter { !isOpen || $0.record.state == .open }
        let next = rows.count == limit ? rows.last.flatMap(RegistryIndex.blockRequest) : nil
        return Page(items: items, next: next, asOf: records.now)
    }

    /// Returns a block request. Only the requesting carrier and system administrators can read a block request.
    package func show(_ id: BlockRequestID, caller: Caller) async throws(RequestFailure) -> Versioned<
        BlockRequestRecord
    > {
        let entry = try await records.latest(RegisterKeys.key(id), as: BlockRequestRecord.self)
        let resource = AuthorizationTable.Resource(ocn: entry?.record.ocn ?? caller.ocn)
        try records.authorize(.requestBlock, caller: caller, resource: resource)
        guard let entry else { throw .rejected(.notFound) }
        return entry
    }

    // MARK: - Notices

    private func tellAdministrators(_ record: BlockRequestRecord) {
        let event = NotificationEvent.blockRequested(
            carrier: records.tables.company(of: record.ocn) ?? "OCN \(record.ocn)",
            areaCode: record.area.written,
            purpose: record.purpose
        )
        for account in records.tables.accounts.staff(of: nil)
        where !account.isDisabled && records.bounded(account.caller).administers(record.ocn) {
            messenger.send(event, to: account.recipient)
        }
    }

    /// Notifies the requester, or the carrier's contacts if the request came from an API key.
    private func tellCarrier(_ record: BlockRequestRecord, _ outcome: String) {
        let event = NotificationEvent.blockRequestAnswered(areaCode: record.area.written, outcome: outcome)
        if let account = record.account {
            messenger.send(event, to: .mail(account, name: records.tables.account(account)?.record.name ?? ""))
            return
        }
        for person in Recipients(records).desk(of: record.ocn) {
            messenger.send(event, to: .mail(person.mail, name: person.name))
        }
    }
}
