import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("Answering a port order at a node that can't read the losing carrier's customers")
struct SealedVerdictTests {
    @Test("After an approval of some numbers, silence approves no others")
    func partialApproval() async throws {
        let fixture = try await RegistryFixture(hasCompanyKey: true)
        let cluster = try await SharedCluster(fixture)
        let numbers = ["+12127360001", "+12127360002"].map { RegistryFixture.number($0) }
        for number in numbers {
            let request = RegistryFixture.request("take-" + number.digits, fixture.verizonCaller)
            _ = try await cluster.alpha.registry.numbers.allocate(number, to: nil, changes: .none, request)
        }
        let orders = cluster.beta.registry.portOrders
        let draft = PortOrderDraft(numbers: numbers, dueAt: fixture.clock.now.adding(days: 12))
        let report = try await orders.place(draft, RegistryFixture.request("place", fixture.telnyxCaller))
        let placed = try #require(report.order).record
        let answer = RegistryFixture.request("answer", fixture.verizonCaller)
        let answered = try await orders.change(placed.id, .approve, numbers: [numbers[0]], answer).record
        #expect(placed.silence == .approves && answered.silence == .refuses && answered.asked == [numbers[1]])
    }
}
