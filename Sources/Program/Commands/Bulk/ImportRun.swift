import ArgumentParser
import FileImport
import Formats
import Foundation
import Numbering
import RegistryClient
import RegistryContract
import Synchronization

/// Uploads a file, follows its job and prints the report. A node does the work.
struct ImportRun: Sendable {
    /// Help text about the job and the exit status, shared by all import commands.
    static let discussion = """
        The file is uploaded to a node, which imports it as a job. If that node fails, the command sends the file to \
        another. Importing the same file a second time makes no further changes, so that also finishes an import that \
        was stopped. A mapping is kept for your next file with the same headings.

        The exit status is 1 if the file was refused or any row was rejected. The other rows are still imported. The \
        exit status is 69 if no node is available.
        """

    /// Help text about `--replace`.
    static let replacing = """
        Existing records are changed only with --replace, and a blank cell keeps the stored value. On a terminal, \
        --replace first shows the values that it would overwrite, and asks for confirmation.
        """

    /// Help text about supported file formats.
    static let files = """
        The file can be an .xlsx or .ods workbook, or up to 1 GB of text that may be compressed with gzip or zip. If a \
        workbook has lists on several sheets, name one after the path, as in numbers.xlsx#Boston. In a text file, \
        fields can be separated by commas, semicolons, tabs or pipes. A title above the header row is ignored. Text \
        must be UTF-8, unless it has a byte order mark or you name its encoding with --encoding.
        """

    private let path: String
    private let options: ImportRunOptions
    private let encoding: String?
    private let id: RequestID = .random()
    var query = Model<API.ImportQuery>()
    /// Asks before existing values are overwritten. A script is never asked.
    var confirmation: Confirmation?
    /// Where to write the numbers that the file lacks.
    var absent: String?

    init(_ kind: ImportKind, path: String, _ options: ImportRunOptions, columns: [String], _ encoding: EncodingOptions)
    {
        (self.path, self.options, self.encoding) = (path, options, encoding.name)
        let (file, sheet) = FileSource.parts(of: path)
        (query.kind, query.name, query.sheet) = (kind, String(URL(filePath: file).lastPathComponent.prefix(255)), sheet)
        (query.columns, query.forgetMapping) = (Self.list(columns), options.forgetMapping ? true : nil)
    }

    /// Joins a repeated option. Headings and names are compared without their punctuation.
    static func list(_ items: [String]) -> String? {
        items.isEmpty ? nil : items.map { $0.replacing(",", with: " ") }.joined(separator: ",")
    }

    func run(_ options: ClientOptions, before: (RegistryClient) async throws -> Void = { _ in }) async throws {
        try await options.run(change: { $0.rounds = 40 }) { client in
            let file = try FileSource(path: path)
            let lists = ImportLists(rejects: self.options.rejects, absent: absent)
            try lists.check(client, input: path)
            try await before(client)
            let (steps, start) = (await InterruptibleSteps(), ContinuousClock.now)
            var preview: FollowedImport?
            if let confirmation, confirmation.hasAudience, !query.dryRun {
                let job = try await steps.run { try await finish(nil, file, isDryRun: true, client) }
                do { try await ask(about: job, confirmation) } catch {
                    await job.discard()
                    throw error
                }
                preview = job
            }
            try await steps.run { [preview] in
                let job: FollowedImport = try await finish(preview, file, isDryRun: query.dryRun, client)
                try await lists.save(of: job)
                if query.dryRun { await job.discard() }
                try report(job.model, elapsed: .now - start)
            }
        }
    }

    /// Confirms the preview or uploads the file, and waits for the job's end. If its node is lost, another gets the file.
    private func finish(_ preview: FollowedImport?, _ file: FileSource, isDryRun: Bool, _ client: RegistryClient)
        async throws -> FollowedImport
    {
        var attempt: Int = 0
        while true {
            let confirmed: FollowedImport? = attempt == 0 ? try await preview?.confirmed() : nil
            var job: FollowedImport =
                if let confirmed { confirmed } else {
                    try await upload(file, isDryRun: isDryRun, isPreviewed: preview != nil, attempt: attempt, client)
                }
            let isLost: Bool = try await !job.follow(isQuiet: options.quiet)
            attempt += 1
            let isNodesFault: Bool = job.model.state == .interrupted || job.model.problem?.status ?? 0 >= 500
            guard isLost || isNodesFault, !Task.isCancelled else { return job }
            guard attempt <= 2 * client.configuration.nodes.count else {
                throw ExitStatus.unavailable.error("No node could finish the import. Run the same command again.")
            }
            Terminal.say("\(client.configuration.nodes[job.node]) could not finish the import. Sending the file again.")
        }
    }

