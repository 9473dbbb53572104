import Numbering
import Paxos
import Replication
import Wire

/// One reader's walk through the rows of `ActRow`. Each series has its own budget, so that no kind of change can crowd
/// out another. An hour that is begun is finished, and each of its groups gets a share.
struct ActSearch {
    /// How many changes of a bulk change are read.
    private static let sample: Int = 50
    /// How many records an act lists.
    private static let examples: Int = 20
    /// What a group may spend after those before it have used up the budget.
    private static let leastShare: Int = 10
    /// How many versions of a CO code are searched for its holder at some time.
    private static let codeVersions: UInt64 = 64

    private let describer: ActDescriber
    private let ignoredCompany: String?
    /// If set, only the acts in place of these carriers are wanted.
    private let carriers: Set<OCN>?
    private var folded: [String: AdministrativeAct] = [:]
    /// A version has two rows if it was indexed both before and after its author was erased.
    private var seen: Set<String> = []
    /// How many rows and records of the current series have been read.
    private var spent: Int = 0
    /// The end of the latest hour with a group that was cut short before it showed any act.
    private(set) var skippedAt: Timestamp?
    /// The latest time at which the budget of a series ran out.
    private(set) var stoppedAt: Timestamp?

    init(
        _ records: Records,
        for reader: Caller,
        ignoring company: String? = nil,
        overriding carriers: Set<OCN>? = nil
    ) {
        describer = ActDescriber(records: records, reader: reader)
        ignoredCompany = company
        self.carriers = carriers
    }

    /// Newest first.
    var acts: [AdministrativeAct] { folded.sorted { ($0.value.time, $0.key) > ($1.value.time, $1.key) }.map(\.value) }

    private var registers: any Registers { describer.records.registers }

    /// Reads the hours that a period touches.
    mutating func run(over period: ClosedRange<Timestamp>) async {
        let budget = describer.records.limits.administrationBudget
        var last: [UInt8]?
        while let series = await row(in: ActRow.prefix, after: last)?.series {
            spent = 0
            var hour: (end: Timestamp?, limit: Int) = (nil, 0)
            var place = ActRow.start(of: series, at: period.upperBound)
            while let first = await row(in: series, after: place), first.end >= period.lowerBound {
                guard spent < budget || first.end == hour.end, !Task.isCancelled else {
                    stoppedAt = max(stoppedAt ?? .epoch, first.end)
                    break
                }
                if first.end != hour.end { hour = (first.end, spent + budget) }
                await readGroup(from: first, until: spent + max((hour.limit - spent) / 2, Self.leastShare))
                place = ActRow.end(of: first.group)
            }
            last = ActRow.end(of: series)
        }
    }

    private func row(in part: [UInt8], after place: [UInt8]?) async -> ActRow? {
        await registers.scan(index: part, after: place).first(1).first.flatMap { ActRow($0) }
    }

    private mutating func readGroup(from first: ActRow, until limit: Int) async {
        // A list of blocks is not among these, because any of its rows can take a part of a CO code.
        let isListImport = first.version == 1 && [.areaCode, .carrier].contains(first.kind)
        var names: [String] = []
        var next: ActRow? = first
        var codes = await wantedCodes(like: first)
        while let row = next {
            if let rest = codes?.drop(while: { ActRow.end(of: $0).lexicographicallyPrecedes(row.bytes) }) {
                guard let code = rest.first else { return }
                codes = rest
                guard code.lexicographicallyPrecedes(row.bytes) else {
                    next = await self.row(in: row.group, after: code)
                    continue
                }
            }
            if spent >= limit || (isListImport || row.kind == .number) && names.count >= Self.sample {
                for name in names { folded[name]?.hasMore = true }
                if names.isEmpty { skippedAt = max(skippedAt ?? .epoch, row.end) }
                return
            }
            spent += 1
            for key in keys(of: row) {
                guard let (previous, new) = await change(of: key, listedBy: row) else { continue }
                if let ignoredCompany, describer.records.company(ofAuthor: new.provenance) == ignoredCompany { return }
                var old = previous
                if row.version == 1, let block = new as? BlockRecord { old = await partOfCode(before: block) }
                let isFirst = row.version == 1 && old == nil
                if let act = describer.act(key, from: old, to: new, isFirst: isFirst),
                    carriers?.isDisjoint(with: act.overridden) != true
                {
                    if seen.insert("\(key) \(row.version)").inserted { names.append(add(act, of: key, row)) }
                } else if isListImport || Self.concernsOnlyHolder(new, isFirst: isFirst) {
                    // The rest of the group is hidden for the same reason.
                    return
                }
            }
            next = await self.row(in: row.group, after: row.bytes)
        }
    }

