import Formats
import HTTPTypes
import RegistryTestSupport
import Testing

extension APIFixture {
    /// Imports a file with its customers, by default as Verizon.
    @discardableResult
    func sync(_ csv: String, _ query: String = "", as token: String? = nil, key: String? = nil) async throws -> Reply {
        var headers: HTTPFields = [.contentType: "text/csv"]
        if let name = HTTPField.Name("Idempotency-Key") { headers[name] = key }
        return try await ask(
            .post,
            "/v1/numbers/import?addCustomers=true" + query,
            as: token ?? core.verizonToken,
            csv,
            headers: headers
        )
    }

    func items(_ path: String) async throws -> [JSONValue] {
        try await must(.get, path + "?limit=1000", as: core.verizonToken)["items"]?.elements ?? []
    }
}

extension Reply {
    var rejectedLines: [Int] { (self["problems"]?.elements ?? []).compactMap { $0["line"]?.integer.map { Int($0) } } }
}
