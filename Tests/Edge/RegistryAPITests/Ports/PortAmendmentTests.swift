import Formats
import HTTPTypes
import Numbering
import Registry
import RegistryAPI
import RegistryTestSupport
import Testing

/// The clock starts on a Saturday at noon UTC.
@Suite("Two carriers work out one number and an order alike", .inEachCountry)
struct PortAmendmentTests: MergerFixture {
    enum Kind: CaseIterable {
        case single, order
    }

    let owned: OwnedNumber
    private let start: Timestamp
    private static let hour = 3_600

    private var clock: TestClock { api.core.clock }

    init() async throws {
        owned = try await OwnedNumber()
        start = owned.api.core.clock.now
        for (ocn, name) in [("9104", "verizon"), ("073H", "telnyx")] {
            let contact = #"{"contacts": [{"name": "Desk", "mail": "desk@\#(name).example"}]}"#
            try await api.must(.patch, "/v1/ocns/" + ocn, as: root, contact)
        }
    }

    private func day(_ count: Int) -> Timestamp { start.adding(days: count) }

    /// Requests the number with a wrong account number for the twelfth day, and returns the port's path.
    private func request(_ kind: Kind) async throws -> String {
        guard kind == .single else {
            let body = #"{"accountNumber": "7", "numbers": ["\#(OwnedNumber.number)"], "dueAt": "\#(day(12))"}"#
            let order = try await api.placeOrder(as: owned.telnyx, body)
            return "/v1/port-orders/" + (order["id"]?.string ?? "")
        }
        let path = OwnedNumber.path + "/port"
        try await api.must(.post, path, as: owned.telnyx, #"{"accountNumber": "7"}"#)
        try await move(path, to: day(12), as: owned.telnyx)
        return path
    }

    private func approved(_ kind: Kind) async throws -> String {
        let path = try await request(kind)
        try await api.must(.post, path + "/approve", as: owned.verizon, "{}")
        return path
    }

    private func move(_ path: String, to time: Timestamp, as token: String) async throws {
        try await api.must(.post, path + "/move", as: token, #"{"dueAt": "\#(time)"}"#)
    }

    @discardableResult
    private func remark(_ path: String, _ text: String, as token: String, key: String? = nil) async throws -> Reply {
        try await api.ask(.post, path + "/remark", as: token, #"{"text": "\#(text)"}"#, key: key)
    }

    private func correct(_ path: String, _ account: String, as token: String? = nil) async throws -> Reply {
        try await api.ask(.post, path + "/correct", as: token ?? owned.telnyx, #"{"accountNumber": "\#(account)"}"#)
    }

    private func portNow(_ path: String, as token: String? = nil) async throws -> Reply {
        try await api.ask(.post, path + "/now", as: token ?? owned.telnyx, "{}")
    }

    /// Reads a member of the port, as its gaining carrier.
    private func member(_ name: String, of path: String) async throws -> String? {
        let reply = try await api.must(.get, path, as: owned.telnyx)
        return (reply["number"]?["port"] ?? reply.json)?[name]?.string
    }

    private func time(_ name: String, of path: String) async throws -> Timestamp {
        try #require(try await member(name, of: path).flatMap { Timestamp($0) }, "\(name)")
    }

    private func advance(to time: Timestamp) {
        clock.advance(milliseconds: Int64(time.millisecondsSinceEpoch - clock.now.millisecondsSinceEpoch))
    }

    private func holder() async throws -> String? {
        try await api.must(.get, OwnedNumber.path, as: root)["ocn"]?.string
    }

    private func events() async -> [JSONValue] {
        let page = await api.core.registry.hooks.versions(after: 0, since: .epoch, limit: 1_000)
        return page.deskEvents.compactMap { try? JSONValue(parsing: HookEventBody.content(of: $0, cluster: nil).body) }
    }

    private func desk(_ name: String) throws -> ContactAddress {
        .mail(try #require(MailAddress("desk@\(name).example")))
    }

    // MARK: - Remarks

    @Test("A question and its answer reach the other carrier, and nobody else", arguments: Kind.allCases)
    func conversation(kind: Kind) async throws {
        let (path, third) = (try await request(kind), try await owned.thirdCarrier())
        let deadline = try await member("respondBy", of: path)
        for _ in 0..<2 { try await remark(path, "Whose bill?", as: owned.verizon, key: "k") }
        #expect(await owned.notified(of: "port-remark") == [try desk("telnyx")])
        try await remark(path, "Acme's bill", as: owned.telnyx)
        for (token, other) in [(owned.telnyx, "verizon"), (owned.verizon, "telnyx")] {
            let shown = try await api.must(.get, path, as: token)
            let remarks = shown["conversation"]?.elements?.map { [$0["by"]?.string, $0["text"]?.string] }
            #expect(remarks == [["losing", "Whose bill?"], ["gaining", "Acme's bill"]])
            #expect(shown["otherDesk"]?.elements?.map { $0["mail"]?.string } == ["desk@\(other).example"])
        }
        for token in [owned.acme, third, try await owned.auditor()] {
            for page in [path, OwnedNumber.path, OwnedNumber.path + "/history", "/v1/changes"] {
                let text = try await api.ask(.get, page, as: token).text
                #expect(!text.contains("bill") && !text.contains("desk@"), "\(page)")
            }
            #expect(try await remark(path, "Mine", as: token).status == 403)
        }
        let events = await events()
        #expect(events.map { $0["data"]?["remark"]?["by"]?.string } == ["losing", "gaining"])
        #expect(events.allSatisfy { $0["type"] == "port.remark" && $0["data"]?["remark"]?["path"]?.string == path })
        #expect(try await member("respondBy", of: path) == deadline)
        let names = await api.noticeNames()
        #expect(names.count { $0 == "port-remark" } == 2)
    }

    @Test("Remarks are limited, and one carrier can't use up the other's", arguments: Kind.allCases)
    func limits(kind: Kind) async throws {
        let path = try await request(kind)
        for text in ["", " ", #"one\ntwo"#, String(repeating: "x", count: 501)] {
            #expect(try await remark(path, text, as: owned.telnyx).status == 422)
        }
        for _ in 0..<10 {
            #expect(try await remark(path, String(repeating: "x", count: 500), as: owned.telnyx).status < 300)
        }
        #expect(try await remark(path, "More", as: owned.telnyx).text.contains("you have made 10 remarks"))
        let wide = String(repeating: "📞", count: 500)
        for _ in 0..<2 { try await remark(path, wide, as: owned.verizon) }
        #expect(try await remark(path, wide, as: owned.verizon).text.contains("doesn't fit"))
        #expect(try await remark(path, "Enough", as: owned.verizon).status < 300)
        try await api.must(.post, path + "/cancel", as: owned.telnyx, "{}")
        #expect(try await remark(path, "Too late", as: owned.verizon)["code"] == "port-state")
        clock.advance(days: 31)
        #expect(try await api.must(.get, path, as: owned.telnyx)["otherDesk"] == nil)
    }

    @Test("The carriers can talk about a rejection until it is too old to resubmit", arguments: Kind.allCases)
    func afterRejection(kind: Kind) async throws {
        let path = try await request(kind)
        try await api.must(.post, path + "/reject", as: owned.verizon, #"{"cause": "account-number-mismatch"}"#)
        clock.advance(seconds: 1)
        #expect(try await remark(path, "Which account?", as: owned.telnyx).status < 300)
        #expect(await owned.notified(of: "port-remark") == [try desk("verizon")])
        #expect(await api.noticeNames(since: clock.now) == ["port-remark"])
        #expect(await events().map { $0["type"] } == ["port.remark"])
        func mark() async throws -> String? {
            let queue = try await api.must(.get, "/v1/port-queue?view=closed", as: owned.verizon)
            return queue["items"]?.elements?.first?["lastRemarkBy"]?.string
        }
        #expect(try await mark() == "gaining")
        #expect(try await api.must(.get, path, as: owned.verizon).text.contains("Which account?"))
        #expect(try await member("state", of: path) == "rejected")
        #expect(try await correct(path, "acme")["code"] == "port-state")
        clock.advance(days: 30)
        #expect(try await remark(path, "Too late", as: owned.verizon)["code"] == "port-state")
        #expect(try await mark() == nil)
        try await api.must(.post, (kind == .order ? path : OwnedNumber.path) + "/erase", as: root)
        #expect(try await !api.must(.get, path, as: owned.telnyx).text.contains("Which account?"))
    }

    @Test("Remarks are erased with the port's details", arguments: Kind.allCases)
    func erasure(kind: Kind) async throws {
        let path = try await approved(kind)
        try await remark(path, "Whose bill?", as: owned.verizon)
        let queue = try await api.must(.get, "/v1/port-queue", as: owned.telnyx)
        #expect(queue["items"]?.elements?.first?["lastRemarkBy"] == "losing")
        await api.passDueDate()
        #expect(try await api.must(.get, path, as: owned.telnyx).text.contains("Whose bill?"))
        try await api.must(.post, (kind == .order ? path : OwnedNumber.path) + "/erase", as: root)
        #expect(try await !api.must(.get, path, as: owned.telnyx).text.contains("Whose bill?"))
    }

    // MARK: - Corrections

    @Test("A correction gives the losing carrier its whole time again, and shows no verdict", arguments: Kind.allCases)
    func correction(kind: Kind) async throws {
        let path = try await request(kind)
        let first = try await time("respondBy", of: path)
        advance(to: first.adding(milliseconds: -60_000))
        #expect(try await api.must(.get, path, as: owned.verizon)["verdict"] == "wrong-account")
        #expect(try await correct(path, "acme", as: owned.verizon).status == 403)
        let corrected = try await correct(path, "acme")
        #expect(corrected.status < 300 && !corrected.text.contains("verdict"), "\(corrected.text)")
        #expect(try await time("respondBy", of: path) == first.adding(days: 1))
        #expect(try record(OwnedNumber.number).port?.respondBy == first.adding(days: 1))
        #expect(try await api.must(.get, path, as: owned.verizon)["verdict"] == "match")
        #expect(await owned.notified(of: "port-corrected") == [try desk("verizon")])
        try await api.must(.post, path + "/approve", as: owned.verizon, "{}")
        #expect(try await correct(path, "8")["code"] == "port-state")
    }

    @Test("Three corrections are the limit, and repeating the present details is none", arguments: Kind.allCases)
    func guesses(kind: Kind) async throws {
        let path = try await request(kind)
        for account in ["7", "1", "2", "3", "3"] { #expect(try await correct(path, account).status < 300) }
        #expect(try await correct(path, "4").text.contains("more than 3 times"))
        #expect(try await api.ask(.post, path + "/correct", as: owned.telnyx, "{}").status == 422)
    }

    @Test("A late correction delays a single port that would be due before the answer")
    func lateCorrection() async throws {
        let path = OwnedNumber.path + "/port"
        try await api.must(.post, path, as: owned.telnyx, #"{"accountNumber": "7"}"#)
        advance(to: try await time("respondBy", of: path).adding(milliseconds: -60_000))
        #expect(try await correct(path, "acme").status < 300)
        clock.advance(seconds: 12 * Self.hour)
        #expect(try await holder() == "9104")
        #expect(try await time("dueAt", of: path) >= time("respondBy", of: path))
    }

    // MARK: - Dates

    @Test("A single port's agreed date stands until an earlier one is accepted", arguments: ["silence", "no", "yes"])
    func earlierDate(answer: String) async throws {
        let path = try await request(.single)
        try await api.must(.post, path + "/approve", as: owned.verizon, "{}")
        try await move(path, to: day(1), as: owned.telnyx)
        #expect(try await time("dueAt", of: path) == day(12))
        #expect(await api.core.registry.portQueue.counts(for: api.core.verizonCaller)?.attention == 1)
        #expect(await owned.notified(of: "port-order-date-proposed") == [try desk("verizon")])
        #expect(try await api.ask(.post, path + "/move", as: owned.verizon, #"{"dueAt": "\#(day(2))"}"#).status == 422)
        if answer != "silence" { try await move(path, to: day(answer == "yes" ? 1 : 12), as: owned.verizon) }
        if answer == "silence" { advance(to: day(1)) }
        #expect(try await member("proposedDueAt", of: path) == nil)
        await api.passDueDate()
        #expect(try record(OwnedNumber.number).port?.changedAt == day(answer == "yes" ? 1 : 12))
        #expect(try await holder() == "073H")
    }

    @Test("A corrected order that is moved to the end of its time to answer isn't auto-approved")
    func correctedAndMoved() async throws {
        let path = try await request(.order)
        for account in ["1", "2", "3"] {
            advance(to: try await time("respondBy", of: path).adding(milliseconds: -300_000))
            #expect(try await correct(path, account).status < 300)
        }
        let deadline = try await time("respondBy", of: path)
        advance(to: deadline.adding(milliseconds: -300_000))
        try await move(path, to: deadline.adding(milliseconds: 60_000), as: owned.telnyx)
        clock.advance(days: 1)
        #expect(try await member("state", of: path) == "expired")
        #expect(try await holder() == "9104")
    }

    @Test("A single port keeps its later date when it is resubmitted", arguments: [false, true])
    func keptDate(hasPIN: Bool) async throws {
        let path = OwnedNumber.path + "/port"
        if hasPIN {
            _ = try await owned.pin(as: owned.verizon)
            _ = try await owned.port(with: owned.pin(as: owned.verizon))
            try await move(path, to: day(12), as: owned.telnyx)
            for verb in ["/cancel", "/resubmit"] { try await api.must(.post, path + verb, as: owned.telnyx, "{}") }
        } else {
            _ = try await request(.single)
            try await api.must(.post, path + "/reject", as: owned.verizon, #"{"cause": "account-number-mismatch"}"#)
            try await api.must(.post, path + "/resubmit", as: owned.telnyx, #"{"accountNumber": "acme"}"#)
        }
        #expect(try await time("dueAt", of: path) == day(12))
    }

    // MARK: - Port now

    @Test("Port now works from the start of the agreed day, as the owner was told", arguments: Kind.allCases)
    func onTheDay(kind: Kind) async throws {
        let path = try await request(kind)
        #expect(try await portNow(path)["code"] == "port-state")
        try await api.must(.post, path + "/approve", as: owned.verizon, "{}")
        let earliest = try await time("portNowFrom", of: path)
        let zone = api.core.registry.ports.calendar(of: RegistryFixture.number(OwnedNumber.number)).zone
        #expect(zone.clock(earliest).hasPrefix("2026-02-12 00:01"))
        let notices = await api.core.registry.messages.notices(since: .epoch, seen: []).flatMap(\.notices)
        let told = notices.last { $0.address == MailAddress("cat@acme.example").map(ContactAddress.mail) }
        #expect(told?.advice?.earlyStart == .from(zone.words(earliest)))

        advance(to: earliest.adding(milliseconds: -1))
        #expect(try await portNow(path)["code"] == "port-too-early")
        advance(to: earliest)
        let customer = try await AccountTests.logIn(api, "cat@acme.example")
        for token in [owned.verizon, customer] { #expect(try await portNow(path, as: token).status == 403) }
        #expect(try await portNow(path).status < 300)
        #expect(try await holder() == (kind == .single ? "073H" : "9104"))
        clock.advance(seconds: 60)
        #expect(try await holder() == "073H")
        for _ in 0..<3 { await api.core.registry.portOrders.workOnce() }
        #expect(
            Set(await api.noticeNames(since: earliest)) == [kind == .single ? "port-completed" : "port-order-completed"]
        )
    }

    @Test(
        "A dry run of Port now shows nothing about the subscriber",
        arguments: ["dryRun=true", "dryRun=true&preview=true"]
    )
    func triedOut(query: String) async throws {
        try await api.must(.patch, OwnedNumber.path, as: owned.verizon, #"{"location": "Back office"}"#)
        let path = try await approved(.single)
        advance(to: try await time("portNowFrom", of: path))
        let tried = try await api.ask(.post, path + "/now?" + query, as: owned.telnyx, "{}")
        #expect(tried.status < 300 && !tried.text.contains("Back office"), "\(tried.text)")
        #expect(try await holder() == "9104")
        #expect(try await portNow(path).text.contains("Back office"))
    }

    @Test("After an earlier date, the owner still has a day to stop the port", arguments: Kind.allCases)
    func afterEarlierDate(kind: Kind) async throws {
        let path = try await approved(kind)
        for token in [owned.telnyx, owned.verizon] {
            try await move(path, to: day(1).adding(milliseconds: 7_200_000), as: token)
        }
        let earliest = try await time("portNowFrom", of: path)
        #expect(earliest >= day(1) && earliest < day(1).adding(milliseconds: 1_000))
        advance(to: day(1).adding(milliseconds: -1))
        #expect(try await portNow(path)["code"] == "port-too-early")
        advance(to: earliest)
        #expect(try await portNow(path).status < 300)
    }

    @Test("A date that was too soon for a hold period doesn't take it from a later date")
    func twoDates() async throws {
        let body = #"{"numbers": ["\#(OwnedNumber.number)"], "dueAt": "\#(start.adding(milliseconds: 120_000))"}"#
        let path =
            "/v1/port-orders/"
            + (try await api.placeOrder(as: owned.telnyx, body)["id"]?.string ?? "")
        try await move(path, to: start.adding(milliseconds: 36_000_000), as: owned.telnyx)
        try await api.must(.post, path + "/approve", as: owned.verizon, "{}")
        clock.advance(seconds: Self.hour)
        #expect(try await portNow(path)["code"] == "port-too-early")
    }

    @Test("An unanswered port that is moved back to its deadline isn't auto-approved")
    func movedBack() async throws {
        let path = try await request(.single)
        let deadline = try await time("respondBy", of: path)
        advance(to: deadline.adding(milliseconds: -120_000))
        try await move(path, to: deadline, as: owned.telnyx)
        await api.passDueDate()
        #expect(try await api.must(.get, path, as: owned.telnyx)["status"] == "expired")
    }

    @Test("A resubmitted port gives its owner a day again")
    func restored() async throws {
        let path = try await approved(.single)
        advance(to: try await time("portNowFrom", of: path))
        for verb in ["/cancel", "/resubmit"] { try await api.must(.post, path + verb, as: owned.telnyx, "{}") }
        try await api.must(.post, path + "/approve", as: owned.verizon, "{}")
        #expect(try await portNow(path)["code"] == "port-too-early")
    }

    @Test("No date and no Port now shortens a hold period", arguments: Kind.allCases)
    func holdPeriod(kind: Kind) async throws {
        _ = try await owned.pin(as: owned.verizon)
        let pin = try await owned.pin(as: owned.verizon)
        var path = OwnedNumber.path + "/port"
        if kind == .single {
            _ = try await owned.port(with: pin)
        } else {
            let body = #"{"pin": "\#(pin)", "numbers": ["\#(OwnedNumber.number)"], "dueAt": "\#(day(2))"}"#
            path =
                "/v1/port-orders/"
                + (try await api.placeOrder(as: owned.telnyx, body)["id"]?.string ?? "")
        }
        let early = #"{"dueAt": "\#(day(1).adding(milliseconds: -1))"}"#
        #expect(try await api.ask(.post, path + "/move", as: owned.telnyx, early).status == 422)
        try await move(path, to: day(1).adding(milliseconds: 7_200_000), as: owned.telnyx)
        advance(to: day(1).adding(milliseconds: -1))
        #expect(try await portNow(path)["code"] == "port-too-early")
        advance(to: day(1).adding(milliseconds: 1))
        #expect(try await portNow(path).status < 300)
    }

    @Test("One number of an order can't take the order's steps")
    func numberOfOrder() async throws {
        try await allocate("\(home)2127360009")
        let path = try await api.orderPort(of: [OwnedNumber.number, "\(home)2127360009"], as: owned.telnyx)
        try await api.must(.post, path + "/approve", as: owned.verizon, "{}")
        advance(to: try await time("portNowFrom", of: path))
        let refused = try await portNow(OwnedNumber.path + "/port")
        #expect(refused["code"] == "port-ordered" && refused.text.contains("Use the order's ID"))
    }

    // MARK: - Reversals

    @Test("A request to reverse a port and its answer are webhook events")
    func reversal() async throws {
        _ = try await owned.port(with: owned.pin(as: owned.verizon))
        let id = try await api.must(.post, OwnedNumber.path + "/port/reverse", as: owned.verizon, "{}")["id"]?.string
        let path = "/v1/port-reversals/" + (id ?? "")
        try await api.must(.post, path + "/reject", as: owned.telnyx, "{}")
        let events = await events()
        #expect(events.map { $0["data"]?["reversal"]?["state"]?.string } == ["requested", "declined"])
        #expect(events.allSatisfy { $0["type"] == "port.reversal" && $0["data"]?["reversal"]?["path"]?.string == path })
    }
}
