import Numbering
import Testing

struct HookTests {
    // MARK: - URLs

    @Test(
        "A webhook URL is normalized, with the host and port that a client would use",
        arguments: [
            ("https://Carrier.Example/Events?key=1", "https://carrier.example/Events?key=1", "carrier.example", 443),
            ("HTTPS://carrier.example", "https://carrier.example/", "carrier.example", 443),
            ("http://127.0.0.1:8080?x", "http://127.0.0.1:8080/?x", "127.0.0.1", 8_080),
            ("https://[2001:DB8::1]:8443/a%20b", "https://[2001:db8::1]:8443/a%20b", "2001:db8::1", 8_443),
        ]
    )
    func addresses(written: String, text: String, host: String, port: Int) throws {
        let address = try #require(WebAddress(written))
        #expect(address.text == text && address.host == host && address.port == port)
        #expect(address.isSecure == text.hasPrefix("https"))
        #expect(WebAddress(text) == address)
    }

    @Test(
        "A URL whose host a client could misread is rejected",
        arguments: [
            "", "carrier.example", "ftp://carrier.example/", "https://", "https:///events",
            "https://jane@carrier.example/",
            "https://jane:pw@carrier.example/", "https://a.example#@b.example/", "https://a.example\\@b.example/",
            "https://a.example:0/", "https://a.example:99999/", "https://a.example:80:80/", "https://a.example:/",
            "https://a_b/",
            "https://[::1", "https://[::1]x/", "https://[a.example]/", "https://%61.example/", "https://a.example/%6",
            "https://a.example/a b", "https://caf\u{e9}.example/", "https://a.example/\n", " https://a.example/",
            "https://a.example/" + String(repeating: "x", count: 500),
        ]
    )
    func strangers(written: String) { #expect(WebAddress(written) == nil) }

    // MARK: - Events

    /// The events that each carrier receives, such as `9104 port`.
    private func told(_ record: NumberRecord, after former: NumberRecord?) -> [String] {
        record.events(after: former).flatMap { event in event.carriers.map { "\($0) \(event.kind.rawValue)" } }
    }

    private func record(
        _ operation: Operation,
        _ state: NumberState = .assigned,
        ocn: OCN? = Fixture.verizon
    ) -> NumberRecord {
        var record = Fixture.record()
        record.state = state
        record.ocn = ocn
        record.provenance.operation = operation
        return record
    }

    @Test("A carrier gets events for the numbers it gains, releases, and updates, and for no others")
    func lifeOfANumber() {
        let taken = record(.allocateNumber)
        #expect(told(taken, after: nil) == ["9104 allocate"])
        #expect(told(record(.updateNumber), after: taken) == ["9104 update"])
        #expect(told(record(.releaseNumber, .aging), after: taken) == ["9104 release"])
        #expect(told(record(.reclaimNumber), after: record(.releaseNumber, .aging)) == ["9104 allocate"])
        #expect(told(record(.reserveNumber, .reserved), after: nil) == ["9104 update"])
        #expect(told(record(.allocateNumber), after: record(.reserveNumber, .reserved)) == ["9104 allocate"])
        let moved = record(.takeOverNumber, ocn: Fixture.telnyx)
        #expect(told(moved, after: taken) == ["9104 release", "073H allocate"])
    }

    @Test(
        "PIN, password, and contact changes produce no events",
        arguments: [
            Operation.setPIN, .clearPIN, .refusePIN, .setContact, .verifyContact, .removeContact, .setPassword, .logIn,
            .inviteSubscriber, .manageSessions,
        ]
    )
    func people(operation: Operation) {
        #expect(told(record(operation), after: record(.allocateNumber)).isEmpty)
    }

    @Test("Both carriers get an event for each step of a port; afterward only the gaining carrier gets events")
    func ports() {
        let taken = record(.allocateNumber)
        var asked = record(.requestPort)
        asked.port = NumberPort(
            state: .requested,
            gaining: Fixture.telnyx,
            losing: Fixture.verizon,
            hasPIN: false,
            requestedAt: Fixture.noon,
            dueAt: Fixture.noon.adding(days: 1),
            changedAt: Fixture.noon,
            changedBy: .gaining
        )
        #expect(told(asked, after: taken) == ["9104 port", "073H port"])
        var noted = asked
        noted.provenance.operation = .updateNumber
        #expect(told(noted, after: asked) == ["9104 update"])
        var completed = asked
        completed.provenance.operation = .completePort
        completed.ocn = Fixture.telnyx
        completed.port?.state = .completed
        #expect(told(completed, after: asked) == ["9104 port", "073H port"])
        var changed = completed
        changed.provenance.operation = .updateNumber
        #expect(told(changed, after: completed) == ["073H update"])
        var emptied = record(.releaseNumber, .aging)
        emptied.port = nil
        #expect(told(emptied, after: asked) == ["9104 port", "073H port", "9104 release"], "with an open port")
    }

    // MARK: - Webhooks

    private func add(_ caller: Caller, ocn: OCN?, kinds: [NumberEvent.Kind] = [.update]) throws -> Decision<HookRecord>
    {
        let address = try #require(WebAddress("https://a.example/"))
        let context = Fixture.context("add", caller)
        return AddHook(context: context, id: "abcd", ocn: ocn, address: address, kinds: kinds, secret: [1])
            .decide(current: nil, version: 0)
    }

    private func made() throws -> HookRecord {
        try #require(try add(Fixture.carrier(), ocn: Fixture.verizon).written)
    }

    @Test("A carrier's webhook covers its own numbers, and an administrator's can cover all numbers")
    func owners() throws {
        #expect(try made().ocn == Fixture.verizon)
        for ocn in [nil, Fixture.telnyx] {
            #expect(try add(Fixture.carrier(), ocn: ocn).refusal == .denied(.otherOCN))
        }
        let hook = try #require(try add(Fixture.administrator, ocn: nil).written)
        #expect(hook.hears(try event(.updateNumber, Fixture.telnyx), at: .latest))
        #expect(try add(Fixture.carrier(), ocn: Fixture.verizon, kinds: []).refusal?.field == "kinds")
    }

    private func change(
        _ hook: HookRecord,
        _ id: RequestID,
        at time: Timestamp,
        _ edit: (inout ChangeHook) -> Void
    ) throws -> HookRecord {
        var change = ChangeHook(context: Fixture.context(id, now: time))
        edit(&change)
        return try #require(change.decide(current: hook, version: 1).written)
    }

    /// The result that a caller gets for an operation on one of that carrier's numbers.
    private func event(_ operation: Operation, _ ocn: OCN = Fixture.verizon) throws -> NumberEvent {
        let former = operation == .allocateNumber ? nil : record(.allocateNumber, ocn: ocn)
        return try #require(record(operation, ocn: ocn).events(after: former).first)
    }

    @Test("A webhook gets the events it subscribed to from its creation on, and none while paused")
    func hearing() throws {
        let hook = try made()
        let (own, taken) = (try event(.updateNumber), try event(.allocateNumber))
        #expect(hook.hears(own, at: hook.createdAt))
        #expect(!hook.hears(own, at: hook.createdAt.adding(milliseconds: -1)))
        #expect(!hook.hears(try event(.updateNumber, Fixture.telnyx), at: hook.createdAt))
        #expect(!hook.hears(taken, at: hook.createdAt))
        let later = hook.createdAt.adding(days: 1)
        let more = try change(hook, "more", at: later) { $0.kinds = [.update, .allocate] }
        #expect(more.hears(own, at: hook.createdAt))
        #expect(!more.hears(taken, at: hook.createdAt) && more.hears(taken, at: later))
        let paused = try change(more, "pause", at: later) { $0.state = .paused }
        #expect(!paused.hears(own, at: later) && paused.since == nil)
        let started = try change(paused, "start", at: later) { $0.state = .active }
        #expect(started.hears(own, at: later) && !started.hears(own, at: hook.createdAt))
    }

    @Test("The previous secret stays valid for a day, and removing a webhook clears its data")
    func secrets() throws {
        let hook = try made()
        let renewed = try change(hook, "new", at: hook.createdAt) { $0.secret = [2] }
        #expect(renewed.secret == [2] && renewed.formerSecret?.sealed == [1])
        #expect(renewed.formerSecret?.until == hook.createdAt.adding(days: 1))
        let removed = try change(renewed, "remove", at: hook.createdAt) { $0.state = .removed }
        #expect(removed.url.isEmpty && removed.secret.isEmpty && removed.formerSecret == nil)
        let again = ChangeHook(context: Fixture.context("again"), state: .active)
        #expect(again.decide(current: removed, version: 4).refusal == .notFound)
    }
}
