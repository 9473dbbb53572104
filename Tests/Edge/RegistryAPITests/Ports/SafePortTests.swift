import Formats
import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Testing

/// Each test runs for a port of one number and for an order.
@Suite("A port takes no number by mistake", .inEachCountry)
struct SafePortTests: MergerFixture {
    let owned: OwnedNumber
    /// Two of Acme's numbers, and one of Bolt.
    private let numbers = (1...3).map { "\(home)212736000\($0)" }

    init() async throws {
        owned = try await OwnedNumber()
        try await allocate(numbers[1], #"{"customer": "acme"}"#)
        try await allocate(numbers[2], #"{"customer": "bolt"}"#)
    }

    /// Returns the port's path.
    @discardableResult
    private func request(_ count: Int, _ details: String = #""accountNumber": "acme""#) async throws -> String {
        guard count > 1 else {
            try await api.must(.post, OwnedNumber.path + "/port", as: owned.telnyx, "{\(details)}")
            return OwnedNumber.path + "/port"
        }
        let body =
            #"{\#(details), "numbers": \#(numbers[..<count]), "dueAt": "\#(api.core.clock.now.adding(days: 12))"}"#
        return "/v1/port-orders/"
            + (try await api.placeOrder(as: owned.telnyx, body)["id"]?.string ?? "")
    }

    /// Lets the nodes work until the deadline, and returns the numbers that port.
    private func ported() async throws -> [String] {
        for time in [
            api.core.clock.now.adding(milliseconds: 600_000), try #require(record(numbers[0]).port?.respondBy),
        ] {
            advance(to: time)
            await api.core.registry.runDueWork()
        }
        await api.passDueDate()
        return try numbers.filter { try record($0).ocn == RegistryFixture.telnyx }
    }

    private func advance(to time: Timestamp) {
        api.core.clock.advance(
            seconds: .init(
                (Int64(time.millisecondsSinceEpoch) - Int64(api.core.clock.now.millisecondsSinceEpoch) + 999) / 1_000
            )
        )
    }

    @Test(
        "Silence approves only a request that names the account",
        arguments: [
            (#""accountNumber": "0-ACME""#, true), (#""accountNumber": "acme", "name": "Bob Smith""#, true),
            (#""accountNumber": "9999""#, false), (#""name": "Acme""#, false), (#""postalCode": "10025""#, false),
        ],
        [1, 2]
    )
    func silence(request given: (details: String, ports: Bool), count: Int) async throws {
        try await request(count, given.details)
        #expect(try await ported() == (given.ports ? Array(numbers[..<count]) : []))
        let port = try record(numbers[0]).port
        #expect(port?.state == (given.ports ? .completed : .rejected))
        #expect(port?.cause == (given.ports ? nil : .accountNumberMismatch))
        #expect(await api.noticeNames().contains(count == 1 ? "port-rejected" : "port-order-stopped") == !given.ports)
    }

    @Test("Silence leaves a neighbor's number, unless its carrier has approved that", arguments: [false, true])
    func neighbor(isApproved: Bool) async throws {
        let path = try await request(3)
        if isApproved {
            try await api.must(.post, path + "/approve", as: owned.verizon, #"{"numbers": ["\#(numbers[2])"]}"#)
        }
        #expect(try await ported() == Array(numbers[..<(isApproved ? 3 : 2)]))
    }

    @Test("Until the deadline, nothing that is stored depends on the verdict", arguments: [1, 2])
    func noGuessing(count: Int) async throws {
        let path = try await request(count, #""accountNumber": "9999""#)
        let respondBy = try #require(record(numbers[0]).port?.respondBy)
        advance(to: respondBy.adding(milliseconds: -2_000))
        await api.core.registry.runDueWork()
        #expect(try record(numbers[0]).port?.state == .requested)
        try await api.must(.post, path + "/approve", as: owned.verizon, "{}")
        await api.passDueDate()
        #expect(try record(numbers[0]).ocn == RegistryFixture.telnyx)
    }

    @Test("A late change of date doesn't let an order escape its verdict")
    func lateDate() async throws {
        let (body, later) = (
            #"{"numbers": \#(numbers), "dueAt": "\#(api.core.clock.now.adding(days: 11))"}"#,
            api.core.clock.now.adding(days: 12)
        )
        let placed = try await api.placeOrder(as: owned.telnyx, body)
        let path = "/v1/port-orders/" + (placed["id"]?.string ?? "")
        let respondBy = try #require(record(numbers[0]).port?.respondBy)
        let early = try await api.must(
            .post,
            path + "/move",
            as: owned.telnyx,
            #"{"dueAt": "\#(respondBy.adding(milliseconds: 3_600_000))"}"#
        )
        advance(to: respondBy.adding(milliseconds: -2_000))
        await api.core.registry.runDueWork()
        let moved = try await api.must(.post, path + "/move", as: owned.telnyx, #"{"dueAt": "\#(later)"}"#)
        #expect(early["silence"] == "refuses" && moved["silence"] == "approves")
        let extended = try #require(moved["respondBy"]?.string.flatMap { Timestamp($0) })
        #expect(extended >= respondBy.adding(days: 1))
        advance(to: extended.adding(milliseconds: -2_000))
        await api.core.registry.runDueWork()
        advance(to: extended)
        await api.core.registry.runDueWork()
        let shown = try await api.must(.get, path, as: owned.telnyx)
        #expect(shown["state"] == "rejected", "\(shown.text)")
    }

    @Test("Without a verdict, silence approves one business day later", arguments: [1, 2])
    func noVerdict(count: Int) async throws {
        try await request(count, #""accountNumber": "9999""#)
        let respondBy = try #require(record(numbers[0]).port?.respondBy)
        api.core.clock.advance(seconds: 600)
        await api.core.registry.runDueWork()
        let end = api.core.registry.ports.calendar(of: RegistryFixture.number(numbers[0])).end(
            ofBusinessDays: 1,
            after: respondBy
        )
        #expect(end >= respondBy.adding(milliseconds: 23 * 3_600_000) && end <= respondBy.adding(days: 5))
        for (time, isWaiting) in [(end.adding(milliseconds: -2_000), true), (end, false)] {
            advance(to: time)
            await api.core.registry.ports.completeDue()
            for _ in 0..<2 { await api.core.registry.portOrders.workOnce() }
            #expect(try (record(numbers[0]).port?.state == .requested) == isWaiting)
        }
        await api.passDueDate()
        #expect(try record(numbers[0]).ocn == RegistryFixture.telnyx)
        #expect(try #require(record(numbers[0]).port?.dueAt) >= end)
    }

    @Test(
        "The carrier's lock or cancellation stops a port until its last minute",
        arguments: ["lock", "port/cancel"],
        [1, 2]
    )
    func stop(step: String, count: Int) async throws {
        let path = try await request(count)
        try await api.must(.post, path + "/approve", as: owned.verizon, "{}")
        advance(to: try #require(record(numbers[0]).port?.dueAt).adding(milliseconds: -70_000))
        let scope = step == "lock" ? "lockNumber" : "cancelPort"
        let key = try await api.makeKey(#""ocn": "9104", "role": "carrier", "scopes": ["\#(scope)"],"#, as: root)
        try await api.must(.post, OwnedNumber.path + "/" + step, as: key.token, "{}")
        if step == "lock" {
            #expect(try await api.ask(.post, OwnedNumber.path + "/port/resubmit", as: owned.telnyx, "{}").status == 409)
        }

        await api.passDueDate()
        #expect(try numbers.filter { try record($0).ocn == RegistryFixture.telnyx } == Array(numbers[1..<count]))
        let port = try record(numbers[0]).port
        #expect(port?.state == .cancelled && port?.changedBy == .losing)
    }

    @Test("A lock in an order's last minute is refused")
    func lateLock() async throws {
        try await api.must(.post, try await request(2) + "/approve", as: owned.verizon, "{}")
        advance(to: try #require(record(numbers[0]).port?.dueAt).adding(milliseconds: -30_000))
        #expect(try await api.ask(.post, OwnedNumber.path + "/lock", as: owned.verizon, "{}").code == "port-too-late")
    }

    @Test("A bulk lock and a job stop ports too", arguments: [false, true], [1, 2])
    func bulkLock(isJob: Bool, count: Int) async throws {
        try await request(count)
        let selection = isJob ? #""job": true, "where": {"all": true}"# : #""numbers": \#(numbers)"#
        try await api.must(.post, "/v1/orders", as: owned.verizon, #"{"operation": "lock", \#(selection)}"#)
        await api.core.registry.runDueWork()
        #expect(try await ported() == [])
    }
}
