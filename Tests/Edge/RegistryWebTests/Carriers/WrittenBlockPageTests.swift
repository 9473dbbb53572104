import HTTPTypes
import Testing

@Suite("Blocks are written NPA-NXX-X")
struct WrittenBlockPageTests {
    private let web: WebFixture

    init() async throws {
        web = try await WebFixture()
        let fields = ["areaCode": "212", "purpose": "Growth"]
        let path = try #require(try await web.post("/block-requests", as: .carrier, fields).location)
        #expect(try await web.post(path + "/grant", as: .systemAdministrator, ["block": "212-220-0"]).status == 303)
    }

    @Test("Pages show that form, and only their addresses have the key")
    func pages() async throws {
        let paths = [
            "/blocks", "/blocks/1212220-0", "/blocks/212-220", "/block-requests", "/ocns/9104", "/reports?by=block",
            "/numbers/+12122200123",
        ]
        for path in paths {
            let page = try await web.ask(.get, path, as: .carrier).text.replacing(/<[^>]*>/, with: " ")
            #expect(page.contains("212-220-0") && !page.contains("1212220-0") && !page.contains("xxx"), "\(path)")
        }
        #expect(try await web.ask(.get, "/blocks?format=csv", as: .carrier).text.contains("1212220-0,"))
    }

    @Test("Filters and mergers accept it")
    func forms() async throws {
        #expect(try await web.ask(.get, "/numbers?block=212-220-0", as: .carrier).text.contains("JANE DOE"))
        let fields = ["from": "9104", "to": "073H", "blocks": "212-220-0"]
        let review = try await web.post("/mergers/review", as: .systemAdministrator, fields)
        #expect(review.status == 200 && review.text.contains(">212-220-0<"))
    }

    @Test("The API accepts it in paths, queries and bodies, and answers with the key")
    func api() async throws {
        let token = try #require(web.sessions[.systemAdministrator])
        let headers: HTTPFields = [.authorization: "Bearer " + token, .contentType: "application/json"]
        #expect(try await web.ask(.get, "/v1/blocks/212-220-0", headers: headers).text.contains(#""1212220-0""#))
        #expect(try await web.ask(.get, "/v1/numbers?block=212-220-0", headers: headers).text.contains("JANE DOE"))
        let grant = try await web.ask(.post, "/v1/blocks", body: #"{"block":"212-221","ocn":"9104"}"#, headers: headers)
        #expect(grant.status == 201 && grant.text.contains(#""1212221""#))
        #expect(try await web.ask(.get, "/v1/blocks/121222-0", headers: headers).text.contains("such as 212-555"))
    }
}
