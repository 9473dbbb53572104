import AsyncHTTPClient
import Compression
import Foundation
import NIOCore
import NIOHTTP1
import ProcessTestSupport
import TestTiers
import Testing

/// Small workbooks that expand to huge XML.
@Suite(.serialized, .timeLimit(.minutes(2)), .system)
struct UploadFloodTests {
    private actor Counter {
        private(set) var count = 0

        func add() { count += 1 }
    }

    /// Returns an .ods workbook whose XML has `piece` repeated for about as many megabytes as given. Numbers in between
    /// keep the compression ratio within its limit.
    private static func workbook(_ start: String, _ piece: String, megabytes: Int, _ end: String) -> [UInt8] {
        let run = String(repeating: piece, count: 1_000 / piece.utf8.count)
        let megabyte = Array((0..<1_000).map { "\($0 * 7_919_113)" + run }.joined().utf8)
        let zip = ZipWriter()
        zip.begin("content.xml")
        zip.write(Array("<spreadsheet><table>\(start)".utf8))
        for _ in 0..<megabytes { zip.write(megabyte) }
        zip.write(Array("\(end)</table></spreadsheet>".utf8))
        return zip.finish()
    }

    /// A gigabyte of one digit.
    private static var bomb: [UInt8] {
        let (zip, megabyte) = (ZipWriter(), [UInt8](repeating: 0x31, count: 1 << 20))
        zip.begin("numbers.csv")
        for _ in 0..<1_000 { zip.write(megabyte) }
        return zip.finish()
    }

    private static func upload(_ file: [UInt8], to cluster: TestCluster) async -> String {
        var request = HTTPClientRequest(url: cluster.url(1, "/v1/numbers/import"))
        request.method = .POST
        request.headers.add(name: "Authorization", value: "Bearer \(cluster.firstKey)")
        request.body = .bytes(ByteBuffer(bytes: file))
        do {
            let response = try await HTTPClient.shared.execute(request, timeout: .seconds(100))
            return "\(response.status.code) " + String(buffer: try await response.body.collect(upTo: 1 << 20))
        } catch {
            return "\(error)"
        }
    }

    private static func memory(_ cluster: TestCluster) async throws -> Int {
        let lines = try await cluster.call(.GET, 1, "/metrics").body.split(separator: "\n")
        let line = lines.first { $0.hasPrefix("process_resident_memory_bytes ") }
        return try #require(line?.split(separator: " ").last.flatMap { Int($0) })
    }

    @Test("While oversized workbooks are refused, lookups and health checks are answered and memory stays bounded")
    func flood() async throws {
        let cluster = try TestCluster(count: 1)
        defer { cluster.stopAllAndRemove() }
        try await cluster.startAll()
        try await cluster.prepare()
        let number = "/v1/numbers/+12122200100"
        try #require(try await cluster.call(.POST, 1, number + "/allocate", body: #"{"ocn": "9104"}"#).status == 201)
        let cell = "<table-row><table-cell><p>"
        let files = [
            (Self.workbook("<table-row a='", "x", megabytes: 60, "'/>"), "an XML tag of more than 1 MB"),
            (Self.workbook(cell, "x", megabytes: 60, "</p></table-cell></table-row>"), "more than 1 MB of text"),
            (Self.bomb, "longer than 65536 bytes"),
        ]
        let before = try await Self.memory(cluster)
        let finished = Counter()
        try await withThrowingTaskGroup(of: Void.self) { group in
            for (file, limit) in files + files {
                group.addTask {
                    for _ in 0..<8 {
                        let answer = await Self.upload(file, to: cluster)
                        #expect(answer.hasPrefix("400 ") && answer.contains(limit), "\(answer.prefix(400))")
                    }
                    await finished.add()
                }
            }
            repeat {
                #expect(try await cluster.call(.GET, 1, "/readyz").status == 200)
                #expect(try await cluster.call(.GET, 1, number + "/route").body.contains("9104"))
                #expect(try await Self.memory(cluster) - before < 100 << 20)
            } while await finished.count < 2 * files.count
            try await group.waitForAll()
        }
        #expect(cluster.stop(1) == 0)
    }

    @Test("A signal stops an import while it parses", arguments: [SIGTERM, SIGINT])
    func interruption(signal: Int32) async throws {
        let cluster = try TestCluster(count: 1)
        defer { cluster.stopAllAndRemove() }
        try await cluster.startAll()
        let file = cluster.directory + "/slow.ods"
        try Data(Self.slow).write(to: URL(fileURLWithPath: file))
        let (process, output) = (Process(), Pipe())
        process.executableURL = URL(fileURLWithPath: TestCluster.binary)
        process.arguments = ["number", "import", file, "--node", cluster.url(1), "--api-key", cluster.firstKey]
        process.standardOutput = output
        process.standardError = output
        try process.run()
        let pid = process.processIdentifier
        defer { if process.isRunning { kill(pid, SIGKILL) } }
        try await cluster.wait("the node to parse") {
            let metrics = try await cluster.call(.GET, 1, "/metrics").body
            return metrics.contains(/route="\/v1\/imports\/\{id\}"[^\n]* [1-9]/)
        }
        kill(pid, signal)
        try await cluster.wait("the command to end") { !process.isRunning }
        let text = String(decoding: output.fileHandleForReading.readDataToEndOfFile(), as: UTF8.self)
        #expect(process.terminationStatus == 130 && text.contains("Stopped."), "\(text)")
    }

    /// Fifty million elements, which are within the limits and take many seconds to parse.
    private static let slow = workbook("", "<a/>", megabytes: 200, "")
}
