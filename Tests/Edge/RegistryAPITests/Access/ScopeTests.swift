import Formats
import HTTPTypes
import Numbering
import RegistryContract
import RegistryTestSupport
import Testing

@Suite("The documented scopes")
struct ScopeTests {
    private static let denial: String = "scopes do not include "

    /// Each endpoint gets one request, so only one of its conditions is tried.
    @Test("An endpoint refuses a key without its documented scopes, and asks for no others")
    func enforced() async throws {
        let samples = try await SampleRequests()
        for endpoint in EndpointDetails.declared where endpoint.access != .ignored {
            let rule: ScopeRule = endpoint.scope
            guard !rule.isSessionOnly else {
                let reply = try await samples.send(endpoint, as: samples.api.core.administratorToken)
                #expect(reply.status == 403 || reply.status == 404, "\(endpoint.name): \(reply.text)")
                continue
            }
            let omissions: [[Numbering.Operation]] = rule.allOf.isEmpty ? [rule.scopes] : rule.allOf.map { [$0] }
            var refusals: [(missing: [Numbering.Operation], reply: Reply)] = []
            for missing in omissions where !missing.isEmpty {
                let token: String = try await key(for: rule, without: missing, samples.api)
                let reply = try await samples.send(endpoint, as: token)
                refusals.append((missing, reply))
            }
            let token: String = try await key(for: rule, without: [], samples.api)
            let allowed = try await samples.send(endpoint, as: token)
            let isEnough: Bool = rule.grantsRole || !allowed.text.contains(Self.denial)
            #expect(isEnough, "\(endpoint.name): \(allowed.text)")
            for (missing, reply) in refusals {
                let isNamed: Bool = missing.contains { reply.text.contains(Self.denial + $0.rawValue) }
                // Some endpoints answer as they would to another carrier, and so don't name the scope.
                let isHidden: Bool = allowed.status < 300 && (reply.status == 403 || reply.status == 404)
                #expect(isNamed || isHidden, "\(endpoint.name) without \(missing): \(reply.text)")
            }
        }
    }

    @Test("The OpenAPI document names an operation's scopes, and says when they depend on the request")
    func document() async throws {
        let paths: JSONValue? = try await APIFixture().ask(.get, "/v1/openapi.json")["paths"]
        let update: JSONValue? = paths?["/v1/numbers/{number}"]?["patch"]
        let expected: JSONValue = ["allOf": ["updateNumber"]]
        #expect(update?["x-scopes"] == expected)
        #expect(update?["description"]?.string == "An API key needs the scope `updateNumber`.")
        let conditions: JSONValue? = paths?["/v1/blocks/{block}"]?["patch"]?["x-scopes"]?["conditional"]
        let first: JSONValue = ["scope": "setRouting", "when": "to set the LRN"]
        #expect(conditions?.elements?.first == first)
    }

    /// Makes a key with the rule's other scopes, for carrier 9104 unless one of them is only for administrators.
    private func key(for rule: ScopeRule, without missing: [Numbering.Operation], _ api: APIFixture) async throws
        -> String
    {
        // A key must have at least one scope.
        let unrelated: Numbering.Operation = rule.scopes.contains(.clearPIN) ? .findNumbers : .clearPIN
        let scopes: [Numbering.Operation] = rule.scopes.filter { !missing.contains($0) } + [unrelated]
        let names: String = scopes.map { "\"\($0.rawValue)\"" }.joined(separator: ", ")
        let isForCarrier: Bool = rule.scopes.allSatisfy { $0.isScope(of: .ocnManager) }
        let role: String = isForCarrier ? #""role": "ocnManager", "ocn": "9104""# : #""role": "systemAdministrator""#
        return try await api.makeKey(#"\#(role), "scopes": [\#(names)],"#, as: api.core.administratorToken).token
    }
}
