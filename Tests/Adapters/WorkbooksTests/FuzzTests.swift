import Compression
import Formats
import Foundation
import Replication
import TestTiers
import Testing
import Workbooks

/// Feeds damaged and inflated files to the parsers. Any result or error is acceptable, but the parsers must not crash
/// or exceed the caps on memory and processor time. Each format runs in a process of its own, which has those caps.
struct FuzzTests {
    @Test("A parser survives damaged input", arguments: ["xlsx", "ods", "zip", "gzip", "csv", "json"])
    func fuzz(format: String) async {
        // Swift Testing drops the output of a process that fails, so the seeds and any crash report go to a file.
        let log = FileManager.default.temporaryDirectory.path + "/e164-fuzz-\(UUID().uuidString)"
        defer { try? FileManager.default.removeItem(atPath: log) }
        await #expect(processExitsWith: .success) { [format = format as String, log = log as String] in
            dup2(open(log, O_WRONLY | O_CREAT | O_EXCL, 0o600), STDERR_FILENO)
            Fuzzer.run(format)
        }
        let output = String(decoding: FileManager.default.contents(atPath: log) ?? Data(), as: UTF8.self)
        let last = output.components(separatedBy: "E164_TEST_SEED=").last ?? ""
        #expect(last.contains("\ndone\n"), "to repeat the failure, set E164_TEST_SEED=\(last)")
    }
}

private struct Fuzzer {
    private static let isSanitized = ProcessInfo.processInfo.environment["ASAN_OPTIONS"] != nil
    private static let memoryCap: rlim_t = 400 << 20
    /// The processor time for one input. A debug build is many times slower, and the sanitizer slows it again.
    #if DEBUG
    private static let secondsCap: rlim_t = isSanitized ? 200 : 20
    #else
    private static let secondsCap: rlim_t = 3
    #endif

    private static let words = [
        "0", "-1", "1e308", "NaN", "2147483648", "9223372036854775807", "16777216", "XFD1048576", "\"", "'", ",", ";",
        "\r", "\n", "\t", " ", "\\", "=", "#", "@", "[", "]", "{", "}", "[<=", "<a>", "<a/>", "<!--", "<![CDATA[",
        "&#10;", "_x000D_", "\\ud83d", "\u{301}", "\u{FEFF}", "\0", "0,", "\"a\":", "sep=", "../",
    ].map { Array($0.utf8) }

    private var random: SplitMix64

    static func run(_ format: String) {
        // AddressSanitizer reserves terabytes of addresses, which count toward this limit.
        if !isSanitized { cap(RLIMIT_DATA, at: memoryCap) }
        for seed in Budget.seeds(brief: 40, deep: isSanitized ? 100 : 401) {
            FileHandle.standardError.write(Data("E164_TEST_SEED=\(seed)\n".utf8))
            cap(RLIMIT_CPU, at: rlim_t(clock() / 1_000_000) + 1 + secondsCap)
            var fuzzer = Fuzzer(random: SplitMix64(seed: seed))
            let input = fuzzer.input(format)
            if format == "json" { parseJSON(input) } else { try? parseTable(input) }
        }
        FileHandle.standardError.write(Data("done\n".utf8))
    }

    private static func cap(_ resource: __rlimit_resource, at value: rlim_t) {
        var limit = rlimit()
        getrlimit(__rlimit_resource_t(resource.rawValue), &limit)
        limit.rlim_cur = min(value, limit.rlim_max)
        precondition(setrlimit(__rlimit_resource_t(resource.rawValue), &limit) == 0, "a soft limit can be set")
    }

    private static func parseJSON(_ input: [UInt8]) {
        guard let value = try? JSONParser.parse(input) else { return }
        precondition((try? JSONParser.parse(value.bytes)) == value, "accepted JSON survives a round trip")
    }

    private static func parseTable(_ input: [UInt8]) throws {
        let contents = try TableContents(input, sizeLimit: 2 << 20) { $0.contains(UInt8(ascii: "5")) }
        var reader = TableReader(TableVocabulary { $0.lowercased() == "number" })
        let check = { (record: CSVRecord) in
            precondition(record.fields.count <= TableReader.maximumColumns, "a record is limited")
        }
        while let piece = try contents.read() { try reader.read(piece, check) }
        try reader.finish(check)
    }

