import Formats
import HTTPTypes
import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Testing
import Wire

@Suite("Whose number it is")
struct TenureTests {
    private let owned: OwnedNumber
    private let path = OwnedNumber.path
    private let key = RegisterKeys.key(RegistryFixture.number(OwnedNumber.number))
    private var api: APIFixture { owned.api }
    private var root: String { owned.root }

    init() async throws {
        owned = try await OwnedNumber()
    }

    private func record() throws -> NumberRecord {
        try NumberRecord(decoding: try #require(api.core.registers.local(key)).version.content)
    }

    private func mail(_ text: String) throws -> ContactAddress { .mail(try #require(MailAddress(text))) }

    /// Whether any stored version of any record has the text.
    private func isStored(_ text: String) async -> Bool {
        await !api.core.registers.keys(withContent: { String(decoding: $0, as: UTF8.self).contains(text) }).isEmpty
    }

    private func handOver() async throws {
        try await api.must(.post, path + "/port/hand-over", as: owned.verizon, #"{"ocn": "073H"}"#)
        api.core.clock.advance(seconds: 60)
    }

    private func reverse() async throws {
        #expect(try await api.must(.post, path + "/port/reverse", as: root, "{}")["state"]?.string == "completed")
    }

    /// Invites a subscriber, who accepts, and returns the session.
    @discardableResult
    private func invite(as carrier: String) async throws -> String {
        api.core.clock.advance(seconds: 61)
        try await api.must(.post, path + "/invite", as: carrier)
        try #require(try await api.redeemLastCode(at: path).status == 200)
        return try await api.logIn("number", OwnedNumber.number)
    }

    private func setContact(_ address: String, as token: String) async throws {
        api.core.clock.advance(seconds: 61)
        try await api.must(.post, path + "/contact", as: token, #"{"mail": "\#(address)"}"#)
        try await api.must(.post, path + "/contact/verify", as: token, #"{"code": "\#(api.lastCode ?? "")"}"#)
    }

    /// Has Telnyx give the number to a customer with a user, under another name.
    private func giveToOtherCustomer() async throws {
        let customer = try await api.makeCustomer(as: owned.telnyx)
        try #require(try await api.addUser("dan@dune.example", to: customer, as: owned.telnyx).status == 201)
        try await api.must(.patch, path, as: owned.telnyx, #"{"customer": "\#(customer)"}"#)
        try await api.must(.patch, path, as: owned.telnyx, #"{"cnam": "DUNE", "location": "2 Dune Road"}"#)
    }

    /// The history and every past version, as far as the reader gets them.
    private func past(as token: String) async throws -> String {
        var text = try await api.must(.get, path + "/history", as: token).text
        for version in 1...(try #require(api.core.registers.local(key)).version.number) {
            text += try await api.ask(.get, path + "?version=\(version)", as: token).text
        }
        return text
    }

    private func eraser(_ ocn: String) async throws -> String {
        try await api.makeKey(#""ocn": "\#(ocn)", "role": "carrier", "scopes": ["eraseData"],"#, as: root).token
    }

    private func applyRetention(after days: Int) async {
        api.core.clock.advance(days: days)
        await api.core.registry.numbers.expireDue()
        #expect(await api.core.registry.erasures.applyRetention(days: 1))
    }

    // MARK: - Restoration

    @Test("A reversal does not undo the subscriber's own changes", arguments: [true, false], [true, false])
    func ownChanges(isReplaced: Bool, isGivenAway: Bool) async throws {
        let subscriber = try await invite(as: owned.verizon)
        try await setContact("old@home.example", as: subscriber)
        try await handOver()
        if isReplaced {
            try await setContact("new@home.example", as: subscriber)
        } else {
            try await api.must(.delete, path + "/contact/mail", as: subscriber)
        }
        try await api.must(.patch, path, as: subscriber, #"{"cnam": "ACME HELP"}"#)
        if isGivenAway { try await giveToOtherCustomer() }
        try await api.must(.post, path + "/erase", as: root)
        try await reverse()
        let expected = isReplaced ? [try mail("new@home.example")] : []
        #expect(try record().contacts.addresses == expected)
        #expect(try record().location == "1 Acme Way" && record().cnam == "ACME HELP")
        let told = await owned.notified(of: "port-reversal-completed")
        #expect(try told.isSuperset(of: expected) && !told.contains(mail("old@home.example")))
    }

    @Test("A contact does not survive a reversal if it was added after a password reset at the gaining carrier")
    func contactAfterReset() async throws {
        try await setContact("old@home.example", as: try await invite(as: owned.verizon))
        try await handOver()
        try #require(try await api.ask(.post, path + "/reset").status < 300)
        try #require(try await api.redeemLastCode(at: path).status == 200)
        try await setContact("thief@away.example", as: try await api.logIn("number", OwnedNumber.number))
        try await reverse()
        #expect(try record().contacts.addresses == [])
    }

    @Test("A removed contact stays removed if the version that removed it is erased or lost", arguments: [true, false])
    func hiddenRemoval(isErased: Bool) async throws {
        let subscriber = try await invite(as: owned.verizon)
        try await setContact("old@home.example", as: subscriber)
        try await handOver()
        try await api.must(.delete, path + "/contact/mail", as: subscriber)
        let removal = try #require(api.core.registers.local(key)).version.number
        try await giveToOtherCustomer()
        if isErased {
            try await api.must(.post, path + "/erase", as: root)
        } else {
            api.core.registers.forget(key, version: removal)
        }
        try await reverse()
        #expect(try record().contacts.addresses == [] && record().cnam == "ACME SALES")
    }

    @Test("A later port that failed does not prevent a reversal", arguments: [true, false])
    func failedLaterPort(isAskedEarlier: Bool) async throws {
        try await api.must(
            .post,
            "/v1/ocns",
            as: root,
            #"{"ocn": "6529", "company": "T-Mobile", "routingNumber": "\#(home)4159990000", "declinesSubscriberPorts": false}"#
        )
        let third = try await api.makeKey(#""ocn": "6529", "role": "carrier","#, as: root).token
        try await handOver()
        if isAskedEarlier { try await api.must(.post, path + "/port/reverse", as: owned.verizon, "{}") }
        try await api.must(.post, path + "/port", as: third, "{}")
        #expect(try await api.ask(.post, path + "/port/reverse", as: root, "{}").code == "port-state")
        try await api.must(.post, path + "/port/cancel", as: third)
        #expect(try await api.ask(.post, path + "/port/reverse", as: third, "{}").status == 403)
        try await api.must(.post, path + "/port/reverse", as: owned.verizon, "{}")
        let agreed = try await api.must(.post, path + "/port/reverse", as: owned.telnyx, "{}")
        #expect(agreed["state"]?.string == "completed")
        let after = try record()
        #expect(after.ocn == RegistryFixture.verizon && after.customer != nil)
        #expect(after.port?.isReversed == true && after.port?.gaining == RegistryFixture.telnyx)
    }

    @Test("Requests on two nodes that don't know of each other are an agreement")
    func simultaneousRequests() async throws {
        try await handOver()
        let peer = await api.core.peer(NodeID(2))
        peer.registers.fallBehind()
        try await api.must(.post, path + "/port/reverse", as: owned.verizon, "{}")
        let request = RegistryFixture.request("second", api.core.telnyxCaller)
        _ = try await peer.registry.portReversals.request(.number(try record().number), cause: .other, request)
        peer.registers.catchUp()
        let list = try await api.must(.get, "/v1/port-reversals", as: root)["items"]?.elements
        #expect(list?.map { $0["state"] } == ["completed"])
        #expect(try record().ocn == RegistryFixture.verizon)
    }

    @Test("A reversed order says so, and a request for one of its numbers closes")
    func reversedOrder() async throws {
        let other = "+12127360002"
        try await api.must(.post, "/v1/numbers/\(other)/allocate", as: owned.verizon)
        let order = try await api.orderPort(of: [OwnedNumber.number, other], as: owned.telnyx)
        await api.passDueDate()
        try await api.must(.post, "/v1/numbers/\(other)/port/reverse", as: root, "{}")
        /// Whether the order, and then each of its numbers, is shown as reversed.
        func reversed() async throws -> [Bool] {
            let shown = try await api.must(.get, order, as: owned.telnyx)
            let numbers = shown["numbers"]?.elements ?? []
            return ([shown["reversed"]] + numbers.map { $0["reversed"] }).map { $0?.bool == true }
        }
        #expect(try await reversed() == [false, false, true])
        api.core.clock.advance(seconds: 60)
        try await api.must(.post, "/v1/numbers/\(other)/port/hand-over", as: owned.verizon, #"{"ocn": "073H"}"#)

        let single = try await api.must(.post, path + "/port/reverse", as: owned.verizon, "{}")["id"]?.string ?? ""
        try await api.must(.post, order + "/reverse", as: root, "{}")
        #expect(try await api.must(.get, "/v1/port-reversals/" + single, as: root)["state"]?.string == "completed")
        try await handOver()
        #expect(try await reversed() == [true, true, true])
        let list = try await api.must(.get, "/v1/port-queue?view=closed", as: owned.telnyx)
        #expect(list["items"]?.elements?.filter { $0["kind"] == "order" }.map { $0["reversed"] } == [.bool(true)])
    }

    // MARK: - Visibility

    @Test("The owners on the two sides of a mistaken port don't read each other's data")
    func mistakenOwner() async throws {
        try await api.must(.patch, path, as: owned.verizon, #"{"location": "1 Acme Court"}"#)
        try await handOver()
        try await giveToOtherCustomer()
        let theirs = try await past(as: try await invite(as: owned.telnyx))
        #expect(theirs.contains("Dune Road") && !theirs.contains("ACME SALES") && !theirs.contains("1 Acme"))
        try await reverse()
        for token in [try await invite(as: owned.verizon), owned.acme] {
            let own = try await past(as: token)
            #expect(own.contains("1 Acme Way") && !own.contains("DUNE") && !own.contains("Dune Road"))
        }
    }

    @Test("A second invitation starts a tenure, and an erasure reports the versions that inherited the old name")
    func secondInvitation() async throws {
        try await setContact("old@home.example", as: try await invite(as: owned.verizon))
        let second = try await invite(as: owned.verizon)
        try await api.must(.patch, path, as: owned.verizon, #"{"cnam": "BEA NEW", "location": "3 New Street"}"#)
        let before = try await past(as: second)
        let report = try await api.must(.post, path + "/erase", as: root)
        #expect(report["erased"] == ["formerSubscribers"] && report["remainingVersions"] != .number("0"))
        #expect(await !isStored("old@home.example"))
        for text in [before, try await past(as: second)] {
            #expect(text.contains("BEA NEW") && !text.contains("ACME SALES") && !text.contains("Acme Way"))
        }
    }

    @Test("A customer's history continues through a merger")
    func merger() async throws {
        try await api.must(.patch, path, as: owned.verizon, #"{"location": "1 Acme Court", "notes": "private"}"#)
        try await api.must(.post, "/v1/mergers", as: root, #"{"from": "9104", "to": "073H"}"#)
        await api.core.registry.mergers.workOnce()
        let user = try await AccountTests.logIn(api, "cat@acme.example")
        #expect(try await api.ask(.get, path + "?version=1", as: user)["location"]?.string == "1 Acme Way")
        let history = try await api.must(.get, path + "/history", as: user).text
        #expect(history.contains("1 Acme Way") && !history.contains("private"))
    }

    // MARK: - Recipients

    @Test("A reversal notifies the owner that loses the number, too")
    func bothOwners() async throws {
        try await handOver()
        try await giveToOtherCustomer()
        try await setContact("desk@dune.example", as: root)
        try await reverse()
        let expected = try ["cat@acme.example", "dan@dune.example", "desk@dune.example"].map(mail)
        #expect(await owned.notified(of: "port-reversal-completed").isSuperset(of: expected))
    }

    @Test("A notice survives an erasure that follows at once")
    func noticeBeforeErasure() async throws {
        try await setContact("old@home.example", as: try await invite(as: owned.verizon))
        try await api.must(.post, path + "/release", as: owned.verizon)
        try await api.must(.post, path + "/erase", as: root)
        #expect(await !isStored("old@home.example"))
        let told = await api.core.registry.messages.notices(since: .epoch, seen: []).flatMap(\.notices)
            .filter { if case .released = $0.event { true } else { false } }
        #expect(try Set(told.map(\.address)) == [mail("old@home.example"), record().lineAddress])
    }

    // MARK: - Erasure

    @Test("After a reversal, only the gaining carrier's versions can be erased", arguments: [true, false])
    func erasureAfterReversal(isAutomatic: Bool) async throws {
        try await api.must(.patch, path, as: owned.verizon, #"{"location": "1 Acme Court"}"#)
        try await handOver()
        try await giveToOtherCustomer()
        try await reverse()
        if isAutomatic { await applyRetention(after: 30) } else { try await api.must(.post, path + "/erase", as: root) }
        #expect(await isStored("1 Acme Way"))
        #expect(await !isStored("Dune Road"))
    }

    @Test("A gap in the history does not make a resumed tenure erasable", arguments: [1, 2, 5, 6] as [UInt64])
    func gap(version: UInt64) async throws {
        try await api.must(.patch, path, as: owned.verizon, #"{"notes": "first note"}"#)
        try await handOver()
        for customer in [try await api.makeCustomer(as: owned.telnyx), ""] {
            try await api.must(.patch, path, as: owned.telnyx, #"{"customer": "\#(customer)"}"#)
        }
        try await reverse()
        try await api.must(.patch, path, as: owned.verizon, #"{"notes": "second note"}"#)
        api.core.registers.forget(key, version: version)
        try await api.must(.post, path + "/erase", as: root)
        let rules = ErasureCodec.rules(in: try #require(api.core.registers.local(key)).version.content)
        #expect(rules.allSatisfy { $0.subject == .portDetails || $0.carrier == RegistryFixture.telnyx }, "\(rules)")
    }

    @Test("The tenure before a port is kept while the port is reversible", arguments: [true, false])
    func reversiblePort(isReversed: Bool) async throws {
        try await handOver()
        try await giveToOtherCustomer()
        try await api.must(.patch, path, as: owned.telnyx, #"{"customer": null}"#)
        try await api.must(.post, path + "/port/reverse", as: owned.telnyx, "{}")
        await applyRetention(after: 2)
        #expect(await !isStored("Dune Road"))
        #expect(try await api.must(.post, path + "/erase", as: root)["remainingVersions"] == .number("1"))
        guard isReversed else {
            await applyRetention(after: 6)
            #expect(await !isStored("1 Acme Way"))
            return
        }
        try await api.must(.post, path + "/port/reverse", as: owned.verizon, "{}")
        #expect(try record().location == "1 Acme Way" && record().customer != nil)
    }

    @Test("A number that was released and then quarantined has no owner whose data would stay")
    func quarantine() async throws {
        try await api.must(.post, path + "/release", as: owned.verizon)
        try await api.must(.post, path + "/quarantine", as: root)
        #expect(try await api.must(.post, path + "/erase", as: root)["remainingVersions"] == .number("0"))
        #expect(await !isStored("ACME SALES"))
        #expect(try record().state == .quarantined)
    }

    // MARK: - Legal holds

    private let hold = #"{"locks": ["registry_update"]}"#

    @Test("A legal hold covers the number's port orders")
    func heldOrder() async throws {
        let due = api.core.clock.now.adding(days: 14)
        let body = #"{"numbers": ["\#(OwnedNumber.number)"], "dueAt": "\#(due)", "name": "Zebulon"}"#
        let id = try await api.placeOrder(as: owned.telnyx, body)["id"]?.string ?? ""
        try await api.must(.post, "/v1/port-orders/\(id)/cancel", as: owned.telnyx)
        try await api.must(.post, path + "/lock", as: root, hold)
        #expect(try await api.ask(.post, "/v1/port-orders/\(id)/erase", as: try await eraser("073H")).code == "locked")
        await applyRetention(after: 30)
        #expect(await isStored("Zebulon"))
        try await api.must(.post, path + "/unlock", as: root, hold)
        await applyRetention(after: 1)
        #expect(await !isStored("Zebulon"))
    }

    @Test("A legal hold lasts until it is lifted", arguments: ["aging", "available", "assigned"])
    func lastingHold(state: String) async throws {
        try await api.must(.post, path + "/lock", as: root, hold)
        try await api.must(.post, path + "/release", as: owned.verizon)
        await applyRetention(after: state == "aging" ? 2 : 400)
        if state == "assigned" {
            try await api.must(.post, path + "/allocate", as: owned.telnyx)
            try await api.must(.patch, path, as: owned.telnyx, #"{"cnam": "NEXT"}"#)
        }
        #expect(try await api.ask(.post, path + "/erase", as: try await eraser("9104")).code == "locked")
        #expect(try await api.ask(.post, path + "/unlock", as: owned.telnyx, hold).status >= 400)
        await applyRetention(after: 2)
        #expect(await isStored("ACME SALES"))
        try await api.must(.post, path + "/unlock", as: root, hold)
        #expect(try record().state.rawValue == state)
        await applyRetention(after: 2)
        #expect(await !isStored("ACME SALES"))
    }

    @Test("Erasing a recent port's details doesn't report the port again")
    func erasureAfterPort() async throws {
        let owned = try await OwnedNumber()
        let (api, path) = (owned.api, OwnedNumber.path)
        try await api.must(.post, path + "/port", as: owned.telnyx, #"{"name": "Cat"}"#)
        try await api.must(.post, path + "/port/approve", as: owned.verizon, #"{"dueAt": "\#(api.core.clock.now)"}"#)
        api.core.clock.advance(seconds: 60)
        try await api.must(.post, path + "/erase", as: owned.root)
        #expect(await api.noticeNames(since: api.core.clock.now) == [])
    }
}
