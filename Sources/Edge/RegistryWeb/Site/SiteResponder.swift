import HTTPTypes
import Hummingbird
import Logging
import Registry
import RegistryHTTP

/// Routes every request on a node's client address to either the API or the console.
public struct SiteResponder: HTTPResponder {
    public typealias Context = APIRequestContext

    @usableFromInline let api: any HTTPResponder<APIRequestContext>
    let pages: RouterResponder<APIRequestContext>
    package let site: Site

    /// Every API request passes through this method. The method is inlinable because the manifest does not optimize
    /// this module.
    @inlinable
    public func respond(to http: Request, context: APIRequestContext) async throws -> Response {
        guard Self.isAPI(http.uri.path) else { return try await page(for: http, context: context) }
        return try await api.respond(to: http, context: context)
    }

    @usableFromInline
    func page(for http: Request, context: APIRequestContext) async throws -> Response {
        var response = try await pages.respond(to: http, context: context)
        addHeaders(to: &response, http, context)
        return response
    }

    /// Whether the API answers a path.
    @inlinable
    static func isAPI(_ path: String) -> Bool {
        path.hasPrefix("/v1/") || path.hasPrefix("/rdap/")
            || ["/v1", "/healthz", "/readyz", "/metrics", "/api/2.2/lrn"].contains(path)
    }

    private func addHeaders(to response: inout Response, _ http: Request, _ context: APIRequestContext) {
        response.headers[.contentSecurityPolicy] = site.contentSecurityPolicy
        response.headers[.xContentTypeOptions] = "nosniff"
        response.headers[.known("Referrer-Policy")] = "same-origin"
        response.headers[.known("Cross-Origin-Opener-Policy")] = "same-origin"
        response.headers[.known("X-Frame-Options")] = "DENY"
        response.headers[.known("Permissions-Policy")] = "camera=(), microphone=(), geolocation=(self)"
        response.headers[.requestID] = context.id
        if site.isSecure(http, context) {
            response.headers[.strictTransportSecurity] = "max-age=31536000"
        }
        if response.headers[.cacheControl] == nil { response.headers[.cacheControl] = "no-store" }
    }
}

/// Renders unmatched paths and unexpected errors as pages.
struct ErrorPages: RouterMiddleware {
    let site: Site

    func handle(
        _ http: Request,
        context: APIRequestContext,
        next: @concurrent (Request, APIRequestContext) async throws -> Response
    ) async throws -> Response {
        do {
            return try await next(http, context)
        } catch {
            return try await page(for: error, http: http, context: context)
        }
    }

    private func page(
        for error: any Error,
        http: Request,
        context: APIRequestContext
    ) async throws -> Response {
        let request = try await PageRequest(http, context: context, site: site)
        if let error = error as? any HTTPResponseError, error.status == .notFound {
            return await request.addingDemoBar(to: request.errorPage(.notFound))
        }
        context.logger.error("Page failed unexpectedly", metadata: context.metadata(["error": "\(error)"]))
        return request.errorPage(
            Explanation(
                .internalServerError,
                "internal",
                "Something went wrong on this node.",
                detail: "The error was logged with the request ID below.",
                advice: "Try again, or use another node. If you changed something, check whether it took effect."
            )
        )
    }
}
