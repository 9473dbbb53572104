import ENUM
import Numbering
import Replication
import Routing
import Testing

@Suite("ENUM over DNS")
struct DNSResponderTests {
    private static let ported = "1.0.0.1.7.3.7.2.1.2.1.e164.arpa"
    /// The number with ten long SIP addresses.
    private static let large = "4.0.0.1.7.3.7.2.1.2.1.e164.arpa"

    private let table = Sample.table(Sample.full)
    private let responder = DNSResponder(
        zone: Sample.required(ENUMZone("e164.arpa")),
        nameServer: Sample.required(ENUMZone("ns.example.net"))
    )

    /// A response, parsed independently of the responder.
    private struct Response {
        let bytes: [UInt8]
        var records: [(type: Int, fields: [UInt8], data: [UInt8])] = []

        var code: Int { Int(bytes[3] & 0xF) | Int(records.first { $0.type == 41 }?.fields[4] ?? 0) << 4 }
        var isAuthoritative: Bool { bytes[2] & 4 != 0 }
        var isTruncated: Bool { bytes[2] & 2 != 0 }
        var types: [Int] { records.map(\.type) }

        /// The NAPTR records as text.
        var contents: [String] {
            records.filter { $0.type == 35 }.map { record in
                var rest = record.data[4...]
                let texts = (0..<3).map { _ in
                    let length = Int(rest.removeFirst())
                    defer { rest = rest.dropFirst(length) }
                    return "\"" + String(decoding: rest.prefix(length), as: UTF8.self) + "\""
                }
                let ranks = [0, 2].map { "\(Int(record.data[$0]) << 8 | Int(record.data[$0 + 1]))" }
                return (ranks + texts + [rest == [0] ? "." : "?"]).joined(separator: " ")
            }
        }

        /// Returns `nil` unless the counts in the header account for every byte.
        init?(_ bytes: [UInt8]) {
            guard bytes.count >= 12 else { return nil }
            self.bytes = bytes
            func integer(_ place: Int) -> Int { Int(bytes[place]) << 8 | Int(bytes[place + 1]) }
            func endOfName(_ place: Int) -> Int {
                bytes[place] == 0
                    ? place + 1 : bytes[place] >= 0xC0 ? place + 2 : endOfName(place + 1 + Int(bytes[place]))
            }
            var place = integer(4) == 1 ? endOfName(12) + 4 : 12
            for _ in 0..<(integer(6) + integer(8) + integer(10)) {
                place = endOfName(place)
                let end = place + 10 + integer(place + 8)
                records.append((integer(place), Array(bytes[place..<(place + 10)]), Array(bytes[(place + 10)..<end])))
                place = end
            }
            guard place == bytes.count else { return nil }
        }
    }

    private static func query(_ name: String, type: UInt8 = 35, payload: Int? = nil, version: UInt8 = 0) -> [UInt8] {
        var bytes: [UInt8] = [0xAB, 0xCD, 1, 0, 0, 1, 0, 0, 0, 0, 0, payload == nil ? 0 : 1]
        for label in name.split(separator: ".") { bytes += [UInt8(label.utf8.count)] + label.utf8 }
        bytes += [0, 0, type, 0, 1]
        guard let payload else { return bytes }
        // The OPT record asks for DNSSEC, and has an option that the server does not know.
        return bytes + [
            0, 0, 41, UInt8(payload >> 8), UInt8(payload & 0xFF), 0, version, 0x80, 0, 0, 5, 0xFD, 0xE9, 0, 1, 7,
        ]
    }

    private func respond(_ query: [UInt8], isDatagram: Bool = true, isLoaded: Bool = true) -> [UInt8] {
        withUnsafeTemporaryAllocation(byteCount: 4_096, alignment: 1) { buffer in
            let length = query.withUnsafeBytes {
                responder.respond(
                    to: $0,
                    into: buffer,
                    isDatagram: isDatagram,
                    table: isLoaded ? table : nil,
                    now: .epoch
                )
            }.length
            return Array(buffer[..<length])
        }
    }

    private func ask(_ query: [UInt8], isDatagram: Bool = true) throws -> Response {
        try #require(Response(respond(query, isDatagram: isDatagram)))
    }

