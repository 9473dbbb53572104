import Formats
import HTTPTypes
import Numbering
import RegistryTestSupport
import Testing

@Suite("Customers over HTTP", .inEachCountry)
struct CustomerTests {
    private func number(_ api: APIFixture, _ digits: String, _ customer: String) async throws {
        let path = "/v1/numbers/+\(digits)/allocate"
        let taken = try await api.ask(.post, path, as: api.core.verizonToken, #"{"customer": "\#(customer)"}"#)
        #expect(taken.status == 201, "\(taken.text)")
    }

    @Test("A job for an unknown customer is refused, instead of being accepted and never finishing")
    func jobForUnknownCustomer() async throws {
        let api = try await APIFixture()
        let job = #"{"operation": "update", "where": {"areaCode": "212"}, "fields": {"customer": "nobody"}}"#
        let reply = try await api.ask(.post, "/v1/orders", as: api.core.verizonToken, job)
        #expect(reply.status == 422 && reply["field"]?.string == "customer", "\(reply.text)")
    }

    @Test("A customer can be created, found, linked to numbers, and removed")
    func table() async throws {
        let api = try await APIFixture()
        let token = api.core.verizonToken
        let body =
            #"{"name": "Acme Inc.", "reference": "A 10/77", "contact": {"name": "Jane", "telephone": "212-220-0001"}}"#
        let made = try await api.ask(.post, "/v1/customers", as: token, body, key: "make")
        #expect(made.status == 201 && made["ocn"]?.string == "9104")
        let id = try #require(made["id"]?.string)
        #expect(try await api.ask(.post, "/v1/customers", as: token, body, key: "make")["id"]?.string == id)
        let path = "/v1/customers/A%2010%2F77"
        #expect(try await api.ask(.get, path, as: token)["contact"]?["telephone"]?.string == "\(home)2122200001")
        #expect(try await api.ask(.patch, path, as: token, #"{"name": "Acme"}"#)["name"]?.string == "Acme")
        try await number(api, "\(home.code)2122201000", "A 10/77")
        let list = try await api.ask(.get, "/v1/numbers?customer=\(id)", as: token)
        #expect(list["items"]?.elements?.map { $0["customer"]?.string } == [id])
        let export = try await api.ask(.get, "/v1/numbers/export?customer=\(id)", as: token).text
        #expect(export.contains("customer") && export.contains(id))
        #expect(try await api.ask(.delete, path, as: token).code == "has-numbers")
        let cleared = try await api.ask(.patch, "/v1/numbers/\(home)2122201000", as: token, #"{"customer": null}"#)
        #expect(cleared["customer"] == .null)
        #expect(try await api.ask(.delete, path, as: token).status == 200)
        #expect(try await api.ask(.get, "/v1/customers/\(id)", as: token).status == 404)
        #expect(
            try await api.ask(.get, "/v1/customers/\(id)/history?verify=true", as: token)["verified"] == .bool(true)
        )
    }

    @Test("Other carriers, administrators and the public learn nothing of a carrier's customers")
    func strangers() async throws {
        let api = try await APIFixture()
        let made = try await api.ask(
            .post,
            "/v1/customers",
            as: api.core.verizonToken,
            #"{"name": "Acme", "reference": "A"}"#
        )
        let id = try #require(made["id"]?.string)
        try await number(api, "\(home.code)2122201000", "A")
        for token in [api.core.telnyxToken, api.core.administratorToken] {
            for path in ["/v1/customers/\(id)", "/v1/customers/\(id)/history"] {
                #expect(try await api.ask(.get, path, as: token).status == 403, "\(path)")
            }
            #expect(try await api.ask(.get, "/v1/customers/A", as: token).status == 404)
            #expect(try await api.ask(.get, "/v1/numbers/\(home)2122201000", as: token)["customer"] == nil)
        }
        #expect(try await api.ask(.get, "/v1/customers", as: api.core.telnyxToken)["items"]?.elements?.isEmpty == true)
        #expect(try await api.ask(.get, "/v1/customers", as: api.core.administratorToken).status == 403)
        #expect(try await api.ask(.get, "/v1/customers").status == 401)
    }

    @Test("Setting one PIN for all numbers lists those that did not get it, and shows the PIN once")
    func pin() async throws {
        let api = try await APIFixture()
        let token = api.core.verizonToken
        _ = try await api.ask(.post, "/v1/customers", as: token, #"{"name": "Acme", "reference": "A"}"#)
        for digits in ["\(home.code)2122201000", "\(home.code)2122201001"] { try await number(api, digits, "A") }
        _ = try await api.ask(.post, "/v1/numbers/\(home)2122201001/lock", as: token)
        let issued = try await api.ask(.post, "/v1/customers/A/pin", as: token, key: "pin")
        #expect(issued.status == 201 && issued["pin"]?.string?.isEmpty == false)
        #expect(issued["without"]?.elements?.map { $0["code"]?.string } == ["port-lock"])
        #expect(try await api.ask(.post, "/v1/customers/A/pin", as: token, key: "pin")["pin"] == .null)
    }
}
