import Compression
import Formats
import HTTPTypes
import Numbering
import NumberingLists
import RegistryTestSupport
import Replication
import Testing

@Suite("Registry snapshots")
struct SnapshotTests {
    private func lines(_ reply: Reply) throws -> [String] {
        let text = String(decoding: try Unpacker.contents(of: reply.bytes, sizeLimit: 1 << 20), as: UTF8.self)
        return text.split(whereSeparator: \.isNewline).map(String.init)
    }

    @Test("A snapshot has every record as its reader may see it, and its cursor leads to later changes")
    func records() async throws {
        let api = try await APIFixture()
        let body = #"{"cnam": "ANNA", "notes": "secret remark"}"#
        _ = try await api.ask(.post, "/v1/numbers/+12122200001/allocate", as: api.core.verizonToken, body)
        let reply = try await api.ask(.get, "/v1/snapshots/latest", as: api.core.telnyxToken)
        #expect(reply.status == 200 && reply.headers[.contentType] == "application/gzip")
        let records = try lines(reply).map { try JSONParser.parse($0) }
        let cursor = try #require(records.first?["cursor"]?.string)
        #expect(records.contains { $0["key"] == "+12122200001" && $0["record"]?["cnam"] == "ANNA" })
        #expect(Set(records.dropFirst().compactMap { $0["kind"]?.string }) == ["number", "areaCode", "ocn"])
        #expect(try !lines(reply).contains { $0.contains("secret remark") })
        _ = try await api.ask(.post, "/v1/numbers/+12122200002/allocate", as: api.core.verizonToken, "{}")
        let later = try await api.ask(.get, "/v1/changes?after=\(cursor)", as: api.core.telnyxToken)
        #expect(later["items"]?.elements?.map { $0["key"] } == ["+12122200002"])
        #expect(try await api.ask(.get, "/v1/snapshots/latest").status == 401)
    }

    @Test("A snapshot waits for the changes that its cursor covers but that are not on disk yet")
    func slowDisk() async throws {
        let api = try await APIFixture()
        let registers = api.core.registers
        let onDisk = registers.status.settledThrough
        registers.serveFeed(through: onDisk, containing: [:])
        _ = try await api.ask(.post, "/v1/numbers/+12122200001/allocate", as: api.core.verizonToken, "{}")
        let disk = Task {
            // The download has read everything that is on disk, and asks for more.
            try await poll { registers.lastFeedRead == onDisk }
            registers.serveFeed(through: .max, containing: [:])
        }
        defer { disk.cancel() }
        let reply = try await api.ask(.get, "/v1/snapshots/latest", as: api.core.verizonToken)
        #expect(try lines(reply).contains { $0.contains("+12122200001") })
    }

    @Test("The NPAC-format file has the ported numbers, and can be read as an inventory")
    func portedNumbers() async throws {
        let api = try await APIFixture()
        try await api.core.setDefaultLRNs(false)
        let routing = #"{"routingNumber": "+13125550000"}"#
        #expect(try await api.ask(.patch, "/v1/ocns/073H", as: api.core.telnyxToken, routing).status == 200)
        for number in ["+12122200001", "+12122200002"] {
            let path = "/v1/numbers/" + number
            #expect(try await api.ask(.post, path + "/allocate", as: api.core.verizonToken, "{}").status == 201)
        }
        let path = "/v1/numbers/+12122200001/port"
        let moved = try await api.ask(.post, path + "/hand-over", as: api.core.verizonToken, #"{"ocn": "073H"}"#)
        #expect(moved.status == 200, "\(moved.text)")
        let reply = try await api.ask(.get, "/v1/snapshots/latest?format=npac", as: api.core.verizonToken)
        let lines = try lines(reply)
        #expect(lines.count == 1 && reply.headers[.changesCursor] != nil)
        let fields = try #require(lines.first).split(separator: "|", omittingEmptySubsequences: false)
        #expect(fields.count == 18)
        #expect(Array(fields[1...3]) == ["2122200001", "3125550000", "073H"])
        let rows = TableRows(Array((lines[0] + "\r").utf8), TableReader(InventoryList.vocabulary(ColumnMapping())))
        var table = try ListReader<InventoryList>(rows, limit: .rows(1), mapping: ColumnMapping())
        guard case .entry(let row)? = try table.next().map(table.list.read) else {
            Issue.record("it is no row of an inventory")
            return
        }
        #expect(row.ocn == OCN("073H"))
    }
}