    // MARK: - Inputs

    private static let csv = "Report\nNumber,Name\r\n2385550100,\"Café, \"\"Inc\"\"\"\n=\"0123\",'=1\n 5 ,\"a\nb\"\n"
    private static let json = #"{"numbers":["+12385550100","\u00fc\ud83d\ude00\n"],"a":{"b":[1,-0.5e3,true,null,{}]}}"#
    private static let sheet = """
        <row r='1'><c r='A1' t='s'><v>0</v></c><c r='B1' t='inlineStr' s='5'><is><t>a_x0041_</t></is></c></row>\
        <row r='2'><c s='5'><v>2385550100</v></c><c s='1'><v>45322.5</v></c><c s='3'><f>"1"</f><v>5</v></c></row>
        """
    private static let table = """
        <office:spreadsheet><table name='A'><table-row><table-cell><p>Number</p></table-cell></table-row>\
        <table-row number-rows-repeated='2'><table-cell value-type='float' value='5' number-columns-repeated='2'>\
        <p>+44<s c='2'/>5</p></table-cell><table-cell value-type='date' date-value='2024-01-31T00:00:00'/></table-row>\
        </table><table name='B'/></office:spreadsheet>
        """

    private mutating func input(_ format: String) -> [UInt8] {
        let code = #"[&lt;=99]"+44 "00-0#;0.0E+00;;"x"@"#
        switch format {
        case "xlsx": return archive(Sample.xlsxParts([("name='A'", Self.sheet), ("name='B'", "")], format: code))
        case "ods": return archive([("content.xml", Self.table)])
        case "zip": return damaged(Sample.zip([("list.csv", Self.csv)]))
        case "gzip": return damaged(Gzip.member(damaged(Array(Self.csv.utf8))[...]))
        default: return damaged(Array((format == "json" ? Self.json : Self.csv).utf8))
        }
    }

    /// Damages one part before it is packed, so that the damage gets past the archive's checksums.
    private mutating func archive(_ parts: [(name: String, text: String)]) -> [UInt8] {
        let (zip, chosen) = (ZipWriter(), number(below: parts.count))
        for (index, part) in parts.enumerated() {
            zip.begin(part.name)
            zip.write(index == chosen ? damaged(Array(part.text.utf8)) : Array(part.text.utf8))
        }
        return zip.finish()
    }

    private mutating func damaged(_ original: [UInt8]) -> [UInt8] {
        var bytes = original
        for _ in 0...number(below: 2) where !bytes.isEmpty {
            let start = number(below: bytes.count)
            let word = Self.words[number(below: Self.words.count)]
            switch number(below: 8) {
            case 0: bytes[start] = UInt8(number(below: 256))
            case 1: bytes.removeSubrange(start..<min(start + number(below: 40), bytes.count))
            case 2: bytes.insert(contentsOf: inflated(word), at: start)
            case 3:
                for index in start..<min(start + 4, bytes.count) { bytes[index] = 0xFF }
            case 4, 5:
                // Repeat from one tag to another, which often keeps XML well formed.
                let tags = bytes[start...].prefix(400).indices.filter { bytes[$0] == UInt8(ascii: "<") }
                let first = tags.first ?? start
                let last = tags.count > 1 ? tags[1 + number(below: tags.count - 1)] : first + 1
                bytes.insert(contentsOf: inflated(Array(bytes[first..<last])), at: first)
            default:
                // Replace a number, which reaches the arithmetic behind the syntax.
                let isDigit = { (byte: UInt8) in (0x30...0x39).contains(byte) }
                let digits = bytes[start...].drop { !isDigit($0) }.prefix(while: isDigit).indices
                bytes.replaceSubrange(digits, with: Self.words[number(below: 8)])
            }
        }
        return bytes
    }

    /// Repeats a piece to a size between a few bytes and two megabytes.
    private mutating func inflated(_ piece: [UInt8]) -> [UInt8] {
        var bytes = piece
        let size = 1 << number(below: 21)
        while bytes.count < size { bytes += bytes }
        return bytes
    }

    private mutating func number(below limit: Int) -> Int { Int(random.next() % UInt64(limit)) }
}
