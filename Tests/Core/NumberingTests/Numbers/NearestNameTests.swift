import Numbering
import Testing

struct NearestNameTests {
    static let names = NumberField.allCases.filter { $0.editors != .registry }.map(\.name)

    @Test(
        "A misspelled field name is recognized",
        arguments: [
            ("cname", "cnam"), ("CNAM", "cnam"), ("zip", "location_zip"), ("locationZIP", "location_zip"),
            ("certificat", "certificate"), ("note", "notes"), ("businessClass", "business_class"), ("tpye", "type"),
        ]
    )
    func near(text: String, name: String) {
        #expect(NearestName.of(text, among: Self.names) == name)
    }

    @Test(
        "Text that resembles no name, or several, gets no suggestion",
        arguments: ["", "x", "shoe_size", "📞", "loc", String(repeating: "c", count: 10_000)]
    )
    func far(text: String) {
        #expect(NearestName.of(text, among: Self.names) == nil)
    }
}
