import Formats
import Foundation
import Numbering
import NumberingLists
import Registry
import RegistryContract
import Replication

/// Does one job's work: it reads the whole file, and then applies it in parts.
///
///     file --> text --> compare all rows --> parts 7, 8, 9 --> registry
///                                                  |
///                                in order: counts, lists, rejected rows
///
/// Apart from the comparison, only the parts under way are in memory.
struct ImportRun {
    private struct Part: Sendable {
        let records: [CSVRecord]
        var report = ImportReport()
        var skipped: Int = 0
    }

    let job: ImportJob
    let file: ScratchFile
    let registry: Registry
    let configuration: APIConfiguration
    let plan: NumberingPlan
    var outcome = ImportOutcome()

    /// How many parts are under way, so that one can be prepared while the others wait for distant nodes.
    private static let window: Int = 3
    private static let partBytes: Int = 8 << 20

    private var limits: ImportJobs.Limits { configuration.imports.limits }
    private var retryTimeout: Duration { job.settings.isAwaited ? .zero : limits.retryTimeout }

    /// Throws a `Problem`, or any error once the job is to stop.
    mutating func run() async throws {
        let isPublished: Bool = plan.has(.builtIn)
        switch job.settings.kind {
        case .numbers: try await run(NumberImporter.self)
        case .migration: try await run(InventoryImporter.self)
        case .carriers: try await run(CarrierImporter.self)
        case .areaCodes where isPublished: try await run(AreaCodeImporter<AreaCodeList>.self)
        case .areaCodes: try await run(AreaCodeImporter<CountryAreaCodeList>.self)
        case .blocks where isPublished: try await run(BlockImporter.self)
        case .blocks:
            if let layout = job.settings.query.layout, layout > plan.blockLists.count {
                throw Problem.field("layout", "must be one of those under blockLists in the plan of \(plan.country)")
            }
            do { try await run(CountryBlockImporter.self) } catch let problem as Problem {
                // Some regulators publish only area codes.
                guard problem.remedy != nil, !plan.areaCodeLists.isEmpty, !job.settings.isAwaited else { throw problem }
                outcome = ImportOutcome()
                outcome.notes = ["This list has area codes and no blocks, so it is imported as area codes."]
                do { try await run(AreaCodeImporter<CountryAreaCodeList>.self) } catch {
                    guard job.summary.importState == .reading else { throw error }
                    outcome = ImportOutcome()
                    throw problem
                }
            }
        }
    }

    private mutating func run<Importer: RowImporter>(_: Importer.Type) async throws {
        typealias List = Importer.List
        let (caller, records, query) = (job.request.caller, registry.records, job.settings.query)
        var base = ColumnMapping()
        base.plan = plan
        let (kept, fields) = (
            await registry.jobs.keptMappings(of: caller), await records.customFields.latest(for: caller)
        )
        let carriers: CarrierNames? = query.kind == .migration ? records.carrierNames(in: plan.country) : nil
        let (table, importer): (ImportTable<List>, Importer)
        do {
            table = try ImportTable(file, job.settings, kept: kept, limits: limits) { [plan] mapping in
                (mapping.plan, mapping.otherPlans) = (plan, records.tables.policy.numbering.plans)
                (mapping.now, mapping.layout, mapping.customFields) = (records.now, query.layout, fields)
                (mapping.addsCustomers, mapping.isPorted) = (query.addCustomers ?? false, query.ported ?? false)
                mapping.carriers = carriers
            }
            describe(table)
            importer = try await examine(table)
        } catch {
            throw Problem(reading: error, as: List.self, usualEncoding: List.vocabulary(base).usualEncoding)
        }
        guard !Reading.isAbandoned else { throw CancellationError() }
        if let trial = importer.trial, MassChange.isPossible(in: job.summary.total) {
            try await refuseMassChange(table, trial)
        }
        job.update { $0.importState = .working }
        try await importer.begin(&outcome)
        try await apply(table, importer)
        await importer.finish(&outcome)
        // A preview has the whole mapping of its time, which must not replace the pairs that were kept since.
        let isOvertaken: Bool = job.settings.preview.map { $0.kept != table.kept } ?? false
        if let mapping = table.layout.map(table.settings.adding(isOvertaken ? table.kept : nil).keptMapping),
            !query.dryRun, table.kept.map({ $0 != mapping }) ?? !mapping.isEmpty
        {
            await registry.jobs.keep(mapping, for: caller)
        }
    }

