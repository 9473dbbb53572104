import Formats
import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Testing
import Wire

@Suite("Bulk orders check before they act")
struct BulkSafetyTests {
    private let api: APIFixture
    private var verizon: String { api.core.verizonToken }
    private var root: String { api.core.administratorToken }
    private let range = #""operation": "allocate", "range": {"first": "+12122200000", "count": 3}"#

    init() async throws { api = try await APIFixture() }

    private func order(_ members: String, key: String? = nil, as token: String? = nil) async throws -> Reply {
        try await api.ask(.post, "/v1/orders", as: token ?? verizon, "{\(members)}", key: key)
    }

    private func number(_ line: String) async throws -> JSONValue? {
        try await api.must(.get, "/v1/numbers/+1212220" + line, as: root).json
    }

    private func job(_ id: String) async throws -> JSONValue? {
        await api.core.registry.jobs.waitForJobs()
        return try await api.must(.get, "/v1/orders/" + id, as: verizon).json
    }

    /// Runs `body` while an order waits at one of its numbers.
    private func during(_ members: String, at line: String, as token: String? = nil, _ body: () async throws -> Void)
        async throws -> Reply
    {
        let key = RegisterKeys.key(RegistryFixture.number("+1212220" + line))
        api.core.registers.pause(key)
        async let placed = order(members, key: "o", as: token)
        await api.core.registers.arrival(key)
        try await body()
        api.core.registers.resume(key)
        return try await placed
    }

