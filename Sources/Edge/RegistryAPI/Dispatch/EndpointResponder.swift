import Formats
import HTTPTypes
import Hummingbird
import Numbering
import Registry
import RegistryContract
import RegistryHTTP
import Replication

/// Answers the requests for one endpoint: authenticates the caller and converts problems and failures to responses.
final class EndpointResponder: HTTPResponder {
    typealias Context = APIRequestContext

    let handler: Handler
    /// The version of the handler that writes nothing, for dry runs and previews.
    let dryRunHandler: Handler
    let records: Records
    let routes: Routes
    let sessions: Sessions
    let configuration: APIConfiguration
    /// Asking the endpoint for these would copy it.
    private let access: EndpointDetails.Access
    private let isWrite: Bool

    init(handler: Handler, dryRunHandler: Handler, registry: Registry, configuration: APIConfiguration) {
        (self.handler, self.dryRunHandler, self.configuration) = (handler, dryRunHandler, configuration)
        (records, routes, sessions) = (registry.records, registry.routes, registry.sessions)
        (access, isWrite) = (handler.endpoint.access, handler.endpoint.isWrite)
    }

    /// A removed node never has a quorum again. The code stays `no-quorum`, so that clients try another node.
    private static let removal = Problem(
        .noQuorum,
        "This node was removed from the cluster, so nothing was written. Use another node.",
        [.init("isRemoved", .bool(true))]
    )

    func respond(to request: Request, context: APIRequestContext) async throws -> Response {
        guard records.isCurrent else { return try await answerWhileBehind(request, context) }
        guard request.headers.value(.country) != nil else { return try await answer(request, context) }
        return try await answerInCountry(request, context)
    }

    private func answerWhileBehind(_ request: Request, _ context: APIRequestContext) async throws -> Response {
        let rule = OldCopyRule(endpoint: handler.endpoint, records: records, configuration: configuration)
        let isOld: Bool
        do { isOld = try await rule.isOld(request) } catch { return report(error, to: request, madeKey: nil) }
        var response: Response = try await answerInCountry(request, context)
        guard isOld else { return response }
        guard !rule.deniesExistence(response) else { return report(rule.refusal, to: request, madeKey: nil) }
        response.headers[.current] = "false"
        return response
    }

    private func answerInCountry(_ request: Request, _ context: APIRequestContext) async throws -> Response {
        guard let country = request.headers.value(.country) else { return try await answer(request, context) }
        let plan = records.tables.policy.numbering.plans.named(country)
        return try await APIConfiguration.$pinnedCountry.withValue(plan) {
            try await answer(request, context, isCountryKnown: plan != nil)
        }
    }

    private func answer(_ request: Request, _ context: APIRequestContext, isCountryKnown: Bool = true) async throws
        -> Response
    {
        var requestID: Numbering.RequestID?
        var madeKey: Numbering.RequestID?
        do {
            // Until the reference tables are loaded, an existing OCN or API key could be wrongly reported as unknown.
            let tables: ReferenceData = records.tables
            guard
                tables.isLoaded || access == .ignored
                    || tables.isLoadedForCalls && handler.endpoint.traits.contains(.routesCalls)
            else {
                throw configuration.notReady(records)
            }
            let authentication = try await authentication(request)
            guard isCountryKnown || access == .ignored else {
                let detail = "The country that the request names in E164-Country has no numbering plan."
                throw Problem(.malformedHeader, detail, [.init("header", "E164-Country")])
            }
            let sentKey = try idempotencyKey(request)
            if isWrite, sentKey == nil { madeKey = records.identifiers.requestID() }
            requestID = sentKey ?? madeKey
            let isPreview = try handler.isPreviewed(by: request)
            let isDryRun = isPreview ? true : try asksForDryRun(request)
            let setsDryRun = isDryRun && !isPreview && handler.endpoint.hasDryRunInBody
            let call = APIRequest(
                request,
                by: authentication,
                context: context,
                requestID: requestID,
                setsDryRunInBody: setsDryRun,
                responder: self
            )
            let chosen = isDryRun && !setsDryRun ? dryRunHandler : handler
            var response =
                isPreview ? try await chosen.preview(call, routes) : try await chosen.watchingRoutes(call)
            if isDryRun {
                response.headers[.dryRun] = "true"
                response.headers[.eTag] = nil
            }
            if response.headers.contains(.eTag), let cluster = configuration.clusterID {
                response.headers[.cluster] = cluster
            }
            if response.body.contentLength == nil { response = try guarding(response, of: call) }
            if let requestID { response.headers[.idempotencyKey] = requestID.text }
            return response
        } catch let failure as RequestFailure {
            return report(Problem(failure, requestID: requestID), to: request, madeKey: madeKey)
        } catch let problem as Problem {
            return report(problem, to: request, madeKey: madeKey)
        }
    }