    private mutating func describe<List>(_ table: ImportTable<List>) {
        outcome.settings = table.settings
        // The request that confirms a preview may have another country.
        outcome.settings?.query.country = plan.country
        outcome.settings?.preview = .init(time: job.summary.createdAt, kept: table.kept)
        if table.settings != job.settings.adding(nil), let kept = table.kept {
            let pairs = [kept.columns, kept.statuses, kept.lineTypes].flatMap(ImportSettings.items)
            outcome.notes.append("An earlier file with these headings was mapped: \(pairs.joined(separator: ", ")).")
        }
        guard job.settings.isSketched, job.settings.isDryRun, let list = List.self as? any MappableList.Type else {
            return
        }
        outcome.sketch = TableSketch(table.beginning, as: list, mapping: table.mapping)
        outcome.targets = list.targets + table.mapping.moreTargets
    }

    /// Judges the unused columns and compares the rows, because the last row can show that the first must not be imported.
    private mutating func examine<Importer: RowImporter>(_ table: ImportTable<Importer.List>) async throws -> Importer {
        var unread: ListReader<Importer.List>? = try table.reader()
        guard let list = unread?.list else { preconditionFailure("the reader was just made") }
        outcome.start(list.places.header, isMarked: job.settings.encoding != nil)
        outcome.unusedColumns = list.unusedColumns
        let context = ImportContext(
            registry: job.settings.isDryRun ? registry.dryRun() : registry,
            configuration: configuration.reading(in: plan),
            settings: table.settings,
            request: job.request,
            mapping: table.mapping
        )
        var examples: [ReadingExamples.Example] = []
        let importer = try await Importer(list, context, &outcome) { [job, limits] body in
            let isFirst: Bool = unread != nil
            var (reader, survey, count) = (try unread.take() ?? table.reader(), isFirst ? list.survey : nil, 0)
            do {
                while let record = try reader.next() {
                    try survey?.add(record)
                    body(record)
                    count += 1
                    guard count <= limits.rows else { throw ListProblem.tooManyRows(limit: limits.rows) }
                    guard count.isMultiple(of: 4_096) else { continue }
                    guard !Reading.isAbandoned else { throw CancellationError() }
                    if isFirst { job.update { $0.total = count } }
                }
                try survey?.finish()
            } catch let error as FieldError {
                var problem = Problem(error)
                problem.remedy = (survey?.doubts.contains(where: \.isAboutStatus) == true ? .statuses : .columns, [])
                throw problem
            }
            examples = reader.examples.all
            job.update { $0.total = count }
        }
        outcome.readings = examples
        if job.settings.kind.isPrivate,
            examples.contains(where: { NumberText(anywhere: $0.written)?.hasCountryCode == false })
        {
            outcome.notes.insert("Numbers without a country code are read as \(plan.title).", at: 0)
        }
        return importer
    }

    /// Tries a sample of the rows, and all of them only if that leaves a doubt.
    private func refuseMassChange<Importer: RowImporter>(_ table: ImportTable<Importer.List>, _ trial: Importer)
        async throws
    {
        func count(oneIn share: Int) async throws -> MassChange {
            var (reader, change, isOver) = (try table.reader(), MassChange(), false)
            while !isOver {
                var records: [CSVRecord] = []
                while records.count < MassChange.sampleSize, !isOver {
                    let record: CSVRecord? = try reader.next()
                    isOver = record == nil
                    if let record, share == 1 || Int.random(in: 0..<share) == 0 { records.append(record) }
                }
                guard !Reading.isAbandoned else { throw CancellationError() }
                let part: Part = try await Self.apply(
                    records,
                    reader.list,
                    trial,
                    as: job.request.id,
                    retryTimeout: retryTimeout
                )
                guard !part.report.problems.contains(where: \.isUndecided) else {
                    throw RequestFailure.unavailable(.noQuorum)
                }
                change.add(part.report, rows: records.count)
            }
            return change
        }
        let share: Int = max(1, job.summary.total / MassChange.sampleSize)
        let sample: MassChange = try await count(oneIn: share)
        guard sample.isSuspect, let finding = (share == 1 ? sample : try await count(oneIn: 1)).finding else { return }
        throw Problem(
            .state,
            finding
                + " Nothing was imported. If you expect this, repeat the import with massChange=true or --mass-change."
        )
    }

