/// One operation of the HTTP API. The server's handler, the OpenAPI document and the client all come from this value.
///
/// `Path` is the type of the path parameters: `Void`, `String` or `(String, String)`. `Input` is the shape of the JSON
/// body or of the query string, and `Output` is the shape of a successful response.
public struct Endpoint<Path, Input: APIShape, Output: APIShape>: Sendable {
    package let details: EndpointDetails

    /// Declares an endpoint. `EndpointDetails` explains the parameters.
    @inline(never)
    package init(
        _ method: EndpointDetails.Method,
        _ path: String,
        _ summary: String,
        _ traits: EndpointDetails.Traits = [],
        access: EndpointDetails.Access = .required,
        statuses: [Int] = [200],
        media: [Media] = [],
        headers: [Member<String?>] = [],
        responseHeaders: [String: String] = [:],
        problems: [ProblemCode] = [],
        scope: ScopeRule = .unscoped
    ) {
        details = EndpointDetails(
            method: method,
            path: path,
            summary: summary,
            traits: traits,
            access: access,
            statuses: statuses,
            media: media,
            headers: headers.map(\.slot),
            responseHeaders: responseHeaders,
            problems: problems,
            scope: scope,
            inputShape: Input.self,
            outputShape: Output.self
        )
    }
}

/// A type whose stored properties are the endpoints of one resource, or further groups.
public protocol EndpointGroup: Sendable {}
