import Formats
import HTTPTypes
import Numbering
import Registry
import RegistryHTTP
import RegistryTestSupport
import Routing
import Testing

/// What the tests of other countries share.
protocol CountryFixture {
    var api: APIFixture { get }
}

extension CountryFixture {
    var root: String { api.core.administratorToken }
    var verizon: String { api.core.verizonToken }
    var telnyx: String { api.core.telnyxToken }

    /// Two adjacent blocks of 15 numbers. Neither is a prefix, and the first one's common digits cover both.
    var firstBlock: String { "442079460095-442079460109" }
    var secondBlock: String { "442079460110-442079460124" }

    func london(_ line: Int) -> String { "+\(442_079_460_000 + line)" }

    func path(_ line: Int) -> String { "/v1/numbers/" + london(line) }

    func add(_ plan: String) async throws { try await api.must(.post, "/v1/countries", as: root, plan) }

    /// Adds the British plan, and gives both blocks to Verizon.
    func addBritain() async throws {
        try await add(TestPlans.britain())
        for block in [firstBlock, secondBlock] { try #require(try await grant(block).status == 201) }
    }

    @discardableResult
    func grant(_ block: String, to ocn: String = "9104") async throws -> Reply {
        try await api.ask(.post, "/v1/blocks", as: root, #"{"block": "\#(block)", "ocn": "\#(ocn)"}"#)
    }

    @discardableResult
    func set(_ setting: String, _ value: String) async throws -> Reply {
        try await api.ask(.patch, "/v1/policy", as: root, #"{"settings": {"\#(setting)": "\#(value)"}}"#)
    }

    /// Tries to allocate a number, as Verizon by default.
    func allocate(_ number: String, _ fields: String = "{}", as token: String? = nil) async throws -> Reply {
        let written = number.split(separator: " ").joined(separator: "%20")
        return try await api.ask(.post, "/v1/numbers/\(written)/allocate", as: token ?? verizon, fields)
    }

    /// Allocates London numbers to Verizon.
    func take(_ lines: Int...) async throws {
        for line in lines { try await api.must(.post, path(line) + "/allocate", as: verizon, "{}") }
    }

    func handOver(_ number: String) async throws {
        try await api.must(.post, "/v1/numbers/\(number)/port/hand-over", as: verizon, #"{"ocn": "073H"}"#)
    }

    @discardableResult
    func upload(_ path: String, _ csv: String, as token: String? = nil) async throws -> Reply {
        try await api.ask(.post, path, as: token ?? root, csv + "\n", headers: [.contentType: "text/csv"])
    }

    /// Returns one member of each item, from all pages of a list.
    func list(_ member: String, _ path: String, as token: String? = nil) async throws -> [String] {
        var (values, cursor) = ([String](), "")
        for _ in 0..<50 {
            let page = try await api.must(.get, path + cursor, as: token ?? verizon)
            values += page.column(member)
            guard let next = page["next"]?.string else { return values }
            cursor = "&cursor=" + next
        }
        Issue.record("\(path) has no last page.")
        return values
    }

    /// Returns some members of a resource, separated by spaces.
    func show(_ path: String, _ members: String...) async throws -> String {
        let reply = try await api.must(.get, path, as: root)
        return members.map { reply[$0]?.text ?? "-" }.joined(separator: " ")
    }

    /// Reads the feed as a route server does.
    func follow(into table: RouteTable, at node: APIFixture? = nil) async throws {
        for _ in 0..<100 {
            let query = table.cursor.isEmpty ? "" : "?cursor=" + table.cursor
            let reply = try await (node ?? api).must(.get, "/v1/routes/feed" + query, as: root)
            let page = try reply.bytes.withUnsafeBytes { try RoutePage(bytes: $0) }
            table.apply(page)
            if !page.hasMore { return }
        }
        Issue.record("The feed has no last page.")
    }

    func node(_ registry: Registry) -> APIFixture {
        APIFixture(api.core, registry: registry, streams: StreamSettings())
    }
}

extension Reply {
    /// `ok`, or else the rule or the code of the refusal.
    var verdict: String {
        status < 300 ? "ok" : self["rule"]?.string.flatMap { code == "rule" ? $0 : nil } ?? code ?? text
    }

    /// An import's counts of changed, unchanged and rejected rows.
    var tally: [Int] { ["changed", "unchanged", "rejected"].compactMap { Int(self[$0]?.text ?? "") } }

    func column(_ member: String, of list: String = "items") -> [String] {
        (self[list]?.elements ?? []).map { $0[member]?.text ?? "-" }
    }
}
