import Formats
import Numbering
import RegistryContract

/// An endpoint's scopes in the OpenAPI document.
///
/// They are an extension, because `security` can't say that a scope depends on the request.
struct DocumentedScopes {
    let rule: ScopeRule

    /// The value of `x-scopes`.
    var json: JSONValue {
        let conditions: [JSONValue] = rule.conditions.map { condition -> JSONValue in
            ["scope": .string(condition.scope.rawValue), "when": .string(condition.when)]
        }
        var members: [JSONValue.Member] = [.init("allOf", Self.list(rule.allOf))]
        if !rule.anyOf.isEmpty { members.append(.init("anyOf", Self.list(rule.anyOf))) }
        if !conditions.isEmpty { members.append(.init("conditional", .array(conditions))) }
        if rule.grantsRole { members.append(.init("grantsRole", .bool(true))) }
        if rule.isSessionOnly { members.append(.init("sessionOnly", .bool(true))) }
        return .object(members)
    }

    /// The same in words, for the operation's description.
    var text: String {
        if rule.isSessionOnly { return "Only a logged-in user can do this. API keys are refused." }
        var needs: [String] = rule.allOf.map(Self.code)
        if !rule.anyOf.isEmpty { needs.append("any one of " + rule.anyOf.map(Self.code).joined(separator: ", ")) }
        for condition in rule.conditions { needs.append("\(Self.code(condition.scope)) \(condition.when)") }
        guard !needs.isEmpty else { return "An API key needs no particular scope." }
        let noun: String = rule.scopes.count == 1 ? "the scope" : "these scopes:"
        let sentence: String = "An API key needs \(noun) \(needs.joined(separator: "; "))."
        return rule.grantsRole ? "\(sentence) \(Self.granting)" : sentence
    }

    private static let granting: String = """
        To give a person access, the key must also have no expiration, and every default scope that its role shares \
        with theirs.
        """

    private static func code(_ scope: Numbering.Operation) -> String { "`\(scope.rawValue)`" }

    private static func list(_ scopes: [Numbering.Operation]) -> JSONValue {
        .array(scopes.map { JSONValue.string($0.rawValue) })
    }
}
