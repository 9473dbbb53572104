import Formats
import HTTPTypes
import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Replication
import Testing

@Suite("Text that reaches a switch, over HTTP")
struct SwitchTextAPITests {
    private let path = "/v1/numbers/+12122200123"
    private let command = "sip:${version()}@a.example"
    private let csv: HTTPFields = [.contentType: "text/csv"]

    @Test("No way to write a number accepts an invalid URI")
    func refused() async throws {
        let api = try await APIFixture()
        let (token, fields) = (api.core.verizonToken, #"{"reachability": "\#(command)"}"#)
        let allocation = try await api.ask(.post, path + "/allocate", as: token, fields)
        #expect(allocation.status == 422 && allocation["field"] == "reachability")
        #expect(allocation.text.contains("which can't contain {"), "\(allocation.text)")
        let order = #"{"operation": "allocate", "numbers": ["+12122200123"], "fields": \#(fields)}"#
        let table = "number,reachability\n+12122200123,\(command)\n"
        let migration = "/v1/numbers/take-over?ocn=9104"
        for reply in [
            try await api.ask(.post, "/v1/orders", as: token, order),
            try await api.ask(.post, "/v1/numbers/import", as: token, table, headers: csv),
            try await api.ask(.post, migration, as: api.core.administratorToken, table, headers: csv),
        ] {
            #expect(reply.text.contains("must be a valid SIP URI"), "\(reply.text)")
        }
        #expect(try await api.ask(.get, path)["state"] == "available")
        try await api.must(.post, path + "/allocate", as: token)
        #expect(try await api.ask(.patch, path, as: token, fields).status == 422)
    }

    @Test("A URI that an earlier release stored is shown as it is, blocks no change, and is escaped in the route feed")
    func stored() async throws {
        let api = try await APIFixture()
        let (token, key) = (api.core.verizonToken, RegisterKey("n12122200123"))
        let placeholder = "sip:placeholder1@a.example"
        try await api.must(.post, path + "/allocate", as: token, #"{"reachability": "\#(placeholder)"}"#)
        let first = try #require(api.core.registers.local(key)?.version)
        let content = first.content.replacing(Array(placeholder.utf8), with: Array(command.utf8))
        api.core.registers.overwrite(key, Version(number: 1, base: first.base, content: content, hash: first.hash))

        let updated = try await api.must(.patch, path, as: token, #"{"notes": "x"}"#)
        #expect(updated["reachability"]?.elements?.first?["uri"]?.string == command)
        let table = "number,cnam,reachability\n+12122200123,JANE,\(command)\n"
        _ = try await api.ask(.post, "/v1/numbers/import", as: token, table, headers: csv)
        #expect(try await api.ask(.get, path, as: token)["cnam"] == "JANE")

        var (page, addresses) = (RoutePage(), Set<String>())
        repeat {
            let cursor = try #require(RouteCursor(page.cursor))
            let next = try await api.core.registry.routes.page(
                after: cursor,
                timeout: .zero,
                caller: api.core.telnyxCaller
            )
            guard let next else { throw CancellationError() }
            page = next
            for packed in page.profiles.compactMap(\.destination?.addresses) {
                packed.withUnsafeBytes { bytes in
                    SIPAddresses.forEach(in: bytes) { _, _, uri in
                        addresses.insert(String(decoding: uri, as: UTF8.self))
                    }
                }
            }
        } while page.hasMore
        #expect(addresses == ["sip:%24%7Bversion%28%29%7D@a.example"])
    }
}
