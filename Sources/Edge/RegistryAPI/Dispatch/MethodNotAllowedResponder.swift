import HTTPTypes
import Hummingbird
import RegistryContract
import RegistryHTTP

/// Returns 405 for methods that a path does not support.
struct MethodNotAllowedResponder: HTTPResponder {
    typealias Context = APIRequestContext

    /// The methods that the path supports.
    let allowed: [HTTPRequest.Method]

    /// The methods that get a 405. Any other method is treated as an unknown path.
    static let methods: [HTTPRequest.Method] = {
        let query = HTTPRequest.Method("QUERY").map { [$0] } ?? []
        return [.get, .head, .post, .put, .patch, .delete, .options, .trace] + query
    }()

    func respond(to request: Request, context: APIRequestContext) async throws -> Response {
        var problem = Problem(.methodNotAllowed)
        problem.headers[.allow] = allowed.map(\.rawValue).joined(separator: ", ")
        return problem.response()
    }
}
