import Formats
import HTTPTypes
import Hummingbird
import Logging
import NIOCore
import RegistryContract
import RegistryHTTP

/// The outermost middleware. It counts every request, adds its ID to the response and turns any error into a problem.
public struct ExchangeMiddleware: RouterMiddleware {
    let metrics: RequestMetrics
    let refusedNames: RefusedNameLog

    public func handle(
        _ request: Request,
        context: APIRequestContext,
        next: @concurrent (Request, APIRequestContext) async throws -> Response
    ) async -> Response {
        await exchange(request, context) { try await next(request, context) }
    }

    func exchange(_ request: Request, _ context: APIRequestContext, _ next: () async throws -> Response) async
        -> Response
    {
        let start = ContinuousClock.now
        var response: Response
        do {
            response = try await next()
        } catch {
            response = Self.problem(error, request: request, context: context).response()
        }
        let endpoint = context.endpointPath ?? ""
        if response.status.code >= 400, CallerNameLookUp.matches(request) {
            CallerNameLookUp.silence(&response, endpoint: endpoint)
            refusedNames.note(response.status, of: request, context)
        }
        response.headers[.requestID] = context.id
        metrics.count(request.method, endpoint: endpoint, status: response.status.code, duration: .now - start)
        context.logger.debug(
            "Request answered",
            metadata: context.metadata([
                "http.method": "\(request.method.rawValue)",
                "http.route": "\(endpoint)",
                "http.status": "\(response.status.code)",
            ])
        )
        return response
    }

    private static func problem(_ error: any Error, request: Request, context: APIRequestContext) -> Problem {
        if let problem = error as? Problem { return problem }
        if let error = error as? any HTTPResponseError {
            switch error.status {
            case .notFound: return Problem(.noSuchResource, "The API has no resource at this path.")
            case .contentTooLarge: return Problem(.bodyTooLarge)
            case .methodNotAllowed: return Problem(.methodNotAllowed)
            default: break
            }
        }
        context.logger.error(
            "Request failed unexpectedly",
            metadata: context.metadata([
                "http.method": "\(request.method.rawValue)",
                "http.route": "\(context.endpointPath ?? "")",
                "error": "\(error)",
            ])
        )
        return Problem(
            .internal,
            "The error was logged. Give the node's operator the Request-Id header of this response."
        )
    }
}
