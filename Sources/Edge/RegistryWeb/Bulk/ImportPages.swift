import Formats
import HTTPTypes
import Hummingbird
import NIOCore
import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// `/import` takes a file, and `/imports/{id}` shows its preview, its progress and its results.
struct ImportPages: Sendable {
    let registry: Registry

    /// The script posts a chosen file here as it is, with the form's values in the query.
    static let uploadPath: String = "/import/upload"

    var handlers: [PageHandler] {
        let access: PageHandler.Access = .operation(.importNumbers)
        let handlers: [PageHandler] = [
            PageHandler(.get, "/import", access) { request in
                start(
                    request,
                    csv: try await DemoBillingFile.text(for: request, registry.freeNumbers) ?? "",
                    problem: nil
                )
            },
            PageHandler(.post, "/import", access, formLimit: TableForm.sizeLimit, handle: paste),
            PageHandler(.post, Self.uploadPath, access, handle: upload),
            PageHandler(.post, ChosenFile.path, .person, formLimit: TableForm.sizeLimit, handle: ChosenFile.read),
            PageHandler(.get, "/imports/{id}", access) { try await show($0, problem: nil) },
            PageHandler(.post, "/imports/{id}/preview", access, failingOn: show) { request in
                let (imports, caller) = (imports(request), try request.person())
                let preview: ImportJob = try await imports.job(id(request), caller: caller)
                let settings = try ImportForm.settings(request.form, after: preview.settings, request)
                return await open(try await imports.restart(preview, settings, caller: caller), request)
            },
            PageHandler(.post, "/imports/{id}/confirm", access, failingOn: show) { request in
                await open(try await imports(request).confirm(id(request), caller: request.person()), request)
            },
            PageHandler(.post, "/imports/{id}/cancel", access, failingOn: show) { request in
                let hadEnded: Bool = try await imports(request).job(id(request), caller: request.person()).hasEnded
                let job: ImportJob = try await imports(request).cancel(id(request), caller: request.person())
                return hadEnded
                    ? request.redirect("/import", notice: "The file was deleted.") : await open(job, request)
            },
            PageHandler(.get, "/imports/{id}/rejected", access) { try await download(.rejected, $0) },
            PageHandler(.get, "/imports/{id}/absent", access) { try await download(.absent, $0) },
        ]
        return handlers.map { handler in
            PageHandler(handler.method, handler.path, handler.access, formLimit: handler.formLimit) { request in
                do { return try await handler.handle(request) } catch let problem as Problem {
                    guard problem.code == .noSuchResource else { throw problem }
                    // The usual words would not say why an import or its file is gone.
                    throw Explanation(
                        .notFound,
                        problem.code.rawValue,
                        "This is no longer here.",
                        detail: problem.detail
                    )
                }
            }
        }
    }

    static func path(_ id: Numbering.RequestID) -> String { "/imports/" + id.text.percentEncoded }

    private func imports(_ request: PageRequest) -> Imports {
        Imports(registry: registry, configuration: request.site.configuration.api)
    }

    private func id(_ request: PageRequest) throws -> Numbering.RequestID {
        try request.parameter("id") { Numbering.RequestID($0) }
    }

    private func start(_ request: PageRequest, csv: String, problem: Explanation?) -> Response {
        let isNew: Bool = request.http.method == .get
        let values: FormValues = isNew ? request.query : request.form
        _ = try? request.chooseCountry(values)
        var display: Display = ImportForm.display(values, request)
        if isNew { display["addCustomers"] = true }
        (display["csv"], display["isSample"]) = (csv, isNew && !csv.isEmpty)
        display["fileLimit"] = "\(request.site.configuration.api.imports.limits.fileSize)"
        return request.page("import", title: "Import", display, problem: problem)
    }

    private func preview(_ body: Hummingbird.RequestBody, length: Int?, _ values: FormValues, _ request: PageRequest)
        async throws
        -> ImportJob
    {
        // The form can be sent again with other text, so its own ID would name two imports.
        let command = RegistryRequest(id: request.records.identifiers.requestID(), caller: try request.person())
        return try await imports(request).start(body, length: length, ImportForm.settings(values, request), command)
    }

    private func paste(_ request: PageRequest) async throws -> Response {
        let text: String = request.form.raw("csv") ?? ""
        return try await request.failing(on: { start($0, csv: text, problem: $1) }) {
            await open(
                try await preview(
                    Hummingbird.RequestBody(buffer: ByteBuffer(string: text)),
                    length: nil,
                    request.form,
                    request
                ),
                request
            )
        }
    }

    private func upload(_ request: PageRequest) async throws -> Response {
        let length: Int? = request.http.headers[.contentLength].flatMap { Int($0) }
        let job: ImportJob = try await preview(request.http.body, length: length, request.query, request)
        await job.wait(upTo: .seconds(1))
        return Response(status: .created, headers: [.location: Self.path(job.summary.id)])
    }

    /// Most jobs end at once, and then need no page with a progress bar.
    private func open(_ job: ImportJob, _ request: PageRequest) async -> Response {
        await job.wait(upTo: .seconds(1))
        return request.redirect(Self.path(job.summary.id))
    }

    private func show(_ request: PageRequest, problem: Explanation?) async throws -> Response {
        let (summary, job) = try await imports(request).find(id(request), caller: request.person())
        let page = ImportResults(summary, job, request)
        var display: Display = page.display
        if request.http.uri.path.hasSuffix("/preview") {
            display.merge(ImportForm.display(request.form, request)) { $1 }
        }
        display["problem"] = (problem ?? page.failure).map { AlertDisplay.make($0) }
        return request.page("import-results", title: page.title, display, status: problem?.status ?? .ok)
    }

    private func download(_ list: Imports.List, _ request: PageRequest) async throws -> Response {
        try await imports(request).download(list, of: id(request), caller: request.person())
    }
}
