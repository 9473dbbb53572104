import Numbering

/// The scopes that an API key needs for an endpoint.
///
/// The rule only documents. The registry authorizes each request itself, because the console shares its services, and
/// `ScopeTests` checks that the two agree.
package struct ScopeRule: Sendable {
    /// A scope that only some requests need.
    package struct Condition: Sendable {
        package let scope: Numbering.Operation
        /// The words that follow the scope's name in a sentence, such as "to set the LRN".
        package let when: String
    }

    /// Every request needs all of these scopes.
    package var allOf: [Numbering.Operation] = []
    /// Every request needs one of these scopes, if there are any.
    package var anyOf: [Numbering.Operation] = []
    package var conditions: [Condition] = []
    /// Whether a request can give a person a role, which a key may do only if it has that role's rights itself.
    package var grantsRole: Bool = false
    /// Whether the endpoint refuses every API key.
    package var isSessionOnly: Bool = false

    /// Every scope that the rule mentions.
    package var scopes: [Numbering.Operation] { allOf + anyOf + conditions.map(\.scope) }

    package static let unscoped: ScopeRule = ScopeRule()
    static let sessionOnly: ScopeRule = ScopeRule(isSessionOnly: true)

    static func needs(_ scopes: Numbering.Operation...) -> ScopeRule { ScopeRule(allOf: scopes) }

    static func needsAny(_ scopes: Numbering.Operation...) -> ScopeRule { ScopeRule(anyOf: scopes) }

    static func depends(_ scope: Numbering.Operation, _ when: String) -> ScopeRule { unscoped.and(scope, when) }

    func and(_ scope: Numbering.Operation, _ when: String) -> ScopeRule {
        var rule = self
        rule.conditions.append(Condition(scope: scope, when: when))
        return rule
    }

    func andAlways(_ scope: Numbering.Operation) -> ScopeRule {
        var rule = self
        rule.allOf.append(scope)
        return rule
    }

    var grantingRole: ScopeRule {
        var rule = self
        rule.grantsRole = true
        return rule
    }
}