    /// A list's new blocks can take numbers only from their CO codes. Returns the sorted places of the carriers' codes in
    /// such a group, so that the search can step over all others.
    private func wantedCodes(like first: ActRow) async -> ArraySlice<[UInt8]>? {
        guard let carriers, first.isListedBlock else { return nil }
        var codes: [BlockPrefix] = []
        for ocn in carriers {
            for await rows in registers.scan(index: RegistryIndex.blocks(of: ocn, prefix: "1")).whole {
                codes += rows.compactMap { RegistryIndex.prefix(of: $0) }.filter { $0.thousandsDigit == nil }
            }
        }
        return codes.sorted().map { first.head + RegisterKeys.key($0).text.utf8 }[...]
    }

    private func keys(of row: ActRow) -> [RegisterKey] {
        guard row.kind == .account else { return row.keys }
        return row.keys.compactMap(ActRow.creation).flatMap { describer.records.tables.accounts.all(in: .created($0)) }
            .map { RegisterKeys.key($0.record.mail) }
    }

    /// Returns a thousands-block as its CO code had it, if the block's first version changed its holder or LRN.
    private func partOfCode(before block: BlockRecord) async -> BlockRecord? {
        let key = RegisterKeys.key(block.prefix.wholeCode)
        guard block.prefix.thousandsDigit != nil, let current = registers.local(key)?.version else { return nil }
        var code = BlockRecord(content: current.content)
        if code?.updatedAt ?? .epoch > block.updatedAt {
            let first = max(current.number, Self.codeVersions) - Self.codeVersions + 1
            code = await registers.history(key, first...current.number).compactMap { BlockRecord(content: $0.content) }
                .last { $0.updatedAt <= block.updatedAt }
        }
        guard let code, code.holder != nil,
            code.holder != block.holder || ![nil, code.routingNumber].contains(block.routingNumber),
            // A list has thousands of pooled blocks, which are news only to a member.
            block.deactivation != nil || describer.records.knownCharter?.company(of: code.holder) != nil
        else { return nil }
        var part = block
        (part.holder, part.companyType, part.routingNumber) = (code.holder, code.companyType, code.routingNumber)
        return part
    }

    /// Whether this is a kind of bulk change that can't take a number from a carrier other than its row's.
    private static func concernsOnlyHolder(_ record: any StoredRecord, isFirst: Bool) -> Bool {
        guard let number = record as? NumberRecord, number.ocn != nil else { return false }
        return switch number.provenance.operation {
        case .handOverNumber, .requestPort, .approvePort, .cancelPort, .disputePort, .restorePort, .resubmitPort,
            .reversePort, .takeOverNumber, .resolveFork:
            isFirst
        default: number.provenance.actor != MailAddress.erased.text
        }
    }

    /// Returns the version that a row lists and the one before it, without what has been erased from them.
    private mutating func change(of key: RegisterKey, listedBy row: ActRow) async
        -> (old: (any StoredRecord)?, new: any StoredRecord)?
    {
        let number = row.version
        guard let current = registers.local(key)?.version, let type = RegisterKeys.recordType(of: key),
            current.number > number || row.lists(key, current)
        else { return nil }
        spent += 1
        let versions = current.number == 1 ? [current] : await registers.history(key, max(1, number - 1)...number)
        guard let version = versions.last, row.lists(key, version), let new = type.init(content: version.content) else {
            return nil
        }
        return (versions.dropLast().last.flatMap { type.init(content: $0.content) }, new)
    }

    /// Adds a change to the act that it is part of, and returns that act's name.
    private mutating func add(_ act: AdministrativeAct, of key: RegisterKey, _ row: ActRow) -> String {
        let isFolded = [.number, .block, .areaCode, .carrier, .customer].contains(row.kind)
        let name = isFolded ? "\(row.group) \(act.effect.rawValue) \(act.carriers.listed)" : "\(key) \(row.version)"
        guard var known = folded.updateValue(act, forKey: name) else { return name }
        known.count += 1
        if act.time > known.time { known.provenance = act.provenance }
        if known.entries.count < Self.examples { known.entries += act.entries }
        folded[name] = known
        return name
    }
}
