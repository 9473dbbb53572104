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
        let second = RegistryFixture.number("\(home)2127360777")
        let allocate = RegistryFixture.request("second", web.core.verizonCaller)
        _ = try await web.core.registry.numbers.allocate(second, to: nil, changes: .none, allocate)
        let fields = [
            "csv": "\(WebFixture.number)\n\(second)\n", "due": "2026-02-07T22:00", "ocn": "073H",
            "reference": "<b>PO-7</b>",
        ]
        let check = try await web.post("/ports/new", as: .systemAdministrator, fields)
        #expect(check.status == 200 && check.text.contains("2 numbers can be ported"), "\(check.text)")
        // By the clocks where the numbers are.
        #expect(check.text.contains(home.choose(us: "Sat, Feb 7, 10:00 PM ET", gb: "Sat 7 Feb, 22:00 London time")))
        let placed = try await web.portIn(as: .systemAdministrator, fields)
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
        let id = try #require(try await orders.place(draft, RegistryFixture.request("place", gaining)).order)
            .record.id
        let path = "/port-orders/" + id.uuid
        #expect(try await web.ask(.get, path, as: .carrier).text.contains(#"name="reschedulings" value="0""#))
        _ = try await orders.steps.take(
            .move(to: now.adding(days: 1)),
            at: .order(id),
            RegistryFixture.request("move", gaining)
        )
        #expect(try await web.post(path + "/approve", as: .carrier, ["reschedulings": "0"]).status == 412)
        #expect(try await web.post(path + "/approve", as: .carrier, ["reschedulings": "1"]).status == 303)
    }

    /// Orders every `step`th number of a range away from the visitor's carrier.
    private func order(_ count: Int, step: Int = 1, in web: WebFixture) async throws -> (String, [TelephoneNumber]) {
        let range = JobSpec.Selection.range(first: RegistryFixture.number("\(home)2127360000"), count: count * step)
        let allocation = JobSpec(operation: .allocate, selection: range, changes: .none)
        let taken = RegistryFixture.request("many", web.core.verizonCaller)
        let all = try await web.core.registry.jobs.place(allocation, taken).results.map(\.number)
        let numbers = stride(from: 0, to: all.count, by: step).map { all[$0] }
        let draft = PortOrderDraft(numbers: numbers, dueAt: web.core.clock.now.adding(days: 7))
        let place = RegistryFixture.request("place", web.core.telnyxCaller)
        let order = try #require(try await web.core.registry.portOrders.place(draft, place).order)
        return ("/port-orders/" + order.record.id.uuid, numbers)
    }

    @Test("Consecutive numbers that are alike share a row, and its box picks them all")
    func ranges() async throws {
        let web = try await WebFixture()
        let (path, numbers) = try await order(113, in: web)
        func picking() async throws -> [String: String] {
            let forms = PageForm.all(in: try await web.ask(.get, path, as: .carrier).text, at: path)
            return try #require(forms.first { $0.values["picking"] == "1" }).values
        }
        #expect(try await picking()["through\(numbers[112].digits)"] == "\(numbers[0])")
        let rejection = try await picking().merging(["cause": "not-authorised", "csv": "\(numbers[10])"]) { $1 }
        #expect(try await web.post(path + "/reject", as: .carrier, rejection).status == 303)
        #expect(try await web.ask(.get, path, as: .carrier).text.matches(of: /class="number-cell"/).count == 3)

        let none = try await web.post(path + "/approve", as: .carrier, try await picking())
        #expect(none.status == 422 && none.text.contains(#"id="pick-numbers" open"#))
        let approval = try await picking().merging(["number": "\(numbers[11])"]) { $1 }
        #expect(
            try await web.post(path + "/approve", as: .carrier, approval).notice
                == "The port of 102 numbers was approved."
        )
        #expect(try await web.ask(.get, path, as: .carrier).text.contains("must respond for 10 of them"))

        // A refused form keeps a tick only on the very range that had it.
        for (last, isKept) in [(9, true), (5, false)] {
            let ticked = ["picking": "1", "number": "\(numbers[0])", "through\(numbers[last].digits)": "\(numbers[0])"]
            let refused = try await web.post(path + "/reject", as: .carrier, ticked)
            #expect(refused.status == 422 && refused.text.contains(#"value="\#(numbers[0])" checked"#) == isKept)
        }
        // A retry is the same request, although the range has left the order.
        let removal = try await picking().merging(["number": "\(numbers[0])"]) { $1 }
        for _ in 0..<2 {
            let reply = try await web.post(path + "/cancel", as: .systemAdministrator, removal)
            #expect(reply.notice == "The port of 10 numbers was canceled.")
        }
    }

    @Test("The question before rescheduling has local times")
    func reschedulingQuestion() async throws {
        let web = try await WebFixture()
        let (path, _) = try await order(2, in: web)
        let question = try await web.post(
            path + "/move",
            as: .systemAdministrator,
            ["due": "2026-02-14T22:00", "confirm": ""]
        )
        let time = home.choose(us: "Sat, Feb 14, 10:00 PM ET", gb: "Sat 14 Feb, 22:00 London time")
        #expect(question.text.contains("The numbers port on \(time) instead of Sat"), "\(question.text)")
    }

    @Test("A long order has pages, and a list in which no number can be read is not taken for all of them")
    func pages() async throws {
        let web = try await WebFixture()
        let (path, numbers) = try await order(201, step: 2, in: web)
        let first = try await web.ask(.get, path, as: .carrier)
        #expect(first.text.contains("1 to 200 of 201 numbers") && first.text.contains("?from=200"))
        let second = try await web.ask(.get, path + "?from=200", as: .carrier)
        #expect(second.text.contains("\(numbers[200])") && !second.text.contains("\(numbers[199])"))
        let nonsense = ["cause": "not-authorised", "csv": "the first three"]
        #expect(try await web.post(path + "/reject", as: .carrier, nonsense).status == 422)
        #expect(try await web.post(path + "/approve", as: .carrier, ["csv": "\(numbers[0])"]).status == 303)
        #expect(try await web.ask(.get, path, as: .carrier).text.contains("must respond for 200 of them"))
    }
}
