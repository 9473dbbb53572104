import Numbering
import Testing

@Suite("Shortcuts for common field values give the same results as the general rules")
struct FieldShortcutTests {
    private func record(_ values: [String: String]) throws -> NumberRecord {
        var command = Fixture.allocation()
        command.changes = try NumberChanges(values)
        return try #require(command.decide(current: nil, version: 0).written)
    }

    @Test("A printable ASCII character in a caller name is kept, with or without a typographic mark beside it")
    func callerName() throws {
        for byte in UInt8(0x20)...0x7E {
            let name = "A\(Unicode.Scalar(byte))"
            #expect(try record(["cnam": name + "'"]).cnam == name + "'")
            #expect(try record(["cnam": name + "’"]).cnam == name + "'")
        }
    }

    @Test("A line type is the same in any case", arguments: LineType.allCases)
    func lineType(type: LineType) throws {
        #expect(try record(["type": type.rawValue]).type == type)
        #expect(try record(["type": type.rawValue.uppercased()]).type == type)
    }

    @Test("A five-character postal code must consist of digits", arguments: ["1002A", "1002-", "K1A0B", "1 025"])
    func postalCode(text: String) {
        #expect(throws: FieldError.self) { try NumberChanges(["location_zip": text]) }
    }

    @Test("A derived location takes its place in field order, whichever other fields are set")
    func order() throws {
        let values = [
            ("cnam", "A"), ("otc", "012345"), ("rao", "036"), ("type", "voip"), ("tags", "a"), ("notes", "n"),
        ]
        for choice in 0..<1 << values.count {
            let chosen =
                values.indices.filter { choice >> $0 & 1 == 1 }.map { values[$0] } + [("location_zip", "10025")]
            let changes = try NumberChanges(Dictionary(uniqueKeysWithValues: chosen)).locating(nil)
            let names = Set(chosen.map(\.0) + ["location"])
            #expect(changes.edits.map(\.field) == NumberField.allCases.filter { names.contains($0.name) })
        }
    }

    @Test("A place's text leaves out each empty part together with its separator")
    func placeText() {
        for choice in 0..<16 {
            let parts = ["New York", "NY", "10025", "USA"].enumerated().map { choice >> $0 & 1 == 1 ? $1 : "" }
            let place = Place(postalCode: parts[2], city: parts[0], region: parts[1], country: parts[3], position: nil)
            let region = parts[1...2].filter { !$0.isEmpty }.joined(separator: " ")
            #expect(place.text == [parts[0], region, parts[3]].filter { !$0.isEmpty }.joined(separator: ", "))
        }
    }
}
