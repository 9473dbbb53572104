import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("A customer's stop and lock in the console", .inEachCountry)
struct CustomerProtectionTests {
    let web: WebFixture
    let world: CustomerWorld
    /// 53 numbers of the logged-in customer, in an approved order with one number of another customer.
    let own: [TelephoneNumber]
    let other: [TelephoneNumber]
    let order: Identifier

    init() async throws {
        web = try await WebFixture()
        world = try await CustomerWorld(web.core)
        let customer = await web.core.registry.customers.find(CustomerName("A-1077"), caller: web.core.verizonCaller)
        own = try await world.allocate(53, to: try #require(customer))
        other = try await world.allocate(1, to: world.bolt)
        order = try await world.order(own + other)
        try await world.approve(order)
    }

    private func page(_ query: String = "") async throws -> String {
        try await web.ask(.get, "/my-numbers" + query, as: .customer).text
    }

    @Test("One banner leads to the port's numbers and stops all of them")
    func stop() async throws {
        let list = try await page()
        let due = home.choose(us: "Sat, Feb 14, 7:00 AM ET", gb: "Sat 14 Feb, 12:00 London time")
        #expect(list.contains("53 of your numbers will be ported to Telnyx LLC on \(due)."))
        #expect(list.ranges(of: "Stop this port").count == 1 && list.contains("Stop the port of 53 numbers"))
        let id = String(try #require(list.firstMatch(of: /name="port" value="(\w+)"/)).1)
        let review = try await page("?port=\(id)")
        #expect(review.contains(own[49].digits) && !review.contains(WebFixture.number.digits))
        let rest = try await page("?port=\(id)&cursor=\(own[49].digits)")
        #expect(rest.ranges(of: #"name="number""#).count == 3)
        for hidden in [CustomerWorld.secret, other[0].digits, order.uuid] {
            #expect(!(list + review + rest).contains(hidden))
        }

        for _ in 0..<2 { #expect(try await web.post("/my-numbers/stop", as: .customer, ["port": id]).status == 303) }
        #expect(try await world.portOrder(order).numbers == other)
        let after = try await page()
        #expect(!after.contains("Stop this port") && !after.contains("port pending"))
        #expect(try await page("?port=\(id)").contains("no longer pending"))
        #expect(try await web.post("/my-numbers/stop", as: .customer, ["port": "x"]).status == 404)
    }

    @Test("All numbers, or the selected ones, are locked even in a port order")
    func lock() async throws {
        let selected = ["operation": "lock", "number": own[0].description, "run": "real"]
        #expect(!(try await web.post("/my-numbers/actions", as: .customer, selected)).text.contains("rejected"))
        let list = try await page()
        #expect(list.contains("Lock 54 numbers") && list.contains("Unlock 1 number\""))
        #expect(try await web.post("/my-numbers/lock", as: .customer).status == 303)
        #expect(try await page().contains("54 numbers, 54 locked by you."))
        #expect(try await world.portOrder(order).numbers == other)
        #expect(try await web.post("/my-numbers/unlock", as: .customer).status == 303)
        #expect(try await page().contains("54 numbers, 0 locked by you."))
    }

    @Test("Bulk refusals suggest no shell command")
    func messages() async throws {
        var fields = ["number": own[0].description, "operation": "release", "run": "real"]
        let release = try await web.post("/numbers/actions", as: .systemAdministrator, fields).text
        #expect(release.contains("part of a pending port order") && !release.contains("e164 port"))
        fields.merge(["operation": "update", "field": "customer", "value": "nobody"]) { $1 }
        let update = try await web.post("/numbers/actions", as: .carrier, fields).text
        #expect(update.contains("Add new customers") && !update.contains("e164 customer"))
    }
}