    @Test(
        "Ported, pooled and never-ported numbers get their records",
        arguments: [
            (ported, ["100 20 E2U+pstn:tel tel:+12127371001;npdi;rn=+13125550000"]),
            ("2.0.0.4.7.3.7.2.1.2.1.E164.Arpa", ["100 20 E2U+pstn:tel tel:+12127374002;npdi;rn=+12127380000"]),
            ("2.0.0.1.7.3.7.2.1.2.1.e164.arpa", ["100 20 E2U+pstn:tel tel:+12127371002;npdi"]),
            (
                "3.0.0.1.7.3.7.2.1.2.1.e164.arpa",
                ["100 10 E2U+sip sip:+12127371003@sbc.example.net", "100 20 E2U+pstn:tel tel:+12127371003;npdi"]
            ),
        ]
    )
    func records(name: String, expected: [String]) throws {
        let query = Self.query(name)
        let response = try ask(query)
        let contents = expected.map { $0.split(separator: " ") }.map {
            "\($0[0]) \($0[1]) \"u\" \"\($0[2])\" \"!^.*$!\($0[3])!\" ."
        }
        #expect(response.contents == contents)
        #expect(response.bytes[..<4] == [0xAB, 0xCD, 0x85, 0] && response.bytes[12..<query.count] == query[12...])
    }

    @Test(
        "Other names and types get the right code and records",
        arguments: [
            ("2.0.0.1.8.3.7.2.1.2.1.e164.arpa", 35, 3, [6]), ("7.3.7.2.1.2.1.e164.arpa", 35, 0, [6]),
            ("3.1.e164.arpa", 35, 0, [6]), ("www.e164.arpa", 1, 3, [6]), (ported, 1, 0, [6]), (ported, 255, 0, [35]),
            ("e164.arpa", 2, 0, [2]), ("e164.arpa", 255, 0, [6, 2]), ("e164.arpa", 252, 5, []),
            ("e164.arpa", 251, 5, []),
            ("example.net", 35, 5, []), ("xe164.arpa", 35, 5, []), ("", 2, 5, []),
        ] as [(String, UInt8, Int, [Int])]
    )
    func codes(name: String, type: UInt8, code: Int, types: [Int]) throws {
        let response = try ask(Self.query(name, type: type))
        #expect(response.code == code && response.types == types && response.isAuthoritative == (code != 5))
    }

    @Test("No name above a number is denied, whether its area code is closed or unknown")
    func ancestors() throws {
        var closing = RoutePage()
        closing.areas = [.init(AreaCode(nanp: 212), version: 2, isOpen: false, place: "NY")]
        table.apply(closing)
        for digits in ["12127371001", "12127374002", "442079460958"] {
            for length in 1...digits.count {
                let name = digits.prefix(length).reversed().map { "\($0)." }.joined() + "e164.arpa"
                let response = try ask(Self.query(name))
                #expect(response.code == 0 && response.types == [length == digits.count ? 35 : 6], "\(name)")
            }
        }
    }

    @Test("An address from the file or the feed of an earlier release is escaped when it is served")
    func unescapedAddress() throws {
        let uri = Array("sip:+\0${version()}&1%21@a.example".utf8)
        let destination = Sample.destination("9104", addresses: [100, 0, 10, 0, UInt8(uri.count), 0] + uri)
        let bytes = Sample.page([("+12127371001", 6, RouteProfile(destination))]).bytes
        table.apply(try bytes.withUnsafeBytes { try RoutePage(bytes: $0) })
        let served = "sip:+12127371001%24%7Bversion%28%29%7D%261%21@a.example"
        #expect(try ask(Self.query(Self.ported)).contents.first == #"100 10 "u" "E2U+sip" "!^.*$!\#(served)!" ."#)
    }

    @Test("A negative answer names the zone's SOA record, with the short TTL")
    func negative() throws {
        let response = try ask(Self.query("3.1.e164.arpa"))
        let start = Self.query("3.1.e164.arpa").count
        #expect(response.bytes[start..<(start + 10)] == [0xC0, 16, 0, 6, 0, 1, 0, 0, 0, 10])
    }

