import Formats
import HTTPTypes
import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Replication
import Routing
import Testing
import Wire

/// Telnyx ports numbers in from Verizon, for its customer Zenith.
@Suite("A port carries its routing", .inEachCountry)
struct PortRoutingTests: MergerFixture {
    let owned: OwnedNumber
    private let zenith: String
    private let number = OwnedNumber.number
    private let others = (2...4).map { "\(home)212736000\($0)" }
    private let port = OwnedNumber.path + "/port"
    private let lrn = RegistryFixture.number("\(home)2127390000")
    private let routing = """
        {"routingNumber": "\(home)2127390000", "reachability": "sip:hidden@sbc.example.net", "cnam": "HIDDEN NAME",
         "customer": "zenith"}
        """

    private var telnyx: String { owned.telnyx }
    private var verizon: String { owned.verizon }

    init() async throws {
        owned = try await OwnedNumber()
        let customer = #"{"name": "Zenith", "reference": "zenith"}"#
        zenith = try #require(
            try await owned.api.must(.post, "/v1/customers", as: owned.telnyx, customer)["id"]?.string
        )
        for other in others { try await allocate(other) }
    }

    @discardableResult
    private func request() async throws -> Reply {
        try await api.must(.post, port, as: telnyx, #"{"routing": \#(routing)}"#)
    }

    @discardableResult
    private func approveNow(_ query: String = "") async throws -> Reply {
        try await api.must(.post, port + "/approve" + query, as: verizon, #"{"dueAt": "\#(api.core.clock.now)"}"#)
    }

    private func reject() async throws {
        try await api.must(.post, port + "/reject", as: verizon, #"{"cause": "not-authorised"}"#)
    }

    private func orderBody(_ members: String) -> String {
        #"{"dueAt": "\#(api.core.clock.now.adding(days: 14))", \#(members)}"#
    }

    /// Orders all four numbers. The second has its own LRN, and the second and third their own addresses.
    private func order() async throws -> String {
        let body = orderBody(
            """
            "numbers": ["\(number)", "\(others.joined(separator: "\", \""))"], "routing": \(routing), "numberRouting": [
              {"numbers": ["\(others[0])"], "routingNumber": "\(home)2127380000", "reachability": "sip:\(others[0])@hidden.example"},
              {"numbers": ["\(others[1])"], "reachability": "sip:\(others[1])@hidden.example", "cnam": "HIDDEN DESK"}]
            """
        )
        let placed = try await api.placeOrder(as: telnyx, body)
        return "/v1/port-orders/" + (try #require(placed["id"]?.string, "\(placed.text)"))
    }

    private func expectRouted(_ number: String, to customer: String? = nil, at: SourceLocation = #_sourceLocation)
        throws
    {
        let record = try record(number)
        #expect(record.routingNumber == lrn && record.cnam == "HIDDEN NAME", sourceLocation: at)
        #expect(record.reachability.map(\.uri) == ["sip:hidden@sbc.example.net"], sourceLocation: at)
        #expect(record.customer?.description == customer ?? zenith, sourceLocation: at)
        #expect(record.port?.routing == PortRouting.none, sourceLocation: at)
    }

    private func isStored(_ text: String) async -> Bool {
        let registers = api.core.registers
        for entry in await registers.changes(after: 0, limit: 10_000).entries {
            let versions = await registers.history(entry.register.key, 1...entry.register.accepted.version.number)
            if versions.contains(where: { String(decoding: $0.content, as: UTF8.self).lowercased().contains(text) }) {
                return true
            }
        }
        return false
    }

    // MARK: - At the instant of the port

    @Test("The number gets the routing when it is ported, and can be found by it", arguments: [true, false])
    func single(hasPIN: Bool) async throws {
        if hasPIN {
            let pin = try await owned.pin(as: owned.acme)
            try await api.must(.post, port, as: telnyx, #"{"pin": "\#(pin)", "routing": \#(routing)}"#)
        } else {
            #expect(try await request()["number"]?["port"]?["routing"]?["customer"]?.string == zenith)
            #expect(try record(number).routingNumber == nil && record(number).cnam == "ACME SALES")
            try await approveNow()
        }
        try expectRouted(number)
        for query in ["customer=zenith", "q=hidden"] {
            #expect(try await api.must(.get, "/v1/numbers?" + query, as: telnyx).text.contains(number), "\(query)")
        }
    }

    @Test("Nodes and route servers switch on time, before anything is written", arguments: [true, false])
    func routes(isOrder: Bool) async throws {
        if isOrder {
            try await api.must(.post, try await order() + "/approve", as: verizon)
        } else {
            try await request()
        }
        let dueAt = try #require(try record(number).port?.dueAt)
        api.core.clock.advance(
            seconds: Int(dueAt.millisecondsSinceEpoch - api.core.clock.now.millisecondsSinceEpoch) / 1_000 - 1
        )
        await api.core.registry.portOrders.workOnce()
        let table = RouteTable(cluster: "")
        repeat {
            let cursor = try #require(RouteCursor(table.cursor))
            let page = try await api.core.registry.routes.page(
                after: cursor,
                timeout: .zero,
                caller: api.core.telnyxCaller
            )
            guard let page else { throw CancellationError() }
            table.apply(page)
        } while !table.isComplete
        func lrns() -> [TelephoneNumber?] {
            (isOrder ? [number] + others : [number]).map(RegistryFixture.number).map { number in
                let (own, node) = (
                    table.entry(of: number, at: api.core.clock.now), api.core.registry.routes.entry(of: number)
                )
                #expect(own.route == node.route)
                #expect(Array(own.addresses) == SIPAddresses.pack(node.reachability, of: number))
                return own.route.lrn
            }
        }
        #expect(!lrns().contains(lrn))
        api.core.clock.advance(seconds: 2)
        #expect(lrns() == (isOrder ? [lrn, RegistryFixture.number("\(home)2127380000"), lrn, lrn] : [lrn]))
        #expect(try record(number).ocn == RegistryFixture.verizon)
    }

    @Test("A number's own values override the order's field by field, and can be changed until the order closes")
    func overrides() async throws {
        let path = try await order()
        try await api.must(.post, path + "/approve", as: verizon)
        let notices = await api.noticeNames()
        let change = #"{"numberRouting": [{"numbers": ["\#(others[0])"], "routingNumber": null}]}"#
        let changed = try await api.must(.post, path + "/routing", as: telnyx, change)
        #expect(changed["state"]?.string == "approved" && changed["routing"]?["cnam"]?.string == "HIDDEN NAME")
        let one = try await api.must(.post, "/v1/numbers/\(others[1])/port/routing", as: telnyx, #"{"cnam": "LOBBY"}"#)
        #expect(one["number"]?["port"]?["routing"]?["cnam"]?.string == "LOBBY", "\(one.text)")
        #expect(await api.noticeNames() == notices)
        api.core.clock.advance(seconds: 14 * 86_400 - 30)
        #expect(try await api.ask(.post, path + "/routing", as: telnyx, change).code == "port-too-late")
        await api.passDueDate()
        for plain in [number, others[2]] { try expectRouted(plain) }
        for (other, name) in zip(others, ["HIDDEN NAME", "LOBBY"]) {
            let record = try record(other)
            #expect(record.routingNumber == lrn && record.cnam == name && record.customer?.description == zenith)
            #expect(record.reachability.map(\.uri) == ["sip:\(other)@hidden.example"])
        }
    }

    @Test("Changing a single port's routing keeps its approval, and causes no notice or event")
    func change() async throws {
        try await request()
        try await api.must(.post, port + "/approve", as: verizon)
        let (before, notices) = (try record(number), await api.noticeNames())
        let change = #"{"cnam": null, "customer": null, "routingNumber": "\#(home)2127380000"}"#
        #expect(try await api.ask(.post, port + "/routing", as: telnyx, change, key: "once").status == 202)
        let after = try record(number)
        #expect(try await api.ask(.post, port + "/routing", as: telnyx, change, key: "once").status == 202)
        #expect(try record(number) == after && after.portState == .approved && after.events(after: before).isEmpty)
        #expect(await api.noticeNames() == notices)
        await api.passDueDate()
        let ported = try record(number)
        #expect(ported.routingNumber?.description == "\(home)2127380000" && ported.reachability.count == 1)
        #expect(ported.cnam == "ACME SALES" && ported.customer == nil)
        #expect(try await api.ask(.post, port + "/routing", as: telnyx, change).code == "port-state")
    }

    @Test(
        "A customer replaces the subscriber, as in an update, and an update lock keeps both",
        arguments: [true, false]
    )
    func subscriberAccount(isLocked: Bool) async throws {
        _ = try await owned.subscriber()
        if isLocked {
            try await api.must(.post, OwnedNumber.path + "/lock", as: root, #"{"locks": ["registry_update"]}"#)
        }
        try await request()
        try await approveNow()
        #expect(try await (owned.logIn()["token"] != nil) == isLocked)
        #expect(try record(number).routingNumber == lrn && (record(number).cnam == "ACME SALES") == isLocked)
    }

    @Test("The subscriber's session ends when the port is due, before anything is written")
    func subscriberSession() async throws {
        try await request()
        let due = api.core.clock.now.adding(milliseconds: 10_000)
        try await api.must(.post, port + "/approve", as: verizon, #"{"dueAt": "\#(due)"}"#)
        let token = try await owned.subscriber()
        api.core.clock.advance(seconds: 10)
        #expect(try await api.ask(.post, OwnedNumber.path + "/pin", as: token).status == 401)
    }

    // MARK: - Who may set and see it

    @Test("The losing carrier's route servers get the SIP addresses only once it has approved the port")
    func routeFeed() async throws {
        func showsAddress(to token: String) async throws -> Bool {
            var (cursor, isShown) = ("", false)
            while true {
                let reply = try await api.must(.get, "/v1/routes/feed" + cursor, as: token)
                let page = try reply.bytes.withUnsafeBytes { try RoutePage(bytes: $0) }
                isShown = isShown || reply.text.contains("hidden")
                guard page.hasMore else { return isShown }
                cursor = "?cursor=" + page.cursor
            }
        }
        try await request()
        #expect(try await [showsAddress(to: verizon), showsAddress(to: telnyx)] == [false, true])
        let due = api.core.clock.now.adding(days: 1)
        try await api.must(.post, port + "/approve", as: verizon, #"{"dueAt": "\#(due)"}"#)
        #expect(try await showsAddress(to: verizon))
    }

    @Test("Only the gaining carrier and administrators set it, to values that an update would accept")
    func refusals() async throws {
        let body = #"{"ocn": "073H", "routing": \#(routing)}"#
        #expect(try await api.ask(.post, port, as: owned.acme, body).code == "field")
        #expect(try await api.ask(.post, port + "/hand-over", as: verizon, body).code == "field")
        let foreign = try #require(try record(number).customer)
        for fields in [
            #""cnam": "${SHELL}""#, #""routingNumber": "12""#, #""reachability": "sip:a b""#, #""customer": "acme""#,
            #""customer": "\#(foreign)""#, #""notes": "none""#,
        ] {
            #expect(
                try await api.ask(.post, port, as: telnyx, #"{"routing": {\#(fields)}}"#).status == 422,
                "\(fields)"
            )
        }
        let stranger = orderBody(#""numbers": ["\#(number)"], "numberRouting": [{"numbers": ["\#(others[0])"]}]"#)
        #expect(try await api.ask(.post, "/v1/port-ins", as: telnyx, stranger).status == 422)
        try await api.must(.post, "/v1/numbers/\(others[2])/port/hand-over", as: root, body)
        try expectRouted(others[2])
        try await request()
        for token in [verizon, owned.acme, try await owned.auditor()] {
            #expect(try await api.ask(.post, port + "/routing", as: token, #"{"cnam": "MINE"}"#).status == 403)
        }
    }

    @Test("Another carrier's LRN is refused, unless it is one of the gaining carrier's defaults")
    func foreignLRN() async throws {
        let lrn = #""routingNumber": "\#(others[2])""#
        let own = orderBody(#""numbers": ["\#(number)"], "routing": {\#(lrn)}"#)
        for (path, body) in [(port, #"{"routing": {\#(lrn)}}"#), ("/v1/port-ins", own)] {
            let refused = try await api.ask(.post, path, as: telnyx, body)
            #expect((refused.group?["problem"] ?? refused.json)?["field"] == "routingNumber", "\(refused.text)")
            #expect(refused.text.contains("\(others[2]) belongs to 9104"), "\(refused.text)")
        }
        try await api.must(.patch, "/v1/ocns/073H", as: root, "{\(lrn)}")
        try await api.placeOrder(as: telnyx, own)
    }

    @Test("The other parties see only the LRN, and administrators no customer", arguments: [true, false])
    func privacy(isOrder: Bool) async throws {
        var pages = [
            port, OwnedNumber.path, OwnedNumber.path + "/history", "/v1/numbers/\(others[1])/port", "/v1/changes",
            "/v1/numbers", "/v1/port-queue?side=losing", "/v1/port-queue?side=losing",
        ]
        if isOrder { pages.append(try await order()) } else { try await request() }
        var shown = [try await api.ask(.post, port + "/cancel?dryRun=true", as: owned.acme).text]
        if !isOrder {
            shown += [
                try await approveNow("?dryRun=true").text, try await approveNow("?dryRun=true&preview=true").text,
            ]
        }
        for token in [verizon, owned.acme, try await owned.auditor()] {
            for page in pages { shown.append(try await api.ask(.get, page, as: token).text) }
            #expect(
                try await api.must(.get, port, as: token)["number"]?["port"]?["routing"] == [
                    "routingNumber": .string("\(home)2127390000")
                ]
            )
        }
        for text in shown { #expect(!text.lowercased().contains("hidden") && !text.contains(zenith), "\(text)") }
        let administered = try await api.must(.get, isOrder ? pages[8] : port, as: root).text
        #expect(administered.contains("HIDDEN NAME") && !administered.contains(zenith))
    }

    // MARK: - Ports that fail

    @Test("A resubmitted or restored port keeps what isn't replaced, and a later port starts afresh")
    func resubmission() async throws {
        try await request()
        try await reject()
        try await api.must(.post, port + "/resubmit", as: telnyx, #"{"routing": {"cnam": "SECOND"}}"#)
        try await api.must(.post, port + "/cancel", as: telnyx)
        let kept = try await api.must(.post, port + "/resubmit", as: telnyx)["number"]?["port"]?["routing"]
        #expect(kept?["cnam"]?.string == "SECOND" && kept?["customer"]?.string == zenith)
        try await reject()
        try await api.must(.post, port, as: try await owned.thirdCarrier(), "{}")
        try await approveNow()
        let record = try record(number)
        #expect(record.routingNumber == nil && record.reachability.isEmpty && record.cnam == "ACME SALES")
    }

    @Test("A correcting order starts from the routing of the first, and removed numbers don't get it")
    func correction() async throws {
        let path = try await order()
        let rejection = #"{"cause": "not-authorised", "numbers": ["\#(others[0])", "\#(others[1])"]}"#
        try await api.must(.post, path + "/reject", as: verizon, rejection)
        let again = #"{"numberRouting": [{"numbers": ["\#(others[1])"], "cnam": "HIDDEN DESK"}]}"#
        try await api.must(.post, path + "/routing", as: telnyx, again)
        await api.passDueDate()
        try expectRouted(others[2])
        #expect(try record(others[0]).routingNumber == nil)
        try await api.must(.post, path + "/resubmit", as: telnyx, #"{"routing": {"cnam": "AGAIN"}}"#)
        await api.passDueDate()
        #expect(try record(others[0]).routingNumber?.description == "\(home)2127380000")
        #expect(try record(others[0]).cnam == "AGAIN" && record(others[1]).cnam == "HIDDEN DESK")
    }

    @Test("A customer stays while a port is pending, and doesn't return with one", arguments: [true, false])
    func customerRemoval(isOrder: Bool) async throws {
        let path = isOrder ? try await order() : port
        if !isOrder { try await request() }
        #expect(try await api.ask(.delete, "/v1/customers/" + zenith, as: telnyx).text.contains("pending port"))
        try await api.must(.post, path + "/reject", as: verizon, #"{"cause": "not-authorised"}"#)
        try await api.must(.delete, "/v1/customers/" + zenith, as: telnyx)
        if isOrder {
            try await api.must(.post, path + "/resubmit", as: telnyx, "{}")
        } else {
            try await api.must(.post, port + "/resubmit", as: telnyx)
        }
        await api.passDueDate()
        #expect(try record(number).routingNumber == lrn && record(number).customer == nil)
    }

    // MARK: - Reversals, mergers and erasure

    @Test("A reversal undoes the port's caller name, even if the subscriber's update stored the port")
    func reversal() async throws {
        let subscriber = try await owned.subscriber()
        let body = #"{"routing": {"cnam": "HIDDEN NAME", "routingNumber": "\#(home)2127390000"}}"#
        try await api.must(.post, port, as: telnyx, body)
        let soon = #"{"dueAt": "\#(api.core.clock.now.adding(milliseconds: 5_000))"}"#
        try await api.must(.post, port + "/approve", as: verizon, soon)
        api.core.clock.advance(seconds: 10)
        try await api.must(.patch, OwnedNumber.path, as: subscriber, #"{"collect": "deny"}"#)
        let ported = try record(number)
        #expect(ported.cnam == "HIDDEN NAME" && ported.provenance.role == .subscriber)
        try await api.must(.post, port + "/reverse", as: root, "{}")
        let back = try record(number)
        #expect(back.ocn == RegistryFixture.verizon && back.cnam == "ACME SALES" && back.routingNumber == nil)
        #expect(back.collect == ported.collect && back.port?.routing == PortRouting.none)
    }

    @Test(
        "A reversal brings back a port-in that was never stored on its own",
        arguments: [true, false],
        [true, false]
    )
    func unstoredPortIn(isOrder: Bool, isMerged: Bool) async throws {
        _ = try await owned.thirdCarrier()
        if isOrder {
            try await api.must(.post, try await order() + "/approve", as: verizon)
            api.core.clock.advance(seconds: 14 * 86_400 - 30)
            await api.core.registry.portOrders.workOnce()
        } else {
            try await request()
        }
        api.core.clock.advance(days: 14)
        try await api.must(.post, port + "/hand-over", as: telnyx, #"{"ocn": "6529"}"#)
        if isMerged {
            await api.core.registry.portOrders.workOnce()
            try await api.must(.post, "/v1/mergers", as: root, #"{"from": "073H", "to": "9104"}"#)
            await api.core.registry.mergers.workOnce()
        }
        try await api.must(.post, port + "/reverse", as: root, "{}")
        let (back, carrier) = (try record(number), isMerged ? "9104" : "073H")
        #expect(back.ocn?.description == carrier)
        try expectRouted(number, to: carrier + zenith.dropFirst(4))
    }

    @Test("A reversal gives nothing to a carrier whose port failed in the version that ported the number away")
    func unstoredFailure() async throws {
        _ = try await owned.thirdCarrier()
        try await request()
        try await api.must(.post, port + "/dispute", as: verizon, #"{"cause": "not-authorised"}"#)
        api.core.clock.advance(days: 60)
        try await api.must(.post, port + "/hand-over", as: verizon, #"{"ocn": "6529"}"#)
        try await api.must(.post, port + "/reverse", as: root, "{}")
        let back = try record(number)
        #expect(back.ocn == RegistryFixture.verizon && back.cnam == "ACME SALES" && back.routingNumber == nil)
    }

    @Test("A merger of either carrier keeps the routing and moves its customer", arguments: [true, false], [0, 1, 2])
    func merger(isOrder: Bool, kind: Int) async throws {
        _ = try await owned.thirdCarrier()
        if isOrder { _ = try await order() } else { try await request() }
        let scope = [
            #""from": "9104""#, #""from": "073H""#, #""from": "073H", "blocks": ["\#(home.block("212736"))"]"#,
        ][kind]
        if kind == 2 {
            try await api.must(.post, "/v1/blocks", as: root, #"{"block": "\#(home.block("212736"))", "ocn": "073H"}"#)
        }
        try await api.must(.post, "/v1/mergers", as: root, #"{\#(scope), "to": "6529"}"#)
        await api.core.registry.mergers.workOnce()
        await api.passDueDate()
        let customer = kind == 0 ? zenith : "6529" + zenith.dropFirst(4)
        try expectRouted(number, to: customer)
        let stored = api.core.registers.local(RegisterKeys.key(try #require(CustomerID(customer))))
        #expect(try CustomerRecord(decoding: try #require(stored).version.content).isRemoved == false)
    }

    @Test("The port's customer starts a new tenure, even if a merger stored the port")
    func tenure() async throws {
        _ = try await owned.thirdCarrier()
        try await request()
        api.core.clock.advance(days: 14)
        try await api.must(.post, "/v1/mergers", as: root, #"{"from": "073H", "to": "6529"}"#)
        await api.core.registry.mergers.workOnce()
        let versions = try await api.core.registers.history(RegisterKeys.key(RegistryFixture.number(number)), 1...3)
            .map { try NumberRecord(decoding: $0.content) }
        try #require(versions.map(\.provenance.operation) == [.allocateNumber, .requestPort, .mergeCarriers])
        var tenures = Tenures(erasures: [])
        for (index, version) in versions.enumerated() { tenures.read(version, version: UInt64(index + 1)) }
        #expect(tenures.version(versions[0], 1, shownTo: versions[2].subscriber) == nil)
    }

    @Test("Erasing a finished port or order leaves only the LRN in every version", arguments: [true, false])
    func erasure(isOrder: Bool) async throws {
        let path = isOrder ? try await order() : port
        if !isOrder { try await request() }
        try await api.must(
            .post,
            path + "/routing",
            as: telnyx,
            isOrder ? #"{"routing": {"cnam": "B"}}"# : #"{"cnam": "B"}"#
        )
        try await api.must(.post, path + "/cancel", as: telnyx)
        #expect(await isStored("hidden"))
        let scopes = #""ocn": "073H", "role": "carrier", "scopes": ["eraseData"],"#
        let eraser = try await api.makeKey(scopes, as: root).token
        try await api.must(.post, (isOrder ? path : OwnedNumber.path) + "/erase", as: eraser)
        #expect(await !isStored("hidden"))
        #expect(try await api.must(.get, path, as: telnyx).text.contains("\(home)2127390000"))
    }

    // MARK: - Size

    @Test("An order with too many different values is refused")
    func tooLarge() async throws {
        let rows = (0..<3_000).map {
            #"{"numbers": ["\#(home)212737\#(1_000 + $0)"], "cnam": "EXTENSION \#(10_000 + $0)"}"#
        }
        try await api.must(
            .post,
            "/v1/orders",
            as: verizon,
            #"{"operation": "allocate", "numbers": ["2127371000-3999"]}"#
        )
        let members = #""numbers": ["2127371000-3999"], "numberRouting": [\#(rows.joined(separator: ","))]"#
        let refused = try await api.ask(.post, "/v1/port-ins", as: telnyx, orderBody(members))
        #expect(
            refused.group?["state"] == "refused" && refused.text.contains("several orders"),
            "\(refused.text.prefix(300))"
        )
    }

    @Test("20,000 numbers with an address each take a few bytes")
    func compact() {
        let numbers = (0..<20_000).map { RegistryFixture.number("\(home)21273\(60_000 + $0)") }
        func own(_ number: TelephoneNumber) -> PortRouting {
            let address = ReachabilityEntry(service: "sip", uri: "sip:\(number)@sbc.example.net")
            return PortRouting(routingNumber: number < numbers[7_000] ? nil : lrn, reachability: [address])
        }
        let routing = PortOrderRouting(common: .none, numbers: numbers, own: own)
        #expect(routing.columns.map(\.starts.count) == [1, 1])
        for index in [0, 6_999, 7_000, 19_999] { #expect(routing.routing(of: numbers[index]) == own(numbers[index])) }
    }
}
