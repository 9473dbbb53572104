import HTTPTypes
import RegistryTestSupport
import Testing

@Suite("Custom fields and columns in the console", .inEachCountry)
struct CustomFieldPageTests {
    private let web: WebFixture
    private let path = "/numbers/\(home)2122200123"

    init() async throws {
        web = try await WebFixture()
        try #require(
            try await web.post(
                "/fields",
                as: .carrier,
                ["name": "Cost center", "kind": "choice", "choices": "<b>Sales, Support"]
            ).status == 303
        )
        try #require(
            try await web.post(path + "/update", as: .carrier, ["custom.cost_center": "<b>Sales"]).status == 303
        )
    }

    @Test("Only the carrier sees a private value, as text")
    func shown() async throws {
        for visitor in WebFixture.Visitor.allCases {
            for page in [path, path + "/history", "/numbers?customField=cost_center", "/fields"] {
                let text = try await web.ask(.get, page, as: visitor).text
                #expect(
                    text.contains("&lt;b&gt;Sales") == [.carrier, .ocnManager].contains(visitor)
                        && !text.contains("<b>Sales"),
                    "\(visitor) at \(page)"
                )
            }
        }
    }

    @Test("A bulk change and an import show the value that they replace")
    func previews() async throws {
        let change = [
            "number": "\(home)2122200123", "operation": "update", "field": "custom.cost_center", "value": "support",
        ]
        let file = ["csv": "Number,Cost Center\n\(home)2122200123,support\n"]
        for page in [
            try await web.post("/numbers/actions", as: .carrier, change),
            try await web.post("/import", as: .carrier, file),
        ] {
            #expect(["Cost center", "&lt;b&gt;Sales", "Support"].allSatisfy(page.text.contains))
        }
    }

    @Test("The form keeps a choice that is no longer offered")
    func formerChoice() async throws {
        #expect(
            try await web.post("/fields", as: .carrier, ["edit": "cost_center", "choices": "Support"]).status == 303
        )
        #expect(try await web.ask(.get, path, as: .carrier).text.contains(#"value="&lt;b&gt;Sales" selected"#))
    }

    @Test("A download has the columns on the screen, and the browser keeps them")
    func download() async throws {
        let view = "/numbers?column=customer&column=custom.cost_center"
        let lines = try await web.ask(.get, view + "&format=csv", as: .carrier).text.split(whereSeparator: \.isNewline)
        #expect(
            lines.first == "number,customer_name,cost_center,customer,version,updated_at"
                && lines.contains { $0.contains("2122200123,Acme Inc.,<b>Sales") }
        )
        let cookie = try #require(try await web.ask(.get, view + "&keep=1", as: .carrier).cookies.first).prefix {
            $0 != ";"
        }
        let headers: HTTPFields = [.cookie: "\(cookie); e164_session=\(web.sessions[.carrier] ?? "")"]
        #expect(try await web.ask(.get, "/numbers", headers: headers).text.contains("&lt;b&gt;Sales"))
    }
}
