import Formats
import Hummingbird
import RegistryContract
import RegistryHTTP

extension APIRequest {
    /// Parses and validates the request's JSON body or its query string, whichever `Input` declares.
    func input<Input: APIShape>(isBulk: Bool) async throws(Problem) -> Model<Input> {
        switch Input.shape.layout.role {
        case .requestBody:
            let json = try await json(limit: isBulk ? configuration.bulkBodyLimit : configuration.bodyLimit) ?? [:]
            guard json.members != nil else {
                throw Problem(.malformedJSON, "The body must be a JSON object, not \(json.kind).")
            }
            do {
                let body = try Model<Input>(checking: json)
                guard setsDryRunInBody else { return body }
                let others = (json.members ?? []).filter { Input.shape.layout[$0.name]?.name != "dryRun" }
                return Model(unchecked: .object(others + [.init("dryRun", true)]))
            } catch {
                throw Problem(error)
            }
        case .query: return try Model(query: request.uri.query)
        case .response, .none: return Model()
        }
    }
}

extension Model {
    /// Parses and validates a query string.
    init(query text: String?) throws(Problem) {
        var parts = (text ?? "").split(separator: "&")
        if Declaration.self is any LenientQuery.Type {
            parts.removeAll { part in Declaration.shape.layout[String(part.prefix { $0 != "=" })] == nil }
        }
        let parameters = try parts.map { (part) throws(Problem) in
            let sides = part.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
            guard let name = sides[0].percentDecoded, let value = (sides.count > 1 ? sides[1] : "").queryDecoded else {
                throw .field(String(sides[0]), "must be percent-encoded UTF-8")
            }
            return (name: name, value: value)
        }
        do {
            try self.init(checking: try Declaration.shape.layout.object(fromQuery: parameters))
        } catch {
            throw Problem(error)
        }
    }
}

extension Problem {
    init(_ violation: Violation) {
        guard let names = violation.knownNames else {
            self = .field(violation.field, violation.rule, value: violation.value)
            return
        }
        let parent = violation.path.dropLast().map { $0 + "." }.joined()
        self = .unknownField(violation.field, violation.rule, among: names.map { parent + $0 })
    }
}
