import Formats
import HTTPTypes
import Hummingbird
import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// `/v1/imports`, and the three endpoints that start the same job and wait for its report.
struct ImportController: Controller {
    let registry: Registry
    let configuration: APIConfiguration

    private var imports: Imports { Imports(registry: registry, configuration: configuration) }

    var handlers: [Handler] {
        let (api, waiting) = (API.v1.imports, API.v1.orders)
        return [
            Handler(api.start, start), Handler(api.show, show),
            Handler(api.confirm) { call in reply(try await imports.confirm(id(call), caller: call.identifiedCaller()))
            },
            Handler(api.cancel) { call in reply(try await imports.cancel(id(call), caller: call.identifiedCaller())) },
            Handler(api.rejected) { call in try await download(.rejected, call) },
            Handler(api.absent) { call in try await download(.absent, call) },
            Handler(waiting.importNumbers) { call, query in
                try await report(.numbers, query.json, call) { $0.unknownColumns = query.unknownColumns }
            },
            Handler(waiting.migrate) { call, query in
                try await report(.migration, query.json, call) { $0.name = query.source.map { String($0.prefix(255)) } }
            },
            Handler(waiting.importBlocks) { call, query in
                try await report(.blocks, query.json, call) { $0.unknownOCNs = query.unknownOCNs }
            },
        ]
    }

    private func id(_ call: APIRequest) throws(Problem) -> Numbering.RequestID {
        try call.id(of: "import") { Numbering.RequestID($0) }
    }

    private func reply(_ job: ImportJob) -> Reply<API.Import> { Reply(Model(job.summary, job.outcome)) }

    private func upload(_ settings: ImportSettings, _ call: APIRequest) async throws -> ImportJob {
        try call.checkTableType()
        let length: Int? = call.request.headers.value(.contentLength).flatMap { Int($0) }
        let request = RegistryRequest(id: try call.command().id, caller: try call.identifiedCaller())
        return try await imports.start(call.request.body, length: length, settings, request)
    }

    private func start(_ call: APIRequest, _ query: Model<API.ImportQuery>) async throws -> Reply<API.Import> {
        let job: ImportJob = try await upload(ImportSettings(query, encoding: call.charset), call)
        return reply(job).setting(.location, "/v1/imports/" + job.summary.id.text.percentEncoded)
    }

    private func show(_ call: APIRequest, _ query: Model<API.ImportWaitQuery>) async throws -> Reply<API.Import> {
        let (summary, job) = try await imports.find(id(call), caller: call.identifiedCaller())
        guard let job else { return Reply(Model(summary, nil)) }
        await job.wait(upTo: .seconds(query.wait))
        return reply(job)
    }

    private func download(_ list: Imports.List, _ call: APIRequest) async throws -> Reply<API.Unparsed> {
        Reply(raw: try await imports.download(list, of: id(call), caller: call.identifiedCaller()))
    }

    private func report(
        _ kind: ImportKind,
        _ given: JSONValue,
        _ call: APIRequest,
        fill: (inout Model<API.ImportQuery>) -> Void
    )
        async throws -> Reply<API.ImportReport>
    {
        var settings = ImportSettings(Model(unchecked: given), encoding: call.charset)
        (settings.query.kind, settings.isAwaited) = (kind, true)
        fill(&settings.query)
        let outcome: ImportOutcome = try await imports.awaitEnd(of: upload(settings, call))
        if let failure = outcome.failure { throw failure.advised }
        return Reply(Model(outcome, kind, isDryRun: settings.isDryRun)).setting(
            .dryRun,
            settings.isDryRun ? "true" : nil
        )
    }
}

extension Problem {
    /// The problem of a file, with its remedy in the API's terms.
    fileprivate var advised: Problem {
        var problem: Problem = self
        switch remedy {
        case (.encoding, let choices)?:
            problem.detail +=
                " Or name its encoding, as in Content-Type: text/csv; charset=\(choices.first ?? "windows-1252")."
        case (.country, _)?: problem.detail += " If the list is not from North America, add the parameter country."
        default: break
        }
        return problem
    }
}
