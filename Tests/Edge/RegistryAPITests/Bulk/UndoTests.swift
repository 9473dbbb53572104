import Formats
import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Replication
import Testing

@Suite("Undoing a job")
struct UndoTests {
    private let api: APIFixture
    private var token: String { api.core.verizonToken }

    init() async throws {
        api = try await APIFixture()
        try await api.core.setDefaultLRNs(true)
    }

    private static func number(_ line: Int) -> String { "+1212220\(1_000 + line)" }

    /// A billing file in which each customer has one number, `shift` rows away from its own.
    private static func file(_ count: Int, shift: Int = 0) -> String {
        "number,customer_name,customer_reference\n"
            + (0..<count).map { "\(number($0)),Firm \(($0 + shift) % count),A\(($0 + shift) % count)\n" }.joined()
    }

    @discardableResult
    private func order(_ body: String, key: String? = nil, as other: String? = nil) async throws -> Reply {
        var reply = try await api.ask(.post, "/v1/orders", as: other ?? token, body, key: key)
        guard reply.status == 202, let id = reply["id"]?.string else { return reply }
        for _ in 0..<20 {
            await api.core.registry.jobs.resumeJobs()
            reply = try await api.ask(.get, "/v1/orders/\(id)?limit=1000", as: other ?? token)
            guard ["working", "checking"].contains(reply["state"]?.string) else { break }
            api.core.clock.advance(seconds: 5)
        }
        return reply
    }