    @Test("A dot inside a label does not separate digits")
    func dotInLabel() throws {
        var query = Self.query("2x1.e164.arpa")
        query[14] = UInt8(ascii: ".")
        #expect(try ask(query).code == 3)
    }

    @Test("A server that has not loaded its data fails the query instead of denying the name")
    func loading() {
        #expect(Response(respond(Self.query(Self.ported), isLoaded: false))?.code == 2)
    }

    @Test("EDNS is answered with version 0, the DO bit and no options")
    func edns() throws {
        let response = try ask(Self.query(Self.ported, payload: 4_096))
        #expect(response.types == [35, 41] && response.records[1].fields == [0, 41, 4, 0xD0, 0, 0, 0x80, 0, 0, 0])
        let newer = try ask(Self.query(Self.ported, payload: 4_096, version: 1))
        #expect(newer.code == 16 && newer.types == [41])
    }

    @Test("An answer that exceeds the datagram size is truncated, and is whole over TCP")
    func truncation() throws {
        for payload in [nil, 0, 4_096] {
            let response = try ask(Self.query(Self.large, payload: payload))
            #expect(response.isTruncated && response.types == (payload == nil ? [] : [41]))
        }
        let whole = try ask(Self.query(Self.large), isDatagram: false)
        #expect(!whole.isTruncated && whole.contents.count == 11)
    }

    @Test("A malformed query gets FORMERR, another opcode NOTIMP, and a response nothing")
    func malformed() throws {
        let query = Self.query(Self.ported, payload: 512)
        for length in 12..<query.count { #expect(try ask(Array(query[..<length])).code == 1) }
        let loop: [UInt8] = query[..<11] + [0, 0xC0, 12, 0, 35, 0, 1]
        var twoOptions = query + query.suffix(16)
        twoOptions[11] = 2
        for bytes in [query + [0], loop, twoOptions, Self.query(String(repeating: "1.", count: 123) + "e164.arpa")] {
            #expect(try ask(bytes).code == 1)
        }
        var update = query
        update[2] = 5 << 3
        #expect(try ask(update).code == 4)
        #expect(respond(respond(query)) == [] && respond(Array(query[..<11])) == [])
    }

    @Test("A query with an OPT record gets one back, even if the query is malformed")
    func malformedWithEDNS() throws {
        let query = Self.query(Self.ported, payload: 512)
        let (question, option) = (Array(query[12...].dropLast(16)), Array(query.suffix(16)))
        var noQuestion = Array(query[..<12]) + option
        noQuestion[5] = 0
        var twoQuestions = Array(query[..<12]) + question + [0xC0, 12, 0, 1, 0, 1] + option
        twoQuestions[5] = 2
        for bytes in [noQuestion, twoQuestions, Array(query.dropLast())] {
            let response = try ask(bytes)
            #expect(response.code == 1 && response.types == [41])
        }
        noQuestion[2] = 2 << 3
        let status = try ask(noQuestion)
        #expect(status.code == 4 && status.types == [41])
    }

    @Test("Any bytes get no response or a well-formed one that fits", arguments: UInt64(1)...4)
    func fuzz(seed: UInt64) {
        var random = SplitMix64(seed: seed)
        let queries = [
            Self.query(Self.ported), Self.query(Self.large, payload: 1_400),
            Self.query("e164.arpa", type: 6, payload: 0),
            Self.query(String(repeating: "1.", count: 122) + "e164.arpa", payload: 512),
        ]
        var codes: Set<Int> = []
        for round in 0..<10_000 {
            let query = queries[round % queries.count].mutated(using: &random)
            let isDatagram = round % 3 > 0
            let bytes = respond(query, isDatagram: isDatagram)
            guard !bytes.isEmpty else { continue }
            guard let response = Response(bytes), bytes[..<2] == query[..<2], !isDatagram || bytes.count <= 1_232 else {
                Issue.record("\(query) was answered with \(bytes)")
                return
            }
            codes.insert(response.code)
        }
        #expect(codes == [0, 1, 3, 4, 5, 16], "the mutations reach every outcome")
    }
}
