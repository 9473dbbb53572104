import Formats
import Numbering
import NumberingLists
import Registry
import RegistryContract

/// Imports the holders of CO codes and thousands-blocks.
struct BlockImporter: RowImporter {
    private let context: ImportContext
    /// The whole CO codes that the list assigns to several carriers. A numbering administrator never does that, so the list has
    /// thousands-blocks, and their column was not recognized.
    private var contested: Set<BlockPrefix> = []
    /// The first line of each block that has several.
    private var firstLines: [BlockPrefix: Int] = [:]
    private var blockCounts: [UInt16: Int] = [:]

    init(_ list: BlockList, _ context: ImportContext, _ outcome: inout ImportOutcome, pass: @escaping Pass) throws {
        self.context = context
        let query: Model<API.ImportQuery> = context.settings.query
        if let name = query.rename != nil ? "rename" : query.freeOmitted != nil ? "freeOmitted" : nil {
            var problem: Problem = .field(name, "needs a list from outside +1")
            problem.remedy = (.country, [])
            throw problem
        }
        var firsts: [BlockPrefix: (line: Int32, ocn: OCN)] = [:]
        try list.forEachEntry(in: pass) { entry, line in
            blockCounts[entry.prefix.areaCode, default: 0] += 1
            if let first = firsts[entry.prefix] {
                firstLines[entry.prefix] = Int(first.line)
                if entry.prefix.thousandsDigit == nil, entry.ocn != first.ocn { contested.insert(entry.prefix) }
            } else {
                firsts[entry.prefix] = (Int32(line), entry.ocn)
            }
        }
        // The holders' names are used only for new carriers.
        if query.unknownOCNs == .reject, let column = list.companyColumn { outcome.unusedColumns.append(column) }
    }

    func row(_ entry: BlockList.Entry, line: Int) -> ComparedRow<BlockList.Entry> {
        guard !contested.contains(entry.prefix) else {
            let hint: String = "Check whether the thousands-block column has a name other than x."
            return .reject(.contested("The file assigns \(entry.prefix.written) to several carriers. \(hint)"))
        }
        if let first = firstLines[entry.prefix], first != line { return .reject(.duplicate(of: first)) }
        return .apply(entry)
    }

    func apply(_ rows: [(line: Int, entry: BlockList.Entry)]) async throws(RequestFailure) -> ImportReport {
        let (blocks, query) = (context.registry.blocks, context.settings.query)
        let grants: [BlockImportRow] = rows.map { line, entry in
            var row = BlockImportRow(line: line, prefix: entry.prefix, ocn: entry.ocn, companyType: entry.companyType)
            (row.company, row.routingNumber, row.rateCenter) = (entry.company, entry.routingNumber, entry.rateCenter)
            return row
        }
        let stored: [BlockRecord?] = grants.map { blocks.show($0.prefix)?.record }
        var report: ImportReport = try await blocks.importRows(
            grants,
            addsOCNs: query.unknownOCNs == .add,
            movesInService: query.moveInService ?? false,
            context.request
        )
        if query.dryRun { report.routes = report.routes ?? RouteImpact() }
        let (failed, records) = (Set(report.problems.map(\.line)), context.registry.records)
        for case (let row, let old?) in zip(grants, stored) where !failed.contains(row.line) {
            guard let holder = old.holder else { continue }
            // A new holder does not inherit the old holder's LRN.
            let lrn: TelephoneNumber? = row.routingNumber ?? (row.ocn == holder ? old.routingNumber : nil)
            let changes: [TableChange] = [
                .init(field: "ocn", old: records.label(holder), new: records.label(row.ocn, listed: row.company)),
                .init(field: "routingNumber", old: old.routingNumber?.description, new: lrn?.description),
                .init(field: "rateCenter", old: old.rateCenter?.text, new: (row.rateCenter ?? old.rateCenter)?.text),
            ]
            report.note(replacing: changes, in: row.prefix.description)
        }
        return report
    }

    func finish(_ outcome: inout ImportOutcome) {
        let open = Set(
            context.registry.records.tables.areaCodes.filter { $0.record.status == .open }.map(\.record.areaCode.nanp)
        )
        guard case let codes = blockCounts.keys.filter({ !open.contains($0) }).sorted(), !codes.isEmpty else { return }
        let list: String = codes.prefix(10).map { "\($0)" }.joined(separator: ", ") + (codes.count > 10 ? ", ..." : "")
        outcome.warnings.append(
            (codes.count == 1 ? "An area code is" : "\(codes.count) area codes are") + " not open: \(list). "
                + "\(ProgressText.grouped(codes.compactMap { blockCounts[$0] }.reduce(0, +))) of the blocks can't be granted as a result. "
                + "Import or add those area codes first."
        )
    }
}

extension Records {
    /// Returns a text such as `Example Ltd (K6EW)`, because few people know a carrier by its OCN. `listed` is the name
    /// for a carrier that is new to the registry.
    func label(_ ocn: OCN, listed: String = "") -> String {
        let name: String = tables.company(of: ocn) ?? listed
        return name.isEmpty || name == ocn.description ? ocn.description : "\(name) (\(ocn))"
    }
}
