import Formats
import HTTPTypes
import Hummingbird
import Numbering
import RegistryContract
import RegistryHTTP

/// RDAP's own rules for errors. Source: RFC 7480, section 5; RFC 9082, section 1; RFC 9083, section 6.
enum RDAPErrors {
    /// The queries that RFC 9082 defines and that the registry does not support.
    private static let unsupported = ["ip", "autnum", "nameserver", "entity", "domains", "nameservers", "entities"]

    /// RDAP answers 400 to every malformed query.
    static func status(of code: ProblemCode) -> HTTPResponse.Status {
        code.status == .unprocessableContent ? .badRequest : code.status
    }

    static func response(_ problem: Problem, now: Timestamp? = nil) -> Response {
        var response = response(status(of: problem.code), title: problem.code.title, problem.detail, code: problem.code)
        let usual = problem.response(now: now).headers
        for name in [HTTPField.Name.retryAfter, .wwwAuthenticate] { response.headers[name] = usual[name] }
        return response
    }

    /// Answers every other path below `/rdap`.
    static func addFallback(to router: Router<APIRequestContext>) {
        router.get("/rdap/**") { request, _ in
            let kind = request.uri.path.split(separator: "/").dropFirst().first ?? ""
            let advice = "This server answers only number and domain queries. See /rdap/help."
            return unsupported.contains(String(kind))
                ? response(.notImplemented, title: "Unsupported query", advice, code: .noSuchResource)
                : response(.badRequest, title: "Malformed query", advice, code: .noSuchResource)
        }
    }

    private static func response(_ status: HTTPResponse.Status, title: String, _ detail: String, code: ProblemCode)
        -> Response
    {
        let error = Model<API.DirectoryError> {
            $0.rdapConformance = RDAPController.conformance
            $0.errorCode = status.code
            $0.title = title
            $0.details = [detail]
            $0.type = Problem.typePrefix + code.rawValue
            $0.status = status.code
            $0.code = code.rawValue
            $0.detail = detail
        }
        var response = RDAPController.labeled(Reply(error).response(defaultStatus: status))
        response.headers[.cacheControl] = "no-store"
        return response
    }
}

extension EndpointDetails {
    var isRDAP: Bool { path.hasPrefix("/rdap/") }
}
