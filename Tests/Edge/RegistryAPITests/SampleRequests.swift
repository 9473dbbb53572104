import Formats
import HTTPTypes
import Numbering
import Registry
import RegistryContract
import RegistryTestSupport
import Testing

/// For each endpoint, a request about the records of carrier 9104 that is valid enough to reach its authorization.
struct SampleRequests {
    let api: APIFixture
    /// The value of `{id}` or `{certificate}`, by the segment of the path that follows `/v1`.
    private let ids: [String: String]

    init(limits: RegistryLimits = RegistryFixture.limits) async throws {
        let api = try await APIFixture(limits: limits)
        let (own, other) = (api.core.verizonToken, api.core.telnyxToken)
        try await api.must(.post, "/v1/numbers/+12122200001/allocate", as: own)
        try await api.must(.post, "/v1/numbers/+12122200002/allocate", as: own)
        try await api.must(.post, "/v1/numbers/+12122200003/allocate", as: other)
        try await api.must(.post, "/v1/numbers/+12122200001/port", as: other, "{}")
        try await api.must(.post, "/v1/blocks", as: api.core.administratorToken, Self.bodies["POST /v1/blocks"])
        let order: String = try await api.orderPort(of: ["+12122200002"], as: other)
        var ids: [String: String] = ["orders": "job", "port-orders": order.replacing("/v1/port-orders/", with: "")]
        for kind in ["customers", "hooks", "api-keys", "block-requests"] {
            let made = try await api.must(.post, "/v1/\(kind)", as: own, Self.bodies["POST /v1/\(kind)"])
            ids[kind] = made["id"]?.string
        }
        let certificate: String? = Self.bodies["POST /v1/ocns/{ocn}/certificates"]
        let added = try await api.must(.post, "/v1/ocns/9104/certificates", as: own, certificate)
        ids["ocns"] = added["fingerprint"]?.string
        _ = try await api.addUser("ann@acme.example", to: ids["customers"] ?? "", as: own)
        _ = try await api.ask(.post, "/v1/orders", as: own, Self.bodies["POST /v1/orders"], key: "job")
        await api.core.registry.jobs.waitForJobs()
        self.api = api
        self.ids = ids
    }

    /// Sends the request, as a dry run if possible, so that the records stay for the next one.
    func send(_ endpoint: EndpointDetails, as token: String) async throws -> Reply {
        let segments: [String] = endpoint.path.split(separator: "/").map { String($0) }
        var path: String = ""
        for segment in segments {
            let isID: Bool = segment == "{id}" || segment == "{certificate}"
            let value: String? = isID ? ids[segments[1], default: Self.unusedID] : Self.values[segment]
            path += "/\(value ?? segment)"
        }
        path += endpoint.takesDryRun ? "?dryRun=true" : Self.queries[endpoint.path, default: ""]
        let empty: String? = endpoint.input.role == .requestBody ? "{}" : nil
        let body: String? = Self.bodies[endpoint.name] ?? empty
        let due: String = "\(api.core.clock.now.adding(days: 14))"
        var headers = HTTPFields()
        if endpoint.traits.contains(.takesCSV) { headers[.contentType] = "text/csv" }
        let method: HTTPRequest.Method = HTTPRequest.Method(endpoint.method.rawValue) ?? .get
        let reply = try await api.ask(method, path, as: token, body?.replacing("DUE", with: due), headers: headers)
        if endpoint.path == "/v1/imports", let job = reply.headers[.location] {
            try await api.must(.get, job + "?wait=60", as: token)
        }
        return reply
    }

    private static let unusedID: String = "01a2b017-5bc9-72d5-bbc5-cf99e7e142fc"

    private static let joinRequest: String =
        #"company: acme\nstore: 1\npeer: acme.example:7441\napi: https://acme.example\nnodeKey: "#
        + String(repeating: "a", count: 64)

    private static let values: [String: String] = [
        "{number}": "+12122200001", "{field}": "ocn", "{kind}": "mail", "{block}": "1212736-0", "{areaCode}": "212",
        "{country}": "US", "{ocn}": "9104", "{mail}": "ann@acme.example", "{name}": "acme", "{delivery}": "1",
    ]

    private static let queries: [String: String] = [
        "/api/2.2/lrn": "?tn=12122200001", "/v1/available": "?areaCode=212",
        "/v1/imports": "?kind=numbers",
        "/v1/numbers/take-over": "?source=old.csv&ocn=9104",
    ]