    @Test(
        "A filter that is null or names nobody is refused at once",
        arguments: [#""customer": "1002""#, #""customer": "9104-H79DWE28""#, #""customer": null"#, #""tag": null"#]
    )
    func filters(filter: String) async throws {
        _ = try await order(range)
        #expect(try await order(#""operation": "release", "where": {\#(filter)}"#, key: "o").status == 422)
        #expect(try await api.ask(.get, "/v1/orders/o", as: verizon).status == 404)
        #expect(try await number("0000")?["state"] == "assigned")
    }

    @Test(
        "An order that can't be filled writes nothing, as its dry run says",
        arguments: [
            #""count": 11, "endsWith": "000""#, #""count": 40, "consecutive": true"#, #""count": 40"#,
        ]
    )
    func unfilled(search: String) async throws {
        try await api.must(.patch, "/v1/policy", as: root, #"{"settings": {"policy.monthlyFromPool": "30"}}"#)
        let members = #""operation": "allocate", "allOrNothing": true, "matching": {"block": "1212220", \#(search)}"#
        let (trial, real) = (try await order(members + #", "dryRun": true"#), try await order(members))
        #expect(real.json?["state"] == "not-done" && trial.json?["results"] == real.json?["results"], "\(real.text)")
        #expect(try await number("0000")?["version"]?.integer == 0)
        #expect(
            try await order(#""operation": "allocate", "matching": {"areaCode": "212", "count": 30}"#).json?["counts"]?[
                "done"
            ]?.integer == 30
        )
    }

    @Test("An order that loses a race frees its numbers and quota, keeps a reservation, and needs no right to release")
    func lostRace() async throws {
        try await api.must(.patch, "/v1/policy", as: root, #"{"settings": {"policy.monthlyFromPool": "3"}}"#)
        let key = try await api.must(
            .post,
            "/v1/api-keys",
            as: root,
            #"{"name": "k", "ocn": "9104", "scopes": ["allocateNumber"]}"#
        ).json?["token"]?.string
        let reserved = try await api.must(.post, "/v1/numbers/+12122200001/reserve", as: verizon).json
        let members = range + #", "allOrNothing": true"#
        let lost = try await during(members, at: "0002", as: key) {
            try await api.must(.post, "/v1/numbers/+12122200000/allocate", as: api.core.telnyxToken)
        }
        #expect(lost.json?["state"] == "undone" && lost.json?["counts"]?["released"]?.integer == 2, "\(lost.text)")
        #expect(try await number("0001")?["state_until"] == reserved?["state_until"])
        #expect(try await !api.must(.get, "/v1/reports/disconnected", as: verizon).text.contains("2122200002"))

        try await api.must(.post, "/v1/numbers/+12122200002/allocate", as: api.core.telnyxToken)
        #expect(try await api.ask(.get, "/v1/numbers/+12122200002/route").json?["isPorted"] == false)
        #expect(try await order(members, key: "o").json?["counts"]?["done"]?.integer == 0)
        #expect(
            try await order(#""operation": "allocate", "matching": {"areaCode": "415", "count": 3}"#).json?["counts"]?[
                "done"
            ]?.integer == 2
        )
    }

    @Test("The retry of an interrupted order takes its numbers back if another one is gone by then")
    func retryAfterUnknown() async throws {
        let members = range + #", "allOrNothing": true"#
        let (first, registers) = (RegisterKeys.key(RegistryFixture.number("+12122200000")), api.core.registers)
        async let interrupted = during(members, at: "0002") { registers.pause(first) }
        await registers.arrival(first)
        registers.prepare(.unknown(isWritten: false))
        registers.resume(first)
        #expect(try await interrupted.code == "unknown-outcome")
        #expect(try await number("0001")?["state"] == "assigned")
        try await api.must(.post, "/v1/numbers/+12122200000/allocate", as: api.core.telnyxToken)
        #expect(try await order(members, key: "o").json?["state"] == "undone")
        #expect(try await number("0001")?["state"] == "available")
    }

    @Test("A job's dry run counts the routes that it would change")
    func jobRoutes() async throws {
        _ = try await order(range)
        _ = try await order(#""operation": "release", "where": {"areaCode": "212"}, "dryRun": true"#, key: "o")
        #expect(try await job("o")?["routes"]?["lost"]?.integer == 3)
        let listed = try await order(#""operation": "release", "numbers": ["+12122200000"], "dryRun": true"#)
        #expect(listed.json?["routes"]?["lost"]?.integer == 1)
    }

    @Test("An administrator's job for one carrier selects only that carrier's numbers")
    func oneCarrier() async throws {
        _ = try await order(range)
        let release = #""operation": "release", "ocn": "073H", "where": "#
        #expect(try await order(release + #"{"ocn": "9104"}"#, as: root).status == 422)
        #expect(try await order(release + #"{"areaCode": "212"}"#, as: root).status == 202)
        await api.core.registry.jobs.waitForJobs()
        #expect(try await number("0000")?["state"] == "assigned")
    }

    @Test(
        "A null carrier doesn't widen an administrator's order to every carrier",
        arguments: [
            (#""where": {"areaCode": "212"}"#, 422), (#""block": "1212220-0""#, 422),
            (#""range": {"first": "+12122200000", "count": 3}"#, 422),
            (#""where": {"ocn": "073H"}"#, 202), (#""numbers": ["+12122200001"]"#, 200),
        ]
    )
    func nullCarrier(selection: String, status: Int) async throws {
        _ = try await order(range)
        #expect(try await order(#""operation": "release", "ocn": null, "# + selection, as: root).status == status)
        await api.core.registry.jobs.waitForJobs()
        #expect(try await number("0000")?["state"] == "assigned")
    }

    @Test("The dry run of a job that searches for its numbers applies the rule for LRNs")
    func searchingJob() async throws {
        for (lrn, possible) in [("+13129990000", 0), ("+12129990000", 3)] {
            let search = #""matching": {"areaCode": "212", "count": 3}, "fields": {"routingNumber": "\#(lrn)"}"#
            _ = try await order(#""operation": "allocate", "job": true, "dryRun": true, "# + search, key: "\(possible)")
            #expect(try await job("\(possible)")?["counts"]?["possible"] ?? .number("0") == .number("\(possible)"))
        }
    }

    @Test("A refusal ends a job")
    func refusedJob() async throws {
        try await api.must(.post, "/v1/customers", as: verizon, #"{"name": "Acme", "reference": "1001"}"#)
        let key = RegisterKeys.key(RegistryFixture.number("+12122200000"))
        api.core.registers.pause(key)
        _ = try await order(range + #", "job": true, "allOrNothing": true, "fields": {"customer": "1001"}"#, key: "o")
        await api.core.registers.arrival(key)
        try await api.lagging(afterCatchingUp: true).must(.delete, "/v1/customers/1001", as: verizon)
        api.core.registers.resume(key)
        #expect(try await job("o")?["problem"]?.string?.contains("refused") == true)
        #expect(try await number("0000")?["state"] == "available")
    }

    @Test("A retry never reports the numbers of an undone order as done")
    func retryAfterUndo() async throws {
        let members = range + #", "allOrNothing": true"#
        let before = api.core.registers.store
        _ = try await during(members, at: "0002") {
            try await api.must(.post, "/v1/numbers/+12122200000/reserve", as: api.core.telnyxToken)
        }
        try await api.must(.post, "/v1/numbers/+12122200000/release", as: api.core.telnyxToken)
        api.core.registers.fallBehind(to: before)
        #expect(try await order(members, key: "o").json?["counts"]?["done"]?.integer == 0)
        api.core.registers.catchUp()
        #expect(try await order(members, key: "o").json?["counts"]?["released"]?.integer == 3)
        try await api.must(.post, "/v1/numbers/+12122200001/allocate", as: api.core.telnyxToken)
        api.core.clock.advance(days: 1)
        #expect(try await order(members, key: "o").json?["counts"]?["done"]?.integer == 0)
    }

    @Test(
        "A retry finds its numbers at a lagging node without quota, and after its customer has changed",
        arguments: ["", #", "consecutive": true"#]
    )
    func retryAfterSuccess(run: String) async throws {
        try await api.must(.patch, "/v1/policy", as: root, #"{"settings": {"policy.monthlyFromPool": "3"}}"#)
        try await api.must(.post, "/v1/customers", as: verizon, #"{"name": "Acme", "reference": "1001"}"#)
        let members =
            #""operation": "allocate", "allOrNothing": true, "fields": {"customer": "1001"}, "matching": {"block": "1212220", "count": 2\#(run)}"#
        let before = api.core.registers.store
        let first = try await order(members, key: "o").json
        #expect(first?["counts"]?["done"]?.integer == 2)
        api.core.registers.fallBehind(to: before)
        #expect(try await order(members, key: "o").json?["results"] == first?["results"])
        api.core.registers.catchUp()
        try await api.must(.patch, "/v1/customers/1001", as: verizon, #"{"reference": "2002"}"#)
        #expect(try await order(members, key: "o").json?["results"] == first?["results"])
    }

    @Test("A job ends when its key is revoked or an administrator cancels it", arguments: [true, false])
    func stoppedJob(isRevoked: Bool) async throws {
        let key = try await api.must(.post, "/v1/api-keys", as: root, #"{"name": "k", "ocn": "9104"}"#).json
        let members = #""operation": "allocate", "job": true, "range": {"first": "+12122200000", "count": 1001}"#
        _ = try await during(members, at: "0000", as: key?["token"]?.string) {
            let listed = try #require(
                try await api.must(.get, "/v1/orders", as: root).json?["items"]?.elements?.first?["id"]?.string
            )
            for id in ["o", listed] {
                #expect(try await api.must(.get, "/v1/orders/" + id, as: root).json?["state"] == "working")
                #expect(try await api.ask(.delete, "/v1/orders/" + id, as: api.core.telnyxToken).status == 404)
            }
            try await api.must(
                .delete,
                isRevoked ? "/v1/api-keys/\(key?["id"]?.string ?? "")" : "/v1/orders/o",
                as: root
            )
        }
        let ended = try await job("o")
        #expect(
            ended?["state"] == "cancelled"
                && ended?["problem"]?.string?.contains(isRevoked ? "API key" : "administrator") == true
        )
        #expect(try await number("1000")?["state"] == "available")
    }

    @Test("A job leaves a number alone that has gone to another customer since it was listed")
    func movedOn() async throws {
        try await api.must(.post, "/v1/customers", as: verizon, #"{"name": "Acme", "reference": "1001"}"#)
        _ = try await order(range + #", "fields": {"customer": "1001"}"#)
        _ = try await during(#""operation": "release", "where": {"customer": "1001"}"#, at: "0000") {
            try await api.must(.patch, "/v1/numbers/+12122200002", as: verizon, #"{"customer": null}"#)
        }
        #expect(try await job("o")?["counts"]?["done"]?.integer == 2)
        #expect(try await number("0002")?["state"] == "assigned")
    }

    @Test("A finished job's results stay as they were")
    func results() async throws {
        try await api.must(.post, "/v1/numbers/+12122200001/reserve", as: api.core.telnyxToken)
        _ = try await order(range + #", "job": true"#, key: "o")
        let first = try await job("o")?["results"]
        #expect(first?.elements?.map { $0["code"] ?? $0["outcome"] } == ["done", "reserved", "done"])
        try await api.must(.post, "/v1/numbers/+12122200001/release", as: api.core.telnyxToken)
        #expect(try await job("o")?["results"] == first)
    }

    @Test(
        "An administrator's order for one carrier leaves the others' numbers in its range alone",
        arguments: [false, true]
    )
    func oneCarriersRange(isJob: Bool) async throws {
        _ = try await order(range)
        try await api.must(.post, "/v1/numbers/+12122200001/port/hand-over", as: verizon, #"{"ocn": "073H"}"#)
        _ = try await order(
            range.replacing("allocate", with: "release") + #", "ocn": "9104", "job": \#(isJob)"#,
            as: root
        )
        await api.core.registry.jobs.waitForJobs()
        #expect(try await number("0000")?["state"] == "aging")
        #expect(try await number("0001")?["state"] == "assigned")
    }

    @Test("A job that lists its numbers late selects those that matched when it was placed")
    func lateListing() async throws {
        _ = try await order(range + #", "fields": {"tags": ["old"]}"#)
        try await api.must(.post, "/v1/numbers/+12122200003/allocate", as: verizon)
        api.core.registers.prepare(.unknown(isWritten: true))
        #expect(
            try await order(#""operation": "release", "where": {"tag": "old"}"#, key: "o").code == "unknown-outcome"
        )
        api.core.clock.advance(seconds: 1)
        try await api.must(.patch, "/v1/numbers/+12122200002", as: verizon, #"{"cnam": "JANE"}"#)
        try await api.must(.patch, "/v1/numbers/+12122200003", as: verizon, #"{"tags": ["old"]}"#)
        try await api.must(.post, "/v1/numbers/+12122200004/allocate", as: verizon, #"{"tags": ["old"]}"#)
        try await api.must(.get, "/v1/orders/o", as: verizon)
        #expect(try await job("o")?["counts"]?["done"]?.integer == 3)
        for line in ["0003", "0004"] { #expect(try await number(line)?["state"] == "assigned") }
    }

    @Test("A late retry of an order that succeeded reports the numbers that it still has")
    func lateRetry() async throws {
        let members = range + #", "allOrNothing": true"#
        _ = try await order(members, key: "o")
        api.core.clock.advance(days: 1)
        for note in 0..<9 {
            try await api.must(.patch, "/v1/numbers/+12122200000", as: verizon, #"{"notes": "\#(note)"}"#)
        }
        try await api.must(.post, "/v1/numbers/+12122200000/port/hand-over", as: verizon, #"{"ocn": "073H"}"#)
        let retry = try await order(members, key: "o")
        #expect(retry.json?["state"] == "done" && retry.json?["counts"]?["done"]?.integer == 2, "\(retry.text)")
    }
}
