import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("The list of accounts in a shared cluster")
struct CompanyAccountListTests {
    @Test("A search that stops early has a cursor among the caller's own accounts, and finds them all")
    func cursor() async throws {
        let cluster = try await SharedCluster(RegistryFixture(limits: RegistryFixture.smallLimits))
        for (company, ocn) in [(cluster.alpha, RegistryFixture.verizon), (cluster.beta, RegistryFixture.telnyx)] {
            for index in 100..<250 {
                var draft = AccountDraft()
                (draft.name, draft.role, draft.ocn) = ("Clerk", .carrier, ocn)
                let mail = try #require(MailAddress("user\(index)@\(company.name).example"))
                _ = try await company.registry.accounts.make(mail, draft, company.request)
            }
        }
        var (query, found, cursors) = (AccountQuery(limit: 50), [String](), [String]())
        repeat {
            let page = try cluster.alpha.registry.accounts.list(query, caller: cluster.alpha.caller) {
                $0.mail.text.contains("9@")
            }
            found += page.items.map(\.record.mail.text)
            query.after = page.next
            cursors += page.next.map { [$0] } ?? []
        } while query.after != nil
        #expect(found == stride(from: 109, to: 250, by: 10).map { "user\($0)@alpha.example" })
        #expect(!cursors.isEmpty && cursors.allSatisfy { $0.hasSuffix("@alpha.example") })
    }
}