    private static let bodies: [String: String] = [
        "PATCH /v1/numbers/{number}": #"{"cnam": "ANN"}"#,
        "POST /v1/numbers/lookup": #"{"numbers": ["+12122200001"]}"#,
        "POST /v1/imports": "number,cnam\n+12122200006,ANN\n",
        "POST /v1/numbers/import": "number,cnam\n+12122200004,ANN\n",
        "POST /v1/numbers/take-over": "TN,Status\n212 220 0005,active\n",
        "POST /v1/numbers/{number}/contact": #"{"mail": "ann@acme.example"}"#,
        "POST /v1/numbers/{number}/contact/verify": #"{"code": "123456"}"#,
        "POST /v1/numbers/{number}/port/hand-over": #"{"ocn": "073H"}"#,
        "POST /v1/numbers/{number}/port/reject": #"{"cause": "number-not-served"}"#,
        "POST /v1/numbers/{number}/port/dispute": #"{"cause": "number-not-served"}"#,

        "POST /v1/port-ins": #"{"numbers": ["+12122200003"], "dryRun": true}"#,
        "POST /v1/port-orders/{id}/dispute": #"{"cause": "general"}"#,
        "POST /v1/port-orders/{id}/reject": #"{"cause": "number-not-served"}"#,
        "POST /v1/port-orders/{id}/move": #"{"dueAt": "DUE"}"#,
        "POST /v1/port-orders/{id}/remark": #"{"text": "Ready?"}"#,
        "POST /v1/port-orders/{id}/correct": #"{"name": "Ann"}"#,
        "POST /v1/numbers/{number}/port/move": #"{"dueAt": "DUE"}"#,
        "POST /v1/numbers/{number}/port/remark": #"{"text": "Ready?"}"#,
        "POST /v1/numbers/{number}/port/correct": #"{"name": "Ann"}"#,
        "POST /v1/routes": #"{"numbers": ["+12122200001"]}"#,
        "POST /v1/orders": #"{"operation": "allocate", "job": true, "range": {"first": "+12122200006", "count": 1}}"#,
        "POST /v1/blocks": #"{"block": "1212736-0", "ocn": "9104"}"#,
        "POST /v1/blocks/import": "NPA,NXX,X,OCN\n212,736,0,9104\n",
        "PATCH /v1/blocks/{block}": #"{"routingNumber": "+12129990000"}"#,
        "POST /v1/blocks/{block}/transfer": #"{"ocn": "073H"}"#,
        "POST /v1/block-requests": #"{"areaCode": "212", "purpose": "Growth"}"#,
        "POST /v1/block-requests/{id}/grant": #"{"block": "1212737-0"}"#,
        "POST /v1/block-requests/{id}/refuse": #"{"reason": "No need"}"#,
        "POST /v1/area-codes": #"{"areaCode": "332"}"#,
        "POST /v1/countries": TestPlans.britain(),
        "POST /v1/ocns": #"{"ocn": "6529", "company": "T-Mobile"}"#,
        "PATCH /v1/ocns/{ocn}": #"{"company": "Verizon"}"#,
        "POST /v1/ocns/{ocn}/certificates": #"{"certificate": "9104 first"}"#,
        "POST /v1/mergers": #"{"from": "9104", "to": "073H"}"#,
        "POST /v1/api-keys": #"{"name": "Billing"}"#,
        "POST /v1/hooks": #"{"url": "https://carrier.example/events"}"#,
        "POST /v1/customers": #"{"name": "Acme"}"#,
        "POST /v1/accounts": #"{"mail": "bob@carrier.example", "name": "Bob", "role": "carrier", "ocn": "9104"}"#,
        "POST /v1/session/password": #"{"currentPassword": "the old password", "password": "quite other words"}"#,
        "POST /v1/messages/test": #"{"mail": "ann@acme.example"}"#,
        "POST /v1/fields": #"{"name": "tier"}"#,
        "PATCH /v1/policy": #"{"settings": {"porting.reversalDays": "8"}}"#,
        "POST /v1/companies": #"{"name": "acme"}"#,
        "PATCH /v1/companies/{name}": #"{"carriers": ["9104"]}"#,
        "POST /v1/admissions": #"{"request": "\#(joinRequest)", "fingerprint": "0"}"#,
        "POST /v1/cluster/membership": #"{"change": "remove", "node": "9"}"#,
        "POST /v1/cluster/forks/resolve": #"{"keep": "a"}"#,
    ]
}
