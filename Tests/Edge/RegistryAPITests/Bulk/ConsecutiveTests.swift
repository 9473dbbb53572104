import Formats
import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Testing
import Wire

@Suite("Runs of consecutive numbers")
struct ConsecutiveTests {
    private let api: APIFixture

    init() async throws {
        api = try await APIFixture()
        for line in [1003, 1010, 1018] { try await take(line) }
    }

    private func take(_ line: Int) async throws {
        try await api.must(.post, "/v1/numbers/+1212220\(line)/allocate", as: api.core.telnyxToken, "{}")
    }

    private func order(_ count: Int = 10, _ more: String = "") async throws -> JSONValue {
        let matching = #"{"block": "1212220-1", "count": \#(count), "consecutive": true}"#
        let body = #"{"operation": "allocate", "matching": \#(matching)\#(more)}"#
        return try await api.ask(.post, "/v1/orders", as: api.core.verizonToken, body, key: "run").json ?? .null
    }

    private func lines(_ rows: JSONValue?) -> [Int] {
        (rows?.elements ?? []).compactMap { Int($0["number"]?.string?.suffix(4) ?? "") }
    }

    private func state(_ line: Int) async throws -> String {
        try await api.ask(.get, "/v1/numbers/+1212220\(line)/state").text
    }

    @Test("A search finds the first run, or nothing")
    func find() async throws {
        let path = "/v1/available?block=1212220-1&consecutive="
        #expect(lines(try await api.ask(.get, path + "10")["items"]) == Array(1019...1028))
        #expect(lines(try await api.ask(.get, path + "7")["items"]) == Array(1011...1017))
        #expect(try await api.ask(.get, path + "990")["items"] == .array([]))
    }

    @Test("An order takes the first run, and its retry takes no other")
    func allocate() async throws {
        #expect(lines(try await order(10, #", "dryRun": true"#)["results"]) == Array(1019...1028))
        #expect(try await state(1019) == "available")
        for _ in 0..<2 {
            let report = try await order()
            #expect(lines(report["results"]) == Array(1019...1028) && report["counts"]?["done"] == .number("10"))
        }
        #expect(try await state(1029) == "available")
    }

    @Test("An order takes nothing if no run is long enough, or if it would be a job")
    func refused() async throws {
        #expect(try await order(990)["field"] == "count")
        #expect(try await order(1_001)["field"] == "consecutive")
        #expect(try await order(10, #", "job": true"#)["field"] == "consecutive")
        #expect(try await state(1019) == "available")
    }

    @Test("A retry does not report a run as allocated after the order gave it up")
    func givenUp() async throws {
        let key = RegisterKeys.key(RegistryFixture.number("+12122201024"))
        api.core.registers.pause(key)
        // No other run in the block is this long.
        async let placed = order(981)
        await api.core.registers.arrival(key)
        try await api.must(.post, "/v1/numbers/+12122201021/reserve", as: api.core.telnyxToken, #"{"days": 1}"#)
        api.core.registers.resume(key)
        #expect(try await placed["state"] == "undone")
        api.core.clock.advance(days: 2)
        #expect(try await order(981)["state"] == "undone")
    }

    @Test("A late retry leaves a run in service, even if one of its numbers has forgotten the order")
    func lateRetry() async throws {
        #expect(try await order()["state"] == "done")
        for day in 1...RequestRing.capacity + 2 {
            api.core.clock.advance(days: 1)
            let body = #"{"cnam": "DAY \#(day)"}"#
            try await api.must(.patch, "/v1/numbers/+12122201020", as: api.core.verizonToken, body)
        }
        try await api.must(.post, "/v1/numbers/+12122201020/release", as: api.core.verizonToken, "{}")
        let report = try await order()
        #expect(lines(report["results"]) == Array(1019...1028))
        #expect(try await state(1019) == "assigned")
        #expect(try await state(1029) == "available")
    }

    @Test("A run is found whole wherever a page's work ends", arguments: Array(stride(from: 160, to: 260, by: 11)))
    func paging(steps: Int) async throws {
        var limits = RegistryFixture.limits
        limits.searchSteps = steps
        let core = try await RegistryFixture(limits: limits)
        let world = try await CustomerWorld(core)
        let taken = stride(from: 1000, through: 1096, by: 8).map { RegistryFixture.number("+1212220\($0)") }
        let others = JobSpec(operation: .allocate, selection: .numbers(taken))
        _ = try await core.registry.jobs.place(others, world.request(core.telnyxCaller))
        var query = AvailableQuery(place: .block(RegistryFixture.block("1212220-1")), limit: 10)
        query.isConsecutive = true
        var found: [TelephoneNumber] = []
        for _ in 0..<20 where found.isEmpty {
            let page = try await core.registry.freeNumbers.find(query, caller: nil)
            (found, query.cursor) = (page.items, page.next)
        }
        #expect(found.map(\.value) == Array(12_122_201_097...12_122_201_106))
    }

    /// The order checks its numbers in ascending order and waits at 1024, so it has checked 1021 and not yet 1027.
    @Test(
        "An order that loses a race takes another run",
        arguments: [(1021, 1029), (1027, 1028)]
    )
    func race(lost: Int, start: Int) async throws {
        let key = RegisterKeys.key(RegistryFixture.number("+12122201024"))
        api.core.registers.pause(key)
        async let placed = order()
        await api.core.registers.arrival(key)
        try await take(lost)
        api.core.registers.resume(key)
        let report = try await placed
        #expect(lines(report["results"]) == Array(start..<start + 10) && report["counts"]?["done"] == .number("10"))
        #expect(try await state(1019) == "available")
        #expect(lines(try await order()["results"]) == Array(start..<start + 10))
    }
}
