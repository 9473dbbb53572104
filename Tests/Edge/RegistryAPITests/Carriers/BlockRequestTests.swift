import Formats
import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("Block requests")
struct BlockRequestTests {
    private static let body = #"{"areaCode": "212", "place": "NWYRCYZN01", "purpose": "800 lines of a hospital"}"#

    private func ask(_ api: APIFixture, key: String = "ask") async throws -> String {
        let asked = try await api.ask(.post, "/v1/block-requests", as: api.core.verizonToken, Self.body, key: key)
        #expect(asked.status == 201 && asked["state"]?.string == "open", "\(asked.text)")
        return "/v1/block-requests/" + (asked["id"]?.string ?? "")
    }

    @Test("The registry sees requests and candidate blocks and grants a request once, and the carrier gets the block")
    func grant() async throws {
        let api = try await APIFixture()
        let (carrier, administrator) = (api.core.verizonToken, api.core.administratorToken)
        let path = try await ask(api)
        #expect(try await ask(api) == path, "a repeated request")
        let queue = try await api.ask(.get, "/v1/block-requests?open=true", as: administrator)
        #expect(queue["items"]?.elements?.count == 1)
        let details = try await api.ask(.get, path, as: administrator)
        let free = try #require(details["free"]?.elements?.first?.string)
        #expect(details["use"]?["capacity"] != nil)
        #expect(try await api.ask(.get, path, as: carrier)["free"]?.elements?.isEmpty == true)
        #expect(try await api.ask(.post, path + "/grant", as: carrier, #"{"block": "\#(free)"}"#).status == 403)
        let granted = try await api.ask(.post, path + "/grant", as: administrator, #"{"block": "\#(free)"}"#, key: "g")
        #expect(granted["state"]?.string == "granted" && granted["block"]?.string == free, "\(granted.text)")
        #expect(try await api.ask(.get, "/v1/blocks/\(free)")["ocn"]?.string == "9104")
        let again = try await api.ask(.post, path + "/grant", as: administrator, #"{"block": "\#(free)"}"#, key: "g")
        #expect(again["state"]?.string == "granted", "\(again.text)")
        let late = try await api.ask(.post, path + "/refuse", as: administrator, #"{"reason": "no"}"#)
        #expect(late.code == "field")
        let contacts = api.core.outbox.entries.compactMap(\.event?.name)
        #expect(contacts.isEmpty, "a program asked, and the carrier has no contact")
    }

    @Test("A grant with the wrong version in If-Match does not grant the block")
    func staleGrant() async throws {
        let api = try await APIFixture()
        let administrator = api.core.administratorToken
        let path = try await ask(api)
        let free = try #require(try await api.ask(.get, path, as: administrator)["free"]?.elements?.first?.string)
        let body = #"{"block": "\#(free)"}"#
        let stale = try await api.ask(.post, path + "/grant", as: administrator, body, headers: [.ifMatch: #""9""#])
        #expect(stale.status == 412)
        #expect(try await api.ask(.get, "/v1/blocks/\(free)")["ocn"]?.string == nil)
        let fresh = try await api.ask(.post, path + "/grant", as: administrator, body, headers: [.ifMatch: #""1""#])
        #expect(fresh["state"]?.string == "granted", "\(fresh.text)")
    }

    @Test("A denied request has a reason, a withdrawn one is no longer pending, and other carriers see neither")
    func refusals() async throws {
        let api = try await APIFixture()
        let (carrier, administrator) = (api.core.verizonToken, api.core.administratorToken)
        let first = try await ask(api, key: "1")
        #expect(try await api.ask(.get, first, as: api.core.telnyxToken).status == 403)
        #expect(try await api.ask(.post, first + "/refuse", as: administrator, #"{"reason": ""}"#).code == "field")
        let refused = try await api.ask(.post, first + "/refuse", as: administrator, #"{"reason": "Half are free."}"#)
        #expect(refused["state"]?.string == "refused")
        #expect(try await api.ask(.get, first, as: carrier)["reason"]?.string == "Half are free.")
        let second = try await ask(api, key: "2")
        #expect(try await api.ask(.post, second + "/withdraw", as: api.core.telnyxToken).status == 403)
        #expect(try await api.ask(.post, second + "/withdraw", as: carrier)["state"]?.string == "withdrawn")
        let queue = try await api.ask(.get, "/v1/block-requests?open=true", as: administrator)
        #expect(queue["items"]?.elements?.isEmpty == true)
        let own = try await api.ask(.get, "/v1/block-requests", as: carrier)
        #expect(own["items"]?.elements?.map { $0["state"]?.string } == ["withdrawn", "refused"])
        let closed = #"{"areaCode": "226", "purpose": "x"}"#
        #expect(try await api.ask(.post, "/v1/block-requests", as: carrier, closed).code == "area-code-closed")
    }
}