    private func report(_ problem: Problem, to request: Request, madeKey: Numbering.RequestID?) -> Response {
        var problem = problem.code == .noQuorum && records.status.isRemoved ? Self.removal : problem
        if problem.code == .versionMismatch, let sent = request.headers.value(.cluster), sent != configuration.cluster {
            problem.detail = "The version is from another cluster, or from before a restore. Read the record again."
        }
        if handler.endpoint.isRDAP { return RDAPErrors.response(problem, now: records.now) }
        var response = problem.response(now: records.now)
        // If the client sent no idempotency key, return the generated key so that the client can retry safely.
        if let madeKey { response.headers[.idempotencyKey] = madeKey.text }
        return response
    }

    private func guarding(_ stream: Response, of call: APIRequest) throws(Problem) -> Response {
        let token = call.request.headers.value(.authorization).flatMap(Self.bearerToken) ?? ""
        return try StreamGuard(sessions: sessions, configuration: configuration)
            .guarding(stream, for: call.caller.map { ($0, token) }, eventKind: .events)
    }

    private func asksForDryRun(_ request: Request) throws(Problem) -> Bool {
        guard isWrite, let text = request.uri.query, !text.isEmpty else { return false }
        let endpoint = handler.endpoint
        if !endpoint.takesDryRun {
            let parameters = request.uri.queryParameters
            let isKnown = endpoint.input.role == .query && endpoint.input["dryRun"] != nil
            guard !isKnown, parameters["dryRun"] ?? parameters["dry_run"] != nil else { return false }
            // Reject `dryRun` on endpoints that do not support it, because they would make a real change.
            if !endpoint.hasDryRunInBody { _ = try Model<API.NoQuery>(query: "dryRun=true") }
        }
        let rest = text.split(separator: "&").filter { $0 != "preview=false" }
        return try Model<API.DryRunQuery>(query: rest.joined(separator: "&")).dryRun
    }

    private func authentication(_ request: Request) async throws(Problem) -> Authentication? {
        guard access != .ignored else { return nil }
        guard let header = request.headers.value(.authorization) else {
            guard access == .optional else {
                throw Problem(.unauthorised, "Send the header Authorization: Bearer <API key or session token>.")
            }
            return nil
        }
        guard let token = Self.bearerToken(header) else {
            throw Problem(.unauthorised, "Send the header Authorization: Bearer <API key or session token>.")
        }
        do throws(AuthenticationError) {
            return try await sessions.authentication(by: token, isWrite: isWrite)
        } catch {
            let thing = SessionToken.isToken(token) ? "session" : "API key"
            switch error {
            case .unknownToken:
                let status = records.status
                let isJoining = status.membership.member(status.node)?.isVoter == false
                let advice = isJoining ? " This node is still joining and may not have it yet, so try again later." : ""
                throw Problem(.unauthorised, "This registry does not recognize the \(thing)." + advice)
            case .revoked: throw Problem(.unauthorised, "The \(thing) was ended or revoked.")
            case .expired: throw Problem(.unauthorised, "The \(thing) has expired.")
            }
        }
    }

    /// Returns the token from a `Bearer` authorization header, or `nil` for any other scheme. The scheme is
    /// case-insensitive.
    static func bearerToken(_ header: String) -> Substring? {
        let scheme = "bearer ".utf8
        var header = header
        let matches = header.withUTF8 { $0.count > scheme.count && zip($0, scheme).allSatisfy { $0 | 0x20 == $1 } }
        return matches ? header[header.utf8.index(header.startIndex, offsetBy: scheme.count)...] : nil
    }

    private func idempotencyKey(_ request: Request) throws(Problem) -> Numbering.RequestID? {
        guard isWrite, let header = request.headers.value(.idempotencyKey) else { return nil }
        guard let id = Numbering.RequestID(header) else {
            throw Problem(
                .malformedHeader,
                "Idempotency-Key must be 1 to 64 printable ASCII characters without spaces.",
                [.init("header", .string("Idempotency-Key"))]
            )
        }
        return id
    }
}
