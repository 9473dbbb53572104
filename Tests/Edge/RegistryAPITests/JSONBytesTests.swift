import Formats
import NIOCore
import RegistryHTTP
import Testing

struct JSONBytesTests {
    @Test("The output is the same for any initial buffer size", arguments: 0..<40)
    func room(capacity: Int) {
        var writer = JSONWriter(capacity: capacity)
        writer.beginObject()
        writer.member("a", ["", "é\"\n"])
        writer.name(String("b\\"))
        writer.number(-12)
        writer.member("c", nil as String?)
        writer.endObject()
        writer.endLine()
        writer.bool(true)
        #expect(String(buffer: writer.buffer) == #"{"a":["","é\"\n"],"b\\":-12,"c":null}"# + "\ntrue")
    }

    @Test(
        "A duplicate key is rejected however it is written",
        arguments: [
            #"{"K":1,"b":1,"K":2}"#, #"{"K":1,"\u004b":2}"#, #"{"\u004b":1,"K":2}"#, "{\"K\":1,\"\u{212a}\":2}",
        ]
    )
    func twice(text: String) {
        let error = #expect(throws: JSONError.self) { try JSONParser.parse(text) }
        #expect(error?.detail == "duplicate member name")
    }
}