    private func upload(_ file: FileSource, isDryRun: Bool, isPreviewed: Bool, attempt: Int, _ client: RegistryClient)
        async throws
        -> FollowedImport
    {
        var request: ClientRequest = client.v1.imports.start.request((), id: id) {
            $0 = query
            $0.dryRun = isDryRun
            if isPreviewed, query.kind == .numbers { $0.massChange = true }
        }
        let bar: Mutex<ProgressBar> = Mutex(ProgressBar(noun: "kB sent", isQuiet: options.quiet))
        defer { bar.withLock { $0.end() } }
        request.file = .init(contentType: "text/csv" + (encoding.map { "; charset=" + $0 } ?? ""), size: file.size) {
            offset in
            bar.withLock {
                $0.show(count: offset >> 10, fraction: Double(offset) / Double(max(file.size, 1)))
            }
            return try file.read(at: offset, count: min(1 << 18, file.size - offset))
        }
        request.timeout = request.timeout.map { $0 + .seconds(file.size / 100_000) }
        request.preferredNode = attempt == 0 ? nil : attempt % client.configuration.nodes.count
        do {
            let response: ClientResponse = try await client.send(request)
            return FollowedImport(model: try client.model(response), node: response.node, client: client)
        } catch {
            if Task.isCancelled { throw ExitStatus.interrupted.error("Stopped during the upload.") }
            if case .unknownOutcome(_, let cause) = error {
                throw ExitStatus.unknown.error("The upload failed (\(cause)). Run the same command again.")
            }
            throw error
        }
    }

    /// Shows what the import would overwrite or clear, and asks whether to go on.
    private func ask(about preview: FollowedImport, _ confirmation: Confirmation) async throws {
        try failIfStopped(preview.model)
        guard let printer = ImportPrinter(preview.model) else {
            throw ExitStatus.refused.error("The preview is gone. Try again.")
        }
        let freeing: String? = query.freeOmitted.map { _ in "Import the list, and free the blocks that it omits?" }
        let lines: [String] =
            printer.effects + printer.warnings + printer.reasons.map { "Rejected: " + $0 }
        guard let question = printer.question else {
            for line in printer.notes { Terminal.say(line) }
            return try await confirmation.review(freeing) { lines }
        }
        for line in printer.overwrites + printer.notes + lines { Terminal.say(line) }
        try confirmation.ask(freeing ?? question)
    }

    private func report(_ job: Model<API.Import>, elapsed: Duration) throws {
        if let printer = ImportPrinter(job) {
            for warning in printer.warnings { Terminal.complain(warning) }
            if !options.quiet || printer.hasLosses || job.state != .done {
                printer.print()
                for line in printer.advice(on: query, rejects: options.rejects, absent: absent) { Terminal.say(line) }
                if query.kind == .numbers, !job.isDryRun, printer.hasChanges { OrderUndo.explain(job.id) }
                let rate = Int(Double(job.position) / max(elapsed.seconds, 0.001))
                Terminal.say("Took \(elapsed.plainText), \(ProgressText.grouped(rate)) rows/s.")
                if job.isDryRun { Terminal.say("Dry run: nothing was written.") }
            }
        } else if job.state == .done {
            Terminal.say(
                "\(job.changed) of \(job.total) rows changed, and \(job.rejected) were rejected. An erasure has deleted the report."
            )
        }
        try failIfStopped(job)
        guard job.rejected == 0 else { throw ExitStatus.refused.code }
    }

    private func failIfStopped(_ job: Model<API.Import>) throws {
        guard job.state != .done else { return }
        guard let problem = job.problem else {
            Terminal.say("Stopped." + (job.isDryRun ? "" : " Run the same command to finish the import."))
            throw Task.isCancelled ? ExitCode(Interruption.status) : ExitStatus.refused.code
        }
        let columns: String = "To map a column, use --column NAME=FIELD or --column NAME=ignore."
        let advice: String =
            switch problem.remedy {
            case .columns: columns
            case .statuses: columns + " To map a status, use --status VALUE=STATE."
            case .encoding: "Or name its encoding, as in --encoding \(problem.choices?.first ?? "windows-1252")."
            case .sheet: "Name a sheet as in '\(FileSource.parts(of: path).file)#\(problem.choices?.first ?? "")'."
            case .country: "If the list is not from North America, name its country with --country."
            case .layout: "If several layouts fit it, choose one with --layout."
            case nil: ""
            }
        let value: String = problem.json["value"]?.text.map { "; it is '\($0)'" } ?? ""
        let cause: String = problem.detail + value + (problem.detail.hasSuffix(".") && value.isEmpty ? "" : ".")
        let status = ExitStatus(ClientError.refused(Problem(item: problem.json)))
        throw status.error(TextTable.printable("\(path): \(cause)" + (advice.isEmpty ? "" : " " + advice)))
    }
}
