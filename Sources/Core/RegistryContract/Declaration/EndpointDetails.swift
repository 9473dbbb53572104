/// The part of an `Endpoint` that does not depend on its Swift types.
package struct EndpointDetails: Sendable {
    package enum Method: String, Sendable {
        case get = "GET"
        case post = "POST"
        case put = "PUT"
        case patch = "PATCH"
        case delete = "DELETE"
    }

    /// The authentication that an endpoint requires. The registry makes all further authorization decisions.
    package enum Access: Sendable {
        /// An API key or session token is required.
        case required
        /// Authentication is optional. An API key or session may reveal more fields.
        case optional
        /// Tokens are ignored. Used for health probes and for callers that have no token yet.
        case ignored
    }

    package struct Traits: OptionSet, Sendable {
        package let rawValue: Int

        package init(rawValue: Int) {
            self.rawValue = rawValue
        }

        /// The endpoint honors `If-Match`.
        package static let takesVersion = Traits(rawValue: 1)
        /// The response has the record's version as its `ETag`.
        package static let returnsVersion = Traits(rawValue: 2)
        /// The endpoint changes one record and returns that record.
        package static let versioned: Traits = [.takesVersion, .returnsVersion]
        /// The response contains a newly generated secret or reveals something about a secret.
        package static let returnsSecret = Traits(rawValue: 4)
        /// The request can have a larger body, and can take longer, than an ordinary request.
        package static let bulk = Traits(rawValue: 8)
        /// The request's body is a CSV file, and `Input` is the query string.
        package static let takesCSV = Traits(rawValue: 16)
        /// The node computes a slow hash of a password or one-time code, which can take long on a busy node.
        package static let hashesSecret = Traits(rawValue: 32)
    }

    package var method: Method
    /// The path pattern, such as `/v1/numbers/{number}`.
    package var path: String
    package var summary: String
    package var traits: Traits
    package var access: Access
    /// The HTTP statuses of successful responses. The first status is the default.
    package var statuses: [Int]
    /// The media types other than JSON that a successful response can have.
    package var media: [Media]
    /// The request headers, apart from those that all endpoints of this kind accept.
    package var headers: [Slot]
    /// The descriptions of the response headers by name, apart from those that all endpoints of this kind send.
    package var responseHeaders: [String: String]
    /// The possible errors, apart from those that all endpoints of this kind can return.
    package var problems: [ProblemCode]
    package var scope: ScopeRule
    let inputShape: any APIShape.Type
    let outputShape: any APIShape.Type

    package var input: Layout { inputShape.layout }
    package var output: Layout { outputShape.layout }

    /// The method and path, such as `GET /v1/numbers`.
    package var name: String { "\(method.rawValue) \(path)" }

    /// Whether the endpoint is a write, and therefore accepts an idempotency key.
    package var isWrite: Bool { method != .get }

    /// Whether the endpoint supports `?dryRun=true`. Every change to one record does, unless it returns a secret.
    package var takesDryRun: Bool {
        traits.contains(.dryRun) || (traits.contains(.takesVersion) && !traits.contains(.returnsSecret))
    }

    /// Whether the endpoint has a dry run of its own, which is a member of its body. `?dryRun=true` then sets that member.
    package var hasDryRunInBody: Bool { input.role == .requestBody && input["dryRun"] != nil }
}