    @discardableResult
    private func undo(_ id: String, _ more: String = "", key: String? = nil, as other: String? = nil) async throws
        -> Reply
    {
        try await order(#"{"operation": "undo", "undoes": "\#(id)"\#(more)}"#, key: key, as: other)
    }

    @discardableResult
    private func bulk(_ operation: String, _ lines: some Sequence<Int>, _ fields: String = "{}", key: String? = nil)
        async throws -> Reply
    {
        try await order(
            #"{"operation": "\#(operation)", "numbers": \#(lines.map(Self.number)), "fields": \#(fields)}"#,
            key: key
        )
    }

    /// Everything that the carrier can read, except versions, times and the GUSI.
    private func state() async throws -> [String] {
        let passing = ["version", "updated_at", "updatedAt", "gusi"]
        return try await (api.items("/v1/numbers") + api.items("/v1/customers")).map { item in
            JSONValue.object((item.members ?? []).filter { !passing.contains($0.name) }).prettyText
        }
    }

    private func field(_ name: String, _ line: Int) async throws -> String? {
        try await api.ask(.get, "/v1/numbers/" + Self.number(line), as: token)[name]?.string
    }

    @Test("A slipped file stops a script, and once imported, its undo brings back customers, addresses and ZIP codes")
    func slippedFile() async throws {
        try await api.sync(Self.file(30))
        try await bulk("update", 0..<30, #"{"reachability": "sip:pbx.example", "location_zip": "10025"}"#)
        let before = try await state()
        let stopped = try await api.sync(Self.file(30, shift: 1))
        #expect(stopped.status == 409 && stopped.text.contains("take 30 numbers from their customers"))
        #expect(try await state() == before)
        #expect(try await api.sync(Self.file(30, shift: 1), "&dryRun=true").text.contains("have not slipped"))
        #expect(try await api.sync(Self.file(30, shift: 1), "&massChange=true", key: "slip")["changed"]?.integer == 30)

        let slipped = try await state()
        #expect(try await undo("slip", #", "dryRun": true"#)["counts"]?["possible"]?.integer == 30)
        #expect(try await state() == slipped && slipped != before)
        #expect(try await undo("slip", key: "back")["counts"]?["done"]?.integer == 30)
        #expect(try await state() == before)
        #expect(try await api.items("/v1/reports/disconnected").isEmpty)
        try await undo("back")
        #expect(try await state() == slipped)
    }

    @Test(
        "Twenty such rows are allowed, and so is a fifth of a file",
        arguments: [(20, 20, true), (21, 21, false), (21, 105, true), (150, 1_200, true), (260, 1_200, false)]
    )
    func limit(released: Int, rows: Int, isAllowed: Bool) async throws {
        func file(_ count: Int) -> String {
            "number,state\n" + (0..<rows).map { "\(Self.number($0)),\($0 < count ? "aging" : "assigned")\n" }.joined()
        }
        try await api.sync(file(0))
        #expect(try await api.sync(file(released)).status == (isAllowed ? 200 : 409))
        #expect(try await field("state", 0) == (isAllowed ? "aging" : "assigned"))
    }

    @Test("The customers that an import added or changed go back too")
    func customers() async throws {
        try await api.sync(Self.file(2))
        let before = try await state()
        try await api.sync(Self.file(3).replacing("Firm 0", with: "Renamed"), key: "file")
        let reply = try await undo("file")
        #expect(reply["customers"]?["done"]?.integer == 2 && reply["customers"]?["left"]?.integer == 0)
        #expect(try await state() == before)
    }

    @Test("An undo with the ID of an earlier change doesn't report that number as restored")
    func reusedID() async throws {
        try await bulk("allocate", 0..<2)
        try await bulk("lock", 0..<1, key: "used")
        api.core.clock.advance(seconds: 1)
        try await bulk("suspend", 0..<2, key: "job")
        let results = try await undo("job", key: "used")["results"]?.elements ?? []
        #expect(results.map { $0["outcome"]?.string } == ["rejected", "done"])
        #expect(try await [field("state", 0), field("state", 1)] == ["suspended", "assigned"])
    }

    @Test("An import that only renames a customer says how to undo it")
    func renamed() async throws {
        try await api.sync(Self.file(2))
        try await api.sync(Self.file(2).replacing("Firm 0", with: "Renamed"), key: "file")
        await api.core.registry.runDueWork()
        let listed = try await api.items("/v1/orders").first { $0["id"]?.string == "file" }
        #expect(listed?["undo"]?["undoes"]?.string == "file")
    }

    @Test("A preview doesn't promise to remove a customer that keeps a number")
    func keptCustomer() async throws {
        try await api.sync(Self.file(2), key: "file")
        try await bulk("lock", 0..<1)
        for more in [#", "dryRun": true"#, ""] {
            let counts = try await undo("file", more)["customers"]
            #expect(counts?["done"]?.integer == 1 && counts?["left"]?.integer == 1)
        }
    }

    @Test("A number that has changed, left or been erased since is left alone and listed")
    func changedSince() async throws {
        try await bulk("allocate", 0..<4, #"{"cnam": "BEFORE"}"#)
        try await bulk("update", 0..<4, #"{"cnam": "JOB"}"#, key: "job")
        try await api.must(.patch, "/v1/numbers/" + Self.number(0), as: token, #"{"notes": "later"}"#)
        let hand = RegistryFixture.request("hand", api.core.verizonCaller)
        _ = try await api.core.registry.ports.handOver(
            RegistryFixture.number(Self.number(1)),
            to: RegistryFixture.telnyx,
            hand
        )
        let results = try await undo("job")["results"]?.elements ?? []
        #expect(results.map { $0["outcome"]?.string } == ["rejected", "rejected", "done", "done"])
        #expect(results.first?["detail"]?.string?.contains("has changed again") == true)
        #expect(try await [field("cnam", 0), field("cnam", 2), field("ocn", 1)] == ["JOB", "BEFORE", "073H"])

        try await bulk("release", 2..<4, key: "gone")
        let erase = RegistryFixture.request("erase", api.core.administrator)
        _ = try await api.core.registry.erasures.erase(RegistryFixture.number(Self.number(2)), erase)
        try await undo("gone")
        #expect(try await [field("state", 2), field("state", 3)] == ["aging", "assigned"])
    }

    @Test("An allocation is taken back at first, and ages later", arguments: [(60, false), (601, true)])
    func allocation(seconds: Int, ages: Bool) async throws {
        try await bulk("allocate", 0..<2, key: "job")
        api.core.clock.advance(seconds: seconds)
        #expect(try await undo("job")["counts"]?["done"]?.integer == 2)
        #expect(try await api.items("/v1/numbers").map { $0["state"]?.string } == (ages ? ["aging", "aging"] : []))
    }

    @Test("A PIN that a lock has cleared stays cleared")
    func secret() async throws {
        try await bulk("allocate", 0..<2)
        try await api.must(.post, "/v1/numbers/\(Self.number(0))/pin", as: token, "{}")
        try await bulk("lock", 0..<2, key: "job")
        #expect(try await undo("job")["counts"]?["done"]?.integer == 2)
        let record = try await api.core.registry.numbers.history(
            of: RegistryFixture.number(Self.number(0)),
            caller: api.core.verizonCaller
        )
        #expect(record.entries.last?.changes.map(\.field) == ["lock"])
    }

    @Test("Lifting a legal hold is undone, also on a number that is aging")
    func hold() async throws {
        try await bulk("allocate", 0..<1)
        try await bulk("release", 0..<1)
        for operation in ["lock", "unlock"] {
            let body = #"{"operation": "\#(operation)", "numbers": ["\#(Self.number(0))"], "locks": ["legal_hold"]}"#
            try await order(body, key: operation, as: api.core.administratorToken)
        }
        try await undo("unlock", as: api.core.administratorToken)
        #expect(try await api.must(.get, "/v1/numbers/" + Self.number(0), as: token).text.contains("legal_hold"))
    }

    @Test("Undoing an undo doesn't release the reservation that it brought back")
    func reservation() async throws {
        try await api.must(.post, "/v1/numbers/\(Self.number(0))/reserve", as: token, "{}")
        try await bulk("allocate", 0..<1, key: "job")
        try await undo("job", key: "back")
        #expect(try await undo("back")["counts"]?["rejected"]?.integer == 1)
        #expect(try await field("state", 0) == "reserved")
    }

    @Test("Only its own carrier undoes a job, within 30 days, and with the scopes of the changes")
    func rights() async throws {
        try await bulk("allocate", 0..<2)
        try await bulk("suspend", 0..<2, key: "job")
        #expect(try await undo("job", as: api.core.telnyxToken)["field"]?.string == "undoes")
        #expect(try await undo("jbo")["field"]?.string == "undoes")
        let key = try await api.must(
            .post,
            "/v1/api-keys",
            as: token,
            #"{"name": "k", "scopes": ["updateNumber", "readHistory"]}"#
        )
        #expect(try await undo("job", as: key["token"]?.string)["counts"]?["rejected"]?.integer == 2)
        api.core.clock.advance(days: 31)
        #expect(try await undo("job")["counts"]?["rejected"]?.integer == 2)
        #expect(try await field("state", 0) == "suspended")
    }

    @Test("An undo covers a job of several parts, and the parts of a long list")
    func parts() async throws {
        try await bulk("allocate", 0..<1_100)
        try await bulk("suspend", 0..<1_050, key: "job")
        try await bulk("suspend", 1_050..<1_100, key: "job.1")
        #expect(try await undo("job")["counts"]?["done"]?.integer == 1_100)
        #expect(try await api.must(.get, "/v1/numbers?state=suspended", as: token)["items"]?.elements?.isEmpty == true)
    }

    @Test(
        "Any job, with lost answers in it and in its undo, leaves every field as it was",
        arguments: UInt64(0)..<16
    )
    func anyJob(seed: UInt64) async throws {
        let random = SeededRandom(seed: seed)
        func below(_ count: Int) -> Int { Int(random.next() % UInt64(count)) }
        func some() -> [Int] { [below(10)] + (0..<12).filter { _ in below(2) == 0 } }
        func job(_ kind: Int, key: String) async throws {
            let fields = [
                #"{"cnam": "N\#(below(9))", "tags": ["t\#(below(9))"], "notes": "n", "rao": "12\#(below(9))"}"#,
                #"{"customer": "A\#(below(10))"}"#, #"{"reachability": "sip:\#(below(9)).example", "type": "voip"}"#,
                #"{"location_zip": "10025", "business_class": "business"}"#,
            ]
            let (lines, states) = (some(), ["assigned", "suspended", "intermediate", "aging"])
            let rows = Set(lines).sorted().map { "\(Self.number($0)),\(states[below($0 < 10 ? 4 : 3)]),C\(below(9))\n" }
            let values = fields[below(fields.count)]
            // A client repeats a request whose outcome it doesn't know.
            for _ in 0..<2 {
                switch kind {
                case 0: try await api.sync("number,state,cnam\n" + rows.joined(), key: key)
                case 1: try await bulk("update", lines, values, key: key)
                default:
                    try await bulk(
                        ["lock", "unlock", "suspend", "resume", "allocate", "release"][kind - 2],
                        lines,
                        key: key
                    )
                }
            }
        }
        func crash() {
            api.core.registers.prepare(
                Array(repeating: .unharmed, count: below(4)) + [.unknown(isWritten: below(2) == 0)]
            )
        }
        try await api.sync(Self.file(10))
        for (round, kind) in [1, 1, 2, 4, 1].enumerated() { try await job(kind, key: "setup\(round)") }
        for round in 0..<4 {
            let before = try await state()
            crash()
            try await job((Int(seed) + 2 * round) % 8, key: "job\(round)")
            crash()
            for _ in 0..<2 { try await undo("job\(round)", key: "undo\(round)") }
            api.core.registers.prepare([])
            let after = try await state()
            let differences = zip(before, after).flatMap {
                Set($0.split(separator: "\n")).symmetricDifference($1.split(separator: "\n"))
            }
            try #require(
                after == before,
                "round \(round), kind \((Int(seed) + 2 * round) % 8): \(differences.prefix(8))"
            )
        }
    }
}
