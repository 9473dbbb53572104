import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("Port orders on the pages", .inEachCountry)
struct PortOrderTests {
    @Test(
        "A desk orders numbers after a check, and the other finds the order, rejects one number and approves the rest"
    )
    func desks() async throws {
        let web = try await WebFixture()
        await web.core.setDefaultLRNs()
        let second = RegistryFixture.number("\(home)2127360777")
        let allocate = RegistryFixture.request("second", web.core.verizonCaller)
        _ = await web.core.registry.numbers.allocate(second, to: nil, changes: .none, allocate)
        var fields = [
            "csv": "\(WebFixture.number)\n\(second)\n", "due": "2026-02-07T22:00", "ocn": "073H", "run": "dry",
            "reference": "<b>PO-7</b>",
        ]
        let check = try await web.post("/ports/new", as: .systemAdministrator, fields)
        #expect(check.status == 200 && check.text.contains("2 numbers can be ported"), "\(check.text)")
        // By the clocks where the numbers are.
        #expect(check.text.contains(home.choose(us: "Sat, Feb 7, 10:00 PM ET", gb: "Sat 7 Feb, 22:00 London time")))
        fields["run"] = "real"
        let placed = try await web.post("/ports/new", as: .systemAdministrator, fields)
        let path = try #require(placed.location)
        let desk = try await web.ask(.get, "/ports", as: .carrier)
        #expect(desk.text.contains(path) && desk.text.contains("Approve or reject") && !desk.text.contains("<b>PO-7"))
        // What ends ports has to name them.
        #expect(try await web.post(path + "/reject", as: .carrier, ["cause": "not-authorised"]).status == 422)
        let rejection = ["cause": "not-authorised", "number": "\(second)"]
        #expect(try await web.post(path + "/reject", as: .carrier, rejection).status == 303)
        #expect(try await web.post(path + "/approve", as: .carrier).status == 303)
        let page = try await web.ask(.get, path, as: .carrier)
        #expect(page.text.contains("Approved") && page.text.contains("The subscriber did not authorize the port"))
        #expect(try await web.ask(.get, "/ports?view=scheduled", as: .carrier).text.contains(path))
    }

    @Test("An approval is refused if the date has changed since the page was shown")
    func changedDate() async throws {
        let web = try await WebFixture()
        let (orders, now, gaining) = (web.core.registry.portOrders, web.core.clock.now, web.core.telnyxCaller)
        let draft = PortOrderDraft(numbers: [WebFixture.number], dueAt: now.adding(days: 7))
        let id = try #require(try await orders.place(draft, RegistryFixture.request("place", gaining)).done().order)
            .record.id
        let path = "/port-orders/" + id.uuid
        #expect(try await web.ask(.get, path, as: .carrier).text.contains(#"name="reschedulings" value="0""#))
        _ = try await orders.change(id, .move(to: now.adding(days: 1)), RegistryFixture.request("move", gaining)).done()
        #expect(try await web.post(path + "/approve", as: .carrier, ["reschedulings": "0"]).status == 412)
        #expect(try await web.post(path + "/approve", as: .carrier, ["reschedulings": "1"]).status == 303)
    }

    @Test("A long order has pages, and a list in which no number can be read is not taken for all of them")
    func pages() async throws {
        let web = try await WebFixture()
        let range = Order.Selection.range(first: RegistryFixture.number("\(home)2127360000"), count: 201)
        let allocation = Order(operation: .allocate, selection: range, changes: .none)
        let taken = RegistryFixture.request("many", web.core.verizonCaller)
        let numbers = try await web.core.registry.orders.place(allocation, taken).results.map(\.number)
        let draft = PortOrderDraft(numbers: numbers, dueAt: web.core.clock.now.adding(days: 7))
        let place = RegistryFixture.request("place", web.core.telnyxCaller)
        guard case .done(let report, _) = await web.core.registry.portOrders.place(draft, place),
            let order = report.order?.record
        else {
            Issue.record("no order was placed")
            return
        }
        let path = "/port-orders/" + order.id.uuid
        let first = try await web.ask(.get, path, as: .carrier)
        #expect(first.text.contains("1 to 200 of 201 numbers") && first.text.contains("?from=200"))
        let second = try await web.ask(.get, path + "?from=200", as: .carrier)
        #expect(second.text.contains("\(numbers[200])") && !second.text.contains("\(numbers[199])"))
        let nonsense = ["cause": "not-authorised", "csv": "the first three"]
        #expect(try await web.post(path + "/reject", as: .carrier, nonsense).status == 422)
        #expect(try await web.post(path + "/approve", as: .carrier, ["csv": "\(numbers[0])"]).status == 303)
        #expect(try await web.ask(.get, path, as: .carrier).text.contains("200 numbers pending"))
    }
}
