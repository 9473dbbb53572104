import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("Pages offer the actions that the rules accept", .inEachCountry)
struct OfferedActionTests {
    private let web: WebFixture
    private let second = RegistryFixture.number("\(home)2127360777")
    private let numberPath = "/numbers/\(WebFixture.number)"

    init() async throws {
        web = try await WebFixture()
        let allocate = RegistryFixture.request("second", web.core.verizonCaller)
        _ = try await web.core.registry.numbers.allocate(second, to: nil, changes: .none, allocate)
    }

    /// Orders both numbers away from the visitor's carrier, and returns the order's path.
    private func order(dueInHours hours: Int64) async throws -> String {
        let dueAt = web.core.clock.now.adding(milliseconds: hours * 3_600_000)
        let draft = PortOrderDraft(numbers: [WebFixture.number, second], dueAt: dueAt)
        let answer = try await web.core.registry.portOrders.place(
            draft,
            RegistryFixture.request("place", web.core.telnyxCaller)
        )
        return "/port-orders/" + (try #require(answer.order)).record.id.uuid
    }

    private func page(_ path: String, as visitor: WebFixture.Visitor = .carrier) async throws -> String {
        let reply = try await web.ask(.get, path, as: visitor)
        try #require(reply.status == 200)
        return reply.text
    }

    @Test("Approved numbers can be rejected only until noon of the business day before", arguments: [3, 240])
    func rejectionAfterApproval(hours: Int64) async throws {
        let path = try await order(dueInHours: hours)
        #expect(try await page(path).contains(path + "/reject"))
        #expect(try await web.post(path + "/approve", as: .carrier).status == 303)
        let isOffered = try await page(path).contains(path + "/reject")
        let reply = try await web.post(path + "/reject", as: .carrier, ["cause": "not-authorised", "all": "1"])
        #expect(reply.status == (hours == 3 ? 409 : 303))
        #expect(isOffered == (reply.status == 303))
    }

    @Test("A partly approved order lists the rejection reasons for both its approved and its waiting numbers")
    func causesOfPartlyApprovedOrder() async throws {
        let path = try await order(dueInHours: 240)
        func causes() async throws -> Set<PortCause> {
            // The form that disputes the whole port has reasons of its own.
            let text = try await page(path).split(separator: "cause-form")[0]
            return Set(PortCause.allCases.filter { text.contains("<option value=\"\($0.rawValue)\"") })
        }
        let waiting = try await causes()
        #expect(try await web.post(path + "/approve", as: .carrier, ["number": "\(second)"]).status == 303)
        let mixed = try await causes()
        #expect(try await web.post(path + "/approve", as: .carrier).status == 303)
        let approved = try await causes()
        #expect(!approved.isSubset(of: waiting) && mixed == waiting.union(approved))
    }

    @Test("A number that was rejected from an open order can't be stopped on its page any more")
    func rejectedNumber() async throws {
        let path = try await order(dueInHours: 240)
        #expect(try await page(numberPath).contains("Stop port for the customer"))
        let rejection = ["cause": "not-authorised", "number": "\(WebFixture.number)"]
        #expect(try await web.post(path + "/reject", as: .carrier, rejection).status == 303)
        #expect(try await !page(numberPath).contains("Stop port for the customer"))
    }

    @Test("The losing carrier can reschedule only while a later date is allowed", arguments: [3, 240])
    func rescheduling(hours: Int64) async throws {
        let path = try await order(dueInHours: hours)
        #expect(try await page(path).contains(path + "/move") == (hours == 3))
        #expect(try await page(path, as: .systemAdministrator).contains(path + "/move"))
    }

    @Test(
        "A registry lock hides the action that it forbids, except from a system administrator",
        arguments: [(NumberLocks.registryRelease, "/release"), (.registryUpdate, "/update")]
    )
    func registryLocks(lock: NumberLocks, action: String) async throws {
        #expect(try await page(numberPath).contains(numberPath + action))
        let request = RegistryFixture.request("lock", web.core.administrator)
        _ = try await web.core.registry.numbers.lock(WebFixture.number, lock, request)
        #expect(try await !page(numberPath).contains(numberPath + action))
        #expect(try await page(numberPath, as: .systemAdministrator).contains(numberPath + action))
    }

    @Test("A number in a port order can't be released, but can be locked and quarantined")
    func numberInOrder() async throws {
        _ = try await order(dueInHours: 240)
        #expect(try await web.post(numberPath + "/release", as: .carrier).status == 409)
        #expect(try await !page(numberPath).contains(numberPath + "/release"))
        #expect(try await page(numberPath, as: .subscriber).contains(numberPath + "/lock"))
        #expect(try await page(numberPath, as: .systemAdministrator).contains(numberPath + "/quarantine"))
    }
}
