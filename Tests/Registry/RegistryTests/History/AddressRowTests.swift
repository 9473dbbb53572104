import Numbering
import Registry
import RegistryTestSupport
import Replication
import Testing

@Suite("An account's erasure finds its address through the index")
struct AddressRowTests {
    @Test(
        "In earlier versions and in other accounts, and leaves similar addresses alone",
        arguments: [
            ("jane@verizon.example", "jane@verizon.test"), ("mary.jane@verizon.example", "jane@verizon.example"),
            ("a@b", "a@bc"),
            ("o'neil+a-very-long-name@a-very-long-label.example", "a-very-long-name@a-very-long-label.test"),
        ]
    )
    func finds(leaving: String, staying: String) async throws {
        let fixture = try await RegistryFixture()
        let (registry, mail, other) = (fixture.registry, SharedCluster.mail(leaving), SharedCluster.mail(staying))
        func request(_ id: String, by actor: String) -> RegistryRequest {
            RegistryFixture.request(id, Caller(role: .ocnManager, ocn: RegistryFixture.verizon, actor: actor))
        }
        var draft = AccountDraft()
        (draft.name, draft.role, draft.ocn) = ("Somebody", .carrier, RegistryFixture.verizon)
        _ = try await registry.accounts.make(mail, draft, request("first", by: "manager"))
        _ = try await registry.accounts.make(other, draft, request("second", by: leaving))
        let numbers = ["+12122200001", "+12122200002"].map(RegistryFixture.number)
        for (number, actor) in zip(numbers, [leaving, staying]) {
            _ = try await registry.numbers.allocate(number, to: nil, changes: .none, request("take", by: actor))
            _ = try await registry.numbers.update(
                number,
                changes: NumberChanges(["notes": "x"]),
                request("edit", by: "manager")
            )
        }
        draft.isDisabled = true
        _ = try await registry.accounts.change(mail, draft, request("disable", by: "manager"))

        let report = try await registry.erasures.erase(
            account: mail,
            RegistryFixture.request("erase", fixture.administrator)
        )
        #expect(report.otherRecords == 2)
        let field = [UInt8(leaving.utf8.count)] + leaving.utf8
        let left = await fixture.registers.keys { $0.firstRange(of: field) != nil }
        #expect(left.map(\.text) == ["u" + leaving])
    }
}
