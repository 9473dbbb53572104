import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Testing

/// Verizon's staff are the gaining desk for the numbers that Telnyx holds, and the losing desk for Telnyx's ports.
@Suite("The routing of ports, on the pages", .inEachCountry)
struct PortRoutingPageTests {
    private let web: WebFixture
    private let world: CustomerWorld
    /// Three numbers of Telnyx.
    private let numbers: [TelephoneNumber]

    private static var typed: [String: String] {
        [
            "routingNumber": "(\(home.trunk)212) 555-0000", "reachability": "sip:trunk@private.example",
            "cnam": "NEW NAME",
            "customer": "bolt",
        ]
    }
    private static var lrn: TelephoneNumber { RegistryFixture.number("\(home)2125550000") }

    private var registry: Registry { web.core.registry }
    private var telnyx: RegistryRequest { world.request(web.core.telnyxCaller) }

    init() async throws {
        let web = try await WebFixture()
        let world = try await CustomerWorld(web.core)
        let numbers = world.numbers(3)
        for number in numbers {
            let request = world.request(web.core.telnyxCaller)
            _ = try await web.core.registry.numbers.allocate(number, to: nil, changes: .none, request)
        }
        self.web = web
        self.world = world
        self.numbers = numbers
    }

    private func page(_ path: String, as visitor: WebFixture.Visitor = .carrier) async throws -> String {
        try await web.ask(.get, path, as: visitor).text
    }

    /// Submits a page's form with some fields edited.
    private func submit(
        _ action: String,
        on page: String,
        as visitor: WebFixture.Visitor = .carrier,
        _ edits: [String: String]
    ) async throws -> WebFixture.Reply {
        let form = try #require(PageForm.all(in: page, at: "").first { $0.action == action })
        return try await web.post(action, as: visitor, form.values.merging(edits) { $1 })
    }

    /// Requests the first number with every routing field, and returns the path of the port's page.
    private func requestPort() async throws -> String {
        let fields = Self.typed.merging(["csv": "\(numbers[0])"]) { $1 }
        let reply = try await web.portIn(as: .carrier, fields)
        try #require(reply.status == 303)
        return "/numbers/\(numbers[0])/port"
    }

    private func order(at path: String) async throws -> PortRecord {
        let id = try #require(Identifier(uuid: String(path.suffix(36))))
        return try await registry.portOrders.show(id, caller: web.core.verizonCaller).record
    }

