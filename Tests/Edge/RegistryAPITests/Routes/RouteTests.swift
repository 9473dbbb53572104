import Formats
import HTTPTypes
import Numbering
import RegistryTestSupport
import Testing

@Suite("Call routing over HTTP")
struct RouteTests {
    private let path = "/v1/numbers/+12122200123"

    private func held() async throws -> APIFixture {
        let api = try await APIFixture()
        let routing = #"{"routingNumber": "(212) 555-0000", "routingNumbers": {"907": "+19075550000"}}"#
        let changed = try await api.ask(.patch, "/v1/ocns/9104", as: api.core.verizonToken, routing)
        #expect(changed["routingNumber"] == "+12125550000", "\(changed.text)")
        #expect(changed["routingNumbers"] == ["1-907": "+19075550000"])
        #expect(try await api.ask(.post, path + "/allocate", as: api.core.verizonToken, "{}").status == 201)
        return api
    }

    @Test("A switch can look up the carrier and LRN of one number or many")
    func routes() async throws {
        let api = try await held()
        let one = try await api.ask(.get, path + "/route")
        let known =
            #"{"number":"+12122200123","ocn":"9104","isPorted":false,"routingNumber":"+12125550000","#
            + #""routedBy":"number","blockHolder":null,"lrnSource":"carrier","lrn":"+12125550000"}"#
        #expect(one.status == 200 && one.text == known)
        let body = #"{"numbers": ["212 220 0123", "+12122200124"]}"#
        let many = try await api.ask(.post, "/v1/routes", as: api.core.telnyxToken, body)
        #expect(many["items"]?.elements?.map { $0["ocn"] } == ["9104", .null])
        #expect(try await api.ask(.post, "/v1/routes", body).status == 401)
        let tooMany = "[" + Array(repeating: #""+12122200123""#, count: 1_001).joined(separator: ",") + "]"
        let refused = try await api.ask(.post, "/v1/routes", as: api.core.telnyxToken, #"{"numbers": \#(tooMany)}"#)
        #expect(refused.code == "field")
        #expect(try await api.ask(.get, "/v1/numbers/--/route").code == "number")
        #expect(try await api.starting().ask(.get, path + "/route").code == "not-ready")
    }

    @Test("The response has the fields that Yeti's resolver reads")
    func yeti() async throws {
        let api = try await held()
        let query = "/api/2.2/lrn?extended=true&output=json&key=K&tn="
        let answer = try await api.ask(.get, query + "2122200123")
        #expect(answer["LRN"] == "12125550000" && answer["OCN"] == "9104" && answer["SPID"] == "9104", "\(answer.text)")
        #expect(try await api.ask(.get, query + "2122200124").code == "not-assigned")
        #expect(try await api.ask(.get, "/api/2.2/lrn?key=K").code == "field")
    }

    @Test("A number without a record is routed by its thousands-block, then its CO code")
    func blocks() async throws {
        let api = try await held()
        let root = api.core.administratorToken
        for grant in [#"{"block": "1212737", "ocn": "9104"}"#, #"{"block": "1212737-4", "ocn": "073H"}"#] {
            #expect(try await api.ask(.post, "/v1/blocks", as: root, grant).status == 201)
        }
        #expect(
            try await api.ask(.patch, "/v1/blocks/1212737-4", as: root, #"{"routingNumber": "+12127380000"}"#).status
                == 200
        )
        let released = #""ocn":null,"isPorted":false,"routingNumber":null"#
        for (number, added) in [
            ("+12127371002", #""routedBy":"coCode","blockHolder":"9104","lrn":null"#),
            (
                "+12127374002",
                #""routedBy":"thousandsBlock","blockHolder":"073H","lrnSource":"block","lrn":"+12127380000""#
            ),
            ("+12127384002", #""routedBy":null,"blockHolder":null,"lrn":null"#),
        ] {
            let route = try await api.ask(.get, "/v1/numbers/\(number)/route")
            #expect(route.text == #"{"number":"\#(number)",\#(released),\#(added)}"#)
        }
        let pooled = try await api.ask(.get, "/api/2.2/lrn?tn=2127374002")
        #expect(pooled["LRN"] == "12127380000" && pooled["OCN"] == "073H")
        let native = try await api.ask(.get, "/api/2.2/lrn?tn=2127371002")
        #expect(native["LRN"] == "12127371002" && native["OCN"] == "9104")
    }

    @Test("Only a carrier can set the routing for itself and its blocks")
    func rights() async throws {
        let api = try await held()
        let grant = #"{"block": "1212220-0", "ocn": "9104"}"#
        #expect(try await api.ask(.post, "/v1/blocks", as: api.core.administratorToken, grant).status == 201)
        let body = #"{"routingNumber": "+12122200999"}"#
        for (path, token, status) in [
            ("/v1/blocks/1212220-0", api.core.telnyxToken, 403), ("/v1/blocks/1212220-0", api.core.verizonToken, 200),
            ("/v1/blocks/1212220-1", api.core.administratorToken, 404), ("/v1/ocns/9104", api.core.telnyxToken, 403),
        ] {
            #expect(try await api.ask(.patch, path, as: token, body).status == status, "\(path)")
        }
        #expect(try await api.ask(.get, path + "/route")["routingNumber"] == "+12122200999")
        let own = try await api.ask(.patch, path, as: api.core.verizonToken, #"{"routingNumber": "+12122200888"}"#)
        #expect(own["routingNumber"] == "+12122200888")
        #expect(try await api.ask(.get, path + "/route")["routingNumber"] == "+12122200888")
        let history = try await api.ask(.get, path + "/history", as: api.core.verizonToken)
        #expect(history.text.contains(#"{"field":"routingNumber","old":null,"new":"+12122200888"}"#))
        for wrong in [
            #"{"routingNumber": "12"}"#, #"{"routingNumber": 1}"#, #"{"routingNumbers": {"x": null}}"#,
            #"{"routingNumbers": {"212": "x"}}"#,
        ] {
            #expect(
                try await api.ask(.patch, "/v1/ocns/9104", as: api.core.verizonToken, wrong).status == 422,
                "\(wrong)"
            )
        }
        let both = #"{"ocn": "9104", "routingNumber": "+12122200999"}"#
        #expect(
            try await api.ask(.patch, "/v1/blocks/1212220-0", as: api.core.administratorToken, both)["field"]
                == "routingNumber"
        )
    }
}
