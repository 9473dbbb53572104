import Formats
import HTTPTypes
import Numbering
import Registry
import RegistryAPI
import RegistryContract
import RegistryHTTP
import RegistryTestSupport
import Testing

@Suite("The OpenAPI document")
struct OpenAPITests {
    private func document() async throws -> JSONValue {
        let api = try await APIFixture()
        let reply = try await api.ask(.get, "/v1/openapi.json")
        #expect(reply.status == 200)
        return try #require(reply.json)
    }

    @Test("Every route is described, and nothing else is")
    func routes() async throws {
        let fixture = try await RegistryFixture()
        let configuration = APIConfiguration()
        let names = RegistryAPI.names(registry: fixture.registry, configuration: configuration)
        #expect(names.count == Set(names).count)
        let paths = try #require(try await document()["paths"]?.members)
        #expect(
            Set(paths.map(\.name)) == Set(names.compactMap { $0.split(separator: " ").last.map(String.init) })
        )
    }

    @Test("Every declared endpoint has a route")
    func declaredEndpoints() async throws {
        let fixture = try await RegistryFixture()
        let configuration = APIConfiguration()
        let routed = RegistryAPI.names(registry: fixture.registry, configuration: configuration)
        let declared = Set(EndpointDetails.declared.map(\.name))
        #expect(declared.contains(API.v1.numbers.list.details.name))
        #expect(declared.subtracting(routed).sorted() == [])
    }

    @Test("Every reference leads to a schema, and every schema is used")
    func references() async throws {
        let document = try await document()
        let names = Set(document["components"]?["schemas"]?.members?.map(\.name) ?? [])
        var used: Set<String> = []
        func visit(_ value: JSONValue) {
            if let reference = value["$ref"]?.string { used.insert(String(reference.split(separator: "/").last ?? "")) }
            for member in value.members ?? [] { visit(member.value) }
            for element in value.elements ?? [] { visit(element) }
        }
        visit(document)
        #expect(used.subtracting(names).sorted() == [])
        #expect(names.subtracting(used).sorted() == [])
    }

    @Test("Enumerations and kinds of records are open in responses, and closed in requests")
    func enumerations() async throws {
        func has(_ keyword: String, _ value: JSONValue) -> Bool {
            let parts = (value.members ?? []).map(\.value) + (value.elements ?? [])
            return value[keyword] != nil || parts.contains { has(keyword, $0) }
        }
        let document = try await document()
        let schemas = try #require(document["components"]?["schemas"])
        for schema in schemas.members ?? [] {
            let isRequest = schema.value["additionalProperties"] == false
            #expect(!has(isRequest ? "x-extensible-enum" : "enum", schema.value), "\(schema.name)")
        }
        #expect(!has("x-extensible-enum", try #require(document["paths"])))
        let change = try #require(schemas["Change"]?["properties"])
        #expect(change["operation"]?["x-extensible-enum"]?.elements?.contains("eraseData") == true)
        #expect(change["record"]?["anyOf"]?.elements?.last?["type"] == "object")
    }

    @Test("Every operation has a unique ID and a response")
    func operations() async throws {
        var ids: Set<String> = []
        for path in try #require(try await document()["paths"]?.members) {
            for operation in path.value.members ?? [] where operation.name != "parameters" {
                let id = try #require(operation.value["operationId"]?.string)
                #expect(ids.insert(id).inserted, "\(id) is there twice")
                let statuses = operation.value["responses"]?.members?.map(\.name) ?? []
                #expect(statuses.contains { $0.hasPrefix("2") }, "\(path.name) \(operation.name)")
            }
        }
    }

    @Test("A body is required only if the server rejects a request without one")
    func requiredBodies() async throws {
        let paths = try await document()["paths"]
        #expect(paths?["/v1/accounts/{mail}/reset"]?["post"]?["requestBody"]?["required"]?.bool == false)
        #expect(paths?["/v1/session"]?["post"]?["requestBody"]?["required"]?.bool == true)
    }

    @Test("Every field of a number that can be shown is described")
    func fields() async throws {
        let properties = try await document()["components"]?["schemas"]?["Number"]?["properties"]?.members ?? []
        let shown = NumberField.allCases.filter { $0.access != .secret }.map(\.name)
        #expect(Set(shown).subtracting(properties.map(\.name)).sorted() == [])
    }
}

extension JSONValue {
    /// The members of an object.
    fileprivate var members: [Member]? {
        if case .object(let members) = self { members } else { nil }
    }
}