    private mutating func apply<Importer: RowImporter>(_ table: ImportTable<Importer.List>, _ importer: Importer)
        async throws
    {
        var reader: ListReader<Importer.List> = try table.reader()
        reader.dropExamples()
        let (list, size) = (reader.list, min(Importer.partSize, limits.partSize))
        let lanes = (0..<min(Self.window, max(1, ProcessInfo.processInfo.activeProcessorCount / 2))).map { _ in
            WorkLane()
        }
        var (inFlight, started): ([Task<Part, any Error>], Int) = ([], 0)
        var failure: (any Error)?
        // Writes that have begun are finished and counted, whatever stops the job.
        repeat {
            do {
                while failure == nil, inFlight.count < Self.window {
                    var (records, bytes): ([CSVRecord], Int) = ([], 0)
                    while records.count < size, bytes < Self.partBytes, let record = try reader.next() {
                        records.append(record)
                        bytes += record.size
                    }
                    guard !records.isEmpty else { break }
                    guard !Reading.isAbandoned else { throw CancellationError() }
                    started += 1
                    inFlight.append(
                        Task(executorPreference: lanes[started % lanes.count]) {
                            [records, retryTimeout, id = job.request.id] in
                            try await Self.apply(records, list, importer, as: id, retryTimeout: retryTimeout)
                        }
                    )
                }
                guard !inFlight.isEmpty else { break }
                let part: Part = try await inFlight.removeFirst().value
                outcome.add(part.report, skipped: part.skipped, of: part.records)
                job.update(outcome.count)
                let isDecided: Bool = part.report.changed + part.report.unchanged > 0
                let untried: Int = part.report.problems.count {
                    if case .unavailable = $0.reason { true } else { false }
                }
                if !isDecided, untried > 0 { throw RequestFailure.unavailable(.noQuorum) }
            } catch {
                failure = failure ?? error
            }
        } while true
        if let failure { throw failure }
    }

    private static func apply<Importer: RowImporter>(
        _ records: [CSVRecord],
        _ list: Importer.List,
        _ importer: Importer,
        as id: RequestID,
        retryTimeout: Duration
    ) async throws -> Part {
        var (part, importer): (Part, Importer) = (Part(records: records), importer)
        var rows: [(line: Int, entry: Importer.Row)] = []
        rows.reserveCapacity(records.count)
        for (index, record) in records.enumerated() {
            let compared: ComparedRow<Importer.Row>
            switch list.read(record) {
            case .entry(let entry):
                do { compared = try importer.row(entry, line: record.line) } catch {
                    compared = .reject(.rejected(.field(error)))
                }
            case .nothing: compared = .skip
            case .malformed(let problem): compared = .reject(.malformed(problem))
            case .wrong(let error): compared = .reject(.rejected(.field(error)))
            }
            switch compared {
            case .apply(let row): rows.append((index, row))
            case .skip: part.skipped += 1
            case .same: part.report.unchanged += 1
            case .reject(let reason): part.report.problems.append(.init(line: index, reason: reason))
            }
        }
        let deadline: ContinuousClock.Instant = .now + retryTimeout
        while !rows.isEmpty {
            let watch = RouteWatch(of: id)
            let answer: Answer<ImportReport> = await Reading.withoutClient { [rows, importer] in
                await Answer.of { try await watch.observing { try await importer.apply(rows) } }
            }
            var report = ImportReport()
            switch answer {
            case .success(let value): report = value
            case .failure(.unavailable): report.problems = rows.map { .init(line: $0.line, reason: .unavailable) }
            case .failure(let failure): throw failure
            }
            let isLast: Bool = deadline <= .now || Reading.isAbandoned
            let open = Set(isLast ? [] : report.problems.filter(\.isUndecided).map(\.line))
            report.problems.removeAll { open.contains($0.line) }
            report.routeWarnings = watch.warnings
            part.report.add(report)
            guard !open.isEmpty else { break }
            rows.removeAll { !open.contains($0.line) }
            try await Task.sleep(for: .milliseconds(200))
        }
        return part
    }
}
