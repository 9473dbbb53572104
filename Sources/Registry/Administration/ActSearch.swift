import Numbering
import Paxos
import Replication

/// One reader's walk through the rows of `ActRow`. Each series has its own budget, so that no kind of change can crowd
/// out another.
struct ActSearch {
    /// How many changes of a bulk change are read.
    private static let sample: Int = 50
    /// How many records an act lists.
    private static let examples: Int = 20

    private let describer: ActDescriber
    private let isWanted: (AdministrativeAct) -> Bool
    private var folded: [String: AdministrativeAct] = [:]
    /// A version has two rows if it was indexed both before and after its author was erased.
    private var seen: Set<String> = []
    private var budget: Int = 0
    /// The latest time at which the budget of a series ran out.
    private(set) var stoppedAt: Timestamp?

    init(_ records: Records, for reader: Caller, where isWanted: @escaping (AdministrativeAct) -> Bool = { _ in true })
    {
        describer = ActDescriber(records: records, reader: reader)
        self.isWanted = isWanted
    }

    /// Newest first.
    var acts: [AdministrativeAct] { folded.sorted { ($0.value.time, $0.key) > ($1.value.time, $1.key) }.map(\.value) }

    private var registers: any Registers { describer.records.registers }

    /// Reads the hours that a period touches.
    mutating func run(over period: ClosedRange<Timestamp>) async {
        var last: [UInt8]?
        while let series = await row(in: ActRow.prefix, after: last)?.series {
            budget = describer.records.limits.administrationBudget
            var place = ActRow.start(of: series, at: period.upperBound)
            while let first = await row(in: series, after: place), first.end >= period.lowerBound {
                guard await readGroup(from: first) else {
                    stoppedAt = max(stoppedAt ?? .epoch, first.end)
                    break
                }
                place = ActRow.end(of: first.group)
            }
            last = ActRow.end(of: series)
        }
    }

    private func row(in part: [UInt8], after place: [UInt8]?) async -> ActRow? {
        await registers.scanIndex(prefix: part, after: place, limit: 1).first.flatMap { ActRow($0) }
    }

    /// Returns `false` if the budget ran out.
    private mutating func readGroup(from first: ActRow) async -> Bool {
        let isListImport = first.version == 1 && [.block, .areaCode, .carrier].contains(first.kind)
        var names: [String] = []
        var next: ActRow? = first
        while let row = next {
            if isListImport || row.kind == .number, names.count >= Self.sample {
                for name in names { folded[name]?.hasMore = true }
                return true
            }
            guard budget > 0, !Task.isCancelled else { return false }
            budget -= 1
            for key in row.keys {
                guard let (old, new) = await change(of: key, listedBy: row) else { continue }
                if let act = describer.act(key, from: old, to: new, isFirst: row.version == 1), isWanted(act) {
                    if seen.insert("\(key) \(row.version)").inserted { names.append(add(act, of: key, row)) }
                } else if isListImport || Self.concernsOnlyHolder(new, isFirst: row.version == 1) {
                    // The rest of the group is hidden for the same reason.
                    return true
                }
            }
            next = await self.row(in: row.group, after: row.bytes)
        }
        return true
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
        guard let current = registers.local(key)?.version, let type = Redaction.recordType(of: key),
            current.number > number || row.lists(key, current)
        else { return nil }
        budget -= 1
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
