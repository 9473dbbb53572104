import HTTPTypes
import Hummingbird
import NIOCore
import Numbering
import Registry
import RegistryHTTP
import Replication

/// Answers the requests for one page or form: identifies the visitor, checks the form token, and renders errors as pages.
struct PageResponder: HTTPResponder {
    typealias Context = APIRequestContext

    let handler: PageHandler
    let site: Site

    func respond(to http: Request, context: APIRequestContext) async throws -> Response {
        // This comes first, because the node may have missed that the visitor's session has ended.
        let isPublicPage: Bool = handler.method == .get && handler.access == .anybody
        let isCurrent: Bool = isPublicPage ? site.records.isCurrent : await site.records.awaitCurrency()
        let request = try await PageRequest(http, context: context, site: site)
        guard !site.records.isRebuildingIndex else { return notReady(request) }
        return await request.addingDemoBar(to: try await isCurrent ? admit(request) : admitWhileBehind(request))
    }

    /// Pages say in a banner that they may be old. Without a majority or disk space, a change fails by itself, and its
    /// form can show that with what was typed.
    private func admitWhileBehind(_ request: PageRequest) async throws -> Response {
        let status: ReplicaStatus = site.records.status
        let couldCommit: Bool = handler.method == .post && status.isQuorumReachable && status.storeTrouble != .full
        if !couldCommit, !(handler.listsDeadlines && PageHandler.admits(request.caller, handler.access)) {
            let response: Response = try await admit(request)
            guard response.status == .notFound else { return response }
        }
        return notReady(request)
    }

    private func notReady(_ request: PageRequest) -> Response {
        let problem: Problem = site.configuration.api.notReady(site.records)
        var explanation = Explanation(problem)
        // A rebuild can take long, so the page says how far it is.
        if site.records.isRebuildingIndex { explanation.detail = problem.detail }
        return request.errorPage(explanation)
    }

    private func admit(_ request: PageRequest) async throws -> Response {
        guard handler.isUpload(request.http) else { return try await respond(to: request) }
        let upload: @Sendable () async throws -> Response = { try await respond(to: request) }
        let result: Result<Response, any Error>
        do throws(Problem) {
            result = try await site.configuration.api.uploads.run(for: request.caller, upload)
        } catch {
            return request.errorPage(Explanation(error))
        }
        return try result.get()
    }

    private func respond(to request: PageRequest) async throws -> Response {
        try await PageCountry.$current.withValue(request.country) { try await handle(request) }
    }

    private func handle(_ request: PageRequest) async throws -> Response {
        var request = request
        do {
            guard PageHandler.admits(request.caller, handler.access) else { return try await refused(request) }
            if handler.method == .post {
                request.form = try await form(request.http)
                if let response = await keepingOutdatedForm(request) { return response }
                try request.checkToken()
            }
            if let caller = request.caller { request.portCounts = await site.portQueue.counts(for: caller) }
            request.pendingBlockRequests = await BlockRequestPages.badge(request)
            // Logging in with an identity provider ends with a GET request, which must not rely on outdated records.
            let isReading = handler.method == .get && !handler.path.hasPrefix("/login")
            let response =
                if isReading {
                    try await LocalFallback.allowing { try await handler.handle(request) }
                } else {
                    try await RouteWatch(of: request.form["request"].flatMap { Numbering.RequestID($0) }).observing {
                        try await handler.handle(request)
                    }
                }
            return response.body.contentLength == nil ? try guarding(response, of: request) : response
        } catch {
            return request.errorPage(try request.explanation(of: error))
        }
    }

    /// Returns to a form from an earlier session, such as when the user has logged in again in another tab. The form is
    /// only shown again, and only if the browser vouches that it came from this site.
    private func keepingOutdatedForm(_ request: PageRequest) async -> Response? {
        guard handler.access != .anybody, !FormToken.isRight(request.form[FormToken.field], request.formToken),
            request.http.headers[.known("Sec-Fetch-Site")] == "same-origin", let holder = request.formHolder
        else { return nil }
        return await request.keepForm(for: holder)
    }

    private func guarding(_ stream: Response, of request: PageRequest) throws -> Response {
        // Do not recheck the session while streaming to a public page. Checking a session renews it, so a page that is
        // left open would keep the session from expiring.
        let caller = handler.access == .anybody ? nil : request.caller
        let token = Substring(request.sessionToken ?? "")
        return try site.streams.guarding(stream, for: caller.map { ($0, token) }, eventKind: .livePages)
    }

    /// Redirects anonymous visitors to the login page, which sends them back to the requested page after they log in.
    private func refused(_ request: PageRequest) async throws -> Response {
        guard request.caller == nil else {
            throw Explanation(
                .forbidden,
                "forbidden",
                "You don't have permission to view this page.",
                detail: request.caller?.isReadOnly == true
                    ? "Your login is read-only." : "You are logged in as \(request.caller?.role.label ?? "nobody").",
                advice: "Log in with another account, or contact your administrator."
            )
        }
        guard handler.method == .get else {
            if let holder = request.formHolder {
                var request = request
                request.form = try await form(request.http)
                try request.checkToken(of: request.cookies[Cookies.session])
                if let response = await request.keepForm(for: holder) { return response }
            }
            throw Explanation(
                .unauthorized,
                "unauthorised",
                "Your session has ended.",
                detail: "Sessions expire after a period of inactivity.",
                advice: "Nothing was changed. Log in again, then retry."
            )
        }
        return request.redirect("/login?next=" + request.ownAddress.percentEncoded)
    }

    static func body(of http: Request, limit: Int) async throws -> ByteBuffer {
        do {
            return try await http.body.collect(upTo: limit)
        } catch is NIOTooManyBytesError {
            throw Explanation(
                .contentTooLarge,
                "body-too-large",
                "The form is too large.",
                detail: "The limit is \(limit / 1024) kB.",
                advice: "Nothing was changed."
            )
        }
    }

    private func form(_ http: Request) async throws -> FormValues {
        guard handler.path != ChosenFile.path, handler.path != ImportPages.uploadPath else {
            return FormValues(FormToken.field + "=" + (http.headers[ChosenFile.tokenField] ?? "")) ?? FormValues()
        }
        let type = http.headers[.contentType]?.prefix { $0 != ";" }.lowercased() ?? ""
        guard type == "application/x-www-form-urlencoded" else {
            throw Explanation(.unsupportedMediaType, "unsupported-media-type", "Unsupported form encoding.")
        }
        let body: ByteBuffer = try await Self.body(of: http, limit: handler.formLimit)
        let text = String(validating: body.readableBytesView, as: UTF8.self)
        let isBulk = handler.formLimit > PageHandler.ordinaryFormLimit
        guard let text, let form = FormValues(text, fileFields: isBulk ? ["csv"] : []) else {
            throw Explanation(
                .badRequest,
                "malformed-body",
                "The form could not be read.",
                detail: "A form can have \(FormValues.maximumFields) fields, each with up to "
                    + "\(FormValues.maximumValueLength) bytes of valid UTF-8.",
                advice: "Nothing was changed."
            )
        }
        return form
    }
}