    @Test("A number gets the routing of its request when it ports")
    func requested() async throws {
        let shown = try await page(try await requestPort())
        for value in ["\(home)2125550000", "NEW NAME"] { #expect(shown.contains("<dd>\(value)</dd>")) }
        _ = try await registry.ports.take(.approve(dueAt: web.core.clock.now), onPortOf: numbers[0], telnyx)
        let status = try await registry.numbers.show(numbers[0], caller: web.core.verizonCaller)
        guard case .held(let entry) = status else { throw RequestFailure.unknown }
        let record = entry.record
        #expect(record.ocn == RegistryFixture.verizon && record.routingNumber == Self.lrn)
        #expect(record.cnam == "NEW NAME" && record.customer == world.bolt)
        #expect(record.reachability.map(\.uri) == ["sip:trunk@private.example"])
    }

    @Test("An error names its field, and the form keeps what was typed", arguments: ["routingNumber", "customer"])
    func refused(field: String) async throws {
        let list = ["csv": "\(numbers[0])", "due": "2026-02-20T22:00"]
        let fields = Self.typed.merging(list) { $1 }.merging([field: "wrong"]) { $1 }
        for due in ["", "2026-02-20T22:00"] {
            let reply = try await web.post("/ports/new", as: .carrier, fields.merging(["due": due]) { $1 })
            #expect(reply.status == 422 && reply.text.contains("data-problem=\"\(field)\""))
            for part in [#"id="port-routing" open"#, #"value="wrong""#, #"value="NEW NAME""#] {
                #expect(reply.text.contains(part), "\(part)")
            }
        }
    }

    @Test("Subscribers and customers are offered no routing")
    func served() async throws {
        for visitor in [WebFixture.Visitor.subscriber, .customer] {
            let text = try await page("/ports/new", as: visitor)
            #expect(text.contains("port-form") && !text.contains("port-routing"))
        }
    }

    @Test("The losing carrier sees only the LRN, and can't change it")
    func losing() async throws {
        let own = try await world.allocate(3, to: world.acme)
        let routing = try PortRouting.Changes(
            routingNumber: "\(home)2125550000",
            reachability: "sip:trunk@private.example",
            cnam: "NEW NAME"
        )
        _ = try await registry.ports.request(of: own[0], to: nil, pin: nil, routing: routing, telnyx)
        let id = try await world.order(Array(own[1...]))
        let changes = PortOrderRouting.Changes(common: routing, numbers: [own[1]: routing])
        _ = try await registry.ports.take(.route(changes), onOrder: id, telnyx)
        for path in ["/numbers/\(own[0])/port", "/port-orders/" + id.uuid] {
            let text = try await page(path)
            #expect(text.contains("<dd>\(home)2125550000</dd>") && !text.contains(path + "/routing"))
            let reply = try await web.post(path + "/routing", as: .carrier, ["routingNumber": "\(home)2125550001"])
            #expect((400..<500).contains(reply.status))
            let download = try await page("/port-orders/\(id.uuid)/export")
            for seen in [text, reply.text, download] {
                #expect(!seen.contains("private.example") && !seen.contains("NEW NAME"))
            }
        }
    }

    @Test("Changing a port's routing saves only the edited fields, and a resubmission can correct it")
    func changedPort() async throws {
        let path = try await requestPort()
        let old = try await page(path)
        let administrators = try await page(path, as: .systemAdministrator)
        #expect(!administrators.contains("\(world.bolt)"))
        let first = try await submit(path + "/routing", on: administrators, as: .systemAdministrator, ["cnam": "OTHER"])
        let second = try await submit(path + "/routing", on: old, ["reachability": ""])
        #expect(first.location == path && second.location == path)
        let changed = try await page(path)
        #expect(changed.contains("<dd>OTHER</dd>") && changed.contains("New customer"))
        #expect(!changed.contains("private.example") && changed.ranges(of: "Routing changed").count == 2)

        _ = try await registry.ports.take(.reject(.notAuthorised), onPortOf: numbers[0], telnyx)
        let rejected = try await page(path)
        #expect(!rejected.contains(path + "/routing"))
        let resubmitted = try await submit(path + "/resubmit", on: rejected, ["routingNumber": "\(home)2125550001"])
        #expect(resubmitted.location == path)
        let corrected = try await page(path)
        #expect(corrected.contains("<dd>\(home)2125550001</dd>") && corrected.contains("<dd>OTHER</dd>"))
    }

    @Test("An order's routing survives the check, can be changed, and can be corrected")
    func changedOrder() async throws {
        let new = "/ports/new"
        let list = ["csv": "212-736-0000 to 212-736-0002", "due": "2026-02-20T22:00", "run": "checked"]
        let typed = Self.typed.merging(list) { $1 }.merging(["run": "dry"]) { $1 }
        let check = try await web.post(new, as: .carrier, typed).text
        #expect(check.contains("<dd>\(home)2125550000</dd>"))
        let edited = try await submit(new, on: check, list.merging(["cnam": "OTHER"]) { $1 })
        #expect(edited.location == nil && edited.text.contains("You changed the form"))
        let placed = try await submit(new, on: check, list)
        let path = try #require(placed.location)
        let saved = try await submit(path + "/routing", on: try await page(path), ["cnam": "OTHER"])
        #expect(saved.location == path)
        #expect(try await page(path).ranges(of: "Routing changed").count == 1)
        let original = try await order(at: path)
        #expect(original.routing.common.cnam == "OTHER" && original.routing.common.routingNumber == Self.lrn)

        let step = PortStep.reject(.notAuthorised)
        _ = try await registry.ports.take(step, onOrder: original.id, numbers: [numbers[0]], telnyx)
        let edits = ["csv": "\(numbers[0])", "due": "2026-02-20T22:00", "cnam": ""]
        let resubmitted = try await submit(path + "/resubmit", on: try await page(path), edits)
        let correctionPath = try #require(resubmitted.location)
        let routing = try await order(at: correctionPath).routing.common
        #expect(routing.cnam == nil && routing.routingNumber == Self.lrn && routing.customer == world.bolt)
    }

    @Test("The rows of an order's file give numbers their own routing, and can change it later")
    func file() async throws {
        let new = "/ports/new"
        let table =
            "Number,LRN,Floor\n212-736-0000,\(home.trunk)212-555-0001,A\n212-736-0001,,B\n212-736-0002,\(home.trunk)212-555-0001,C"
        let list = ["csv": table, "due": "2026-02-20T22:00", "routingNumber": "\(home)2125550000", "run": "checked"]
        let check = try await web.post(new, as: .carrier, list.merging(["run": "dry"]) { $1 }).text
        #expect(check.contains("With their own routing</dt><dd>2 numbers") && check.contains("were not read"))
        let other = list.merging(["csv": table.replacing("555-0001", with: "555-0002")]) { $1 }
        let edited = try await submit(new, on: check, other)
        #expect(edited.location == nil && edited.text.contains("You changed the form"))
        let placed = try await submit(new, on: check, list)
        let path = try #require(placed.location)
        func lrns() async throws -> [String] {
            let routing = try await order(at: path).routing
            return numbers.map { routing.routing(of: $0).routingNumber?.description ?? "" }
        }
        #expect(try await lrns() == ["\(home)2125550001", "\(home)2125550000", "\(home)2125550001"])
        let shown = try await page(path)
        #expect(shown.contains(home.choose(us: "LRN", gb: "Routing prefix") + ": \(home)2125550001"))

        let refused = try await submit(path + "/routing", on: shown, ["csv": "Number,Customer\n212-736-0000,nobody"])
        #expect(refused.status == 422 && refused.text.contains(#"data-problem="csv""#))
        // The table must not return in the form that removes numbers from the order.
        #expect(refused.text.ranges(of: "212-736-0000,nobody").count == 1)
        let foreign = try await submit(
            path + "/routing",
            on: shown,
            ["csv": "Number,LRN\n212-736-0000,\(home.choose(us: "+442079460000", gb: "+12125550000"))"]
        )
        #expect(foreign.status == 422 && foreign.text.contains(#"data-problem="csv""#))
        let rows = "Number,LRN\n212-736-0000,\n212-736-0001,\(home.trunk)212-555-0002"
        let saved = try await submit(path + "/routing", on: shown, ["csv": rows])
        #expect(saved.location == path)
        #expect(try await lrns() == ["\(home)2125550000", "\(home)2125550002", "\(home)2125550001"])

        // The download can be edited and read again.
        let download = try await page(path + "/export").replacing("5550002", with: "5550003")
        let reloaded = try await submit(path + "/routing", on: try await page(path), ["csv": download])
        #expect(reloaded.location == path)
        #expect(try await lrns() == ["\(home)2125550000", "\(home)2125550003", "\(home)2125550001"])
    }
}
