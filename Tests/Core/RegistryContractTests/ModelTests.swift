import Formats
import Numbering
import RegistryContract
import Testing

@Suite("Shapes and models")
struct ModelTests {
    struct Address: RequestBody {
        static let shape = Shape(Self())
        let zip = Member("location_zip", .text(5...5))
    }

    struct Draft: RequestBody {
        static let shape = Shape(Self())
        let gainingOCN = Member("gainingOCN", .ocn)
        let days = Member("days", .integer(1...9), default: 3)
        let note = Member("note", clearable: .text)
        let addresses = Member("addresses", optional: .list(.object(Address.self), limit: 2))
    }

    struct Filter: RequestQuery {
        static let shape = Shape(Self())
        let isOpen = Member("isOpen", .boolean, default: false)
        let limit = Member.limit()
    }

    private func draft(_ text: String) throws -> Model<Draft> { try Model(checking: try JSONValue(parsing: text)) }

    @Test("Requests can spell names in camelCase or snake_case")
    func spellings() throws {
        let model = try draft(#"{"gaining_ocn": "9104", "addresses": [{"locationZip": "10001"}]}"#)
        #expect(model.gainingOCN == OCN("9104"))
        #expect(model.addresses?.map(\.zip) == ["10001"])
        #expect(model.days == 3)
    }

    @Test(
        "A violation names the member and the rule",
        arguments: [
            (#"{}"#, "gainingOCN is required"),
            (#"{"gainingOCN": null}"#, "gainingOCN is required"),
            (#"{"gainingOCN": 9104}"#, "gainingOCN must be a string, not a number"),
            (#"{"gainingOCN": "9104", "days": 10}"#, "days must be a whole number from 1 to 9"),
            (#"{"gainingOCN": "9104", "day": 1}"#, "day is not a known field"),
            (#"{"gainingOCN": "9104", "addresses": [{}]}"#, "addresses[0].location_zip is required"),
            (#"{"gainingOCN": "9104", "addresses": [1, 2, 3]}"#, "addresses must be a list of at most 2 items"),
            (
                #"{"gainingOCN": "9104", "gaining_ocn": "073H"}"#,
                "gainingOCN must be given only once, not also as gaining_ocn"
            ),
        ]
    )
    func violations(body: String, message: String) {
        #expect(#expect(throws: Violation.self) { try draft(body) }?.description == message)
    }

    @Test("Omitting a clearable member differs from clearing it")
    func clearing() throws {
        #expect(try draft(#"{"gainingOCN": "9104"}"#).note == nil)
        for cleared in ["null", #""""#] {
            #expect(try draft(#"{"gainingOCN": "9104", "note": \#(cleared)}"#).note.map(\.value) == .some(nil))
        }
        #expect(Model<Draft> { $0.note = .clear }.json == ["note": .null])
        #expect(Model<Draft> { $0[text: \.note] = nil }.json == [:])
    }

    @Test("Query parameters are typed, and are rejected if empty, repeated or unknown")
    func queries() throws {
        func filter(_ pairs: (name: String, value: String)...) throws -> Model<Filter> {
            try Model(checking: try Filter.shape.layout.object(fromQuery: pairs))
        }
        let model = try filter(("is_open", "true"), ("limit", "7"))
        #expect(model.isOpen && model.limit == 7)
        #expect(throws: Violation.self) { try filter(("limit", "+7")) }
        #expect(throws: Violation.self) { try filter(("limit", "")) }
        #expect(throws: Violation.self) { try filter(("isOpen", "true"), ("is_open", "true")) }
        #expect(throws: Violation.self) { try filter(("color", "red")) }
    }

    @Test("A response from a newer node keeps its unknown members and cases")
    func newerNode() throws {
        let json: JSONValue = ["data": "somethingNew", "throughVersion": 3, "extra": true]
        let model = try Model<API.HistoryErasure>(checking: json)
        #expect(model.data == nil && model.throughVersion == 3 && model.json == json)
    }

    @Test("An optional choice is omitted if it has no value, and an unknown case is no error")
    func optionalChoice() throws {
        #expect(try Model<API.LookUpRow>(checking: ["number": "1", "disconnected": "later"]).disconnected == nil)
        #expect(Model<API.LookUpRow> { $0.disconnected = nil }.json == [:])
        #expect(Model<API.LookUpRow> { $0.disconnected = .yes }.json == ["disconnected": "yes"])
    }

    @Test("The schema has the limits that validation enforces")
    func schema() {
        let schema = Draft.shape.layout.schema
        #expect(schema["required"] == ["gainingOCN"] && schema["additionalProperties"] == false)
        #expect(schema["properties"]?["days"] == ["type": ["integer", "null"], "minimum": 1, "maximum": 9])
    }
}
