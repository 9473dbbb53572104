import Formats
import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("An import adds a billing file's customers", .inEachCountry)
struct BillingImportTests {
    private let api: APIFixture

    init() async throws { api = try await APIFixture() }

    /// Row `n` is about the `n`th number from `first`.
    private func load(
        _ rows: [String],
        head: String = "Account Name,Account No",
        first: Int = 10,
        query: String = "",
        at node: APIFixture? = nil,
        as token: String? = nil
    ) async throws -> Reply {
        let csv = "Phone Number,\(head)\n" + rows.enumerated().map { "\(home)21273600\(first + $0),\($1)\n" }.joined()
        return try await (node ?? api).ask(
            .post,
            "/v1/numbers/import?addCustomers=true" + query,
            as: token ?? api.core.verizonToken,
            csv,
            headers: [.contentType: "text/csv"]
        )
    }

    private func customers(_ member: String = "name") async throws -> [String] {
        (try await api.must(.get, "/v1/customers", as: api.core.verizonToken)["items"]?.elements ?? []).compactMap {
            $0[member]?.string
        }
    }

    @Test(arguments: ["Account Name,Account No", "Customer,Billing Account", "customer_name,customer"])
    func twice(head: String) async throws {
        let rows = ["Acme,0012", "ACME Inc,0012", "Acme,12", "Smith,7", "Smith,8", "NULL,n/a"]
        #expect(try await load(rows, head: head, query: "&dryRun=true")["newCustomers"]?.elements?.count == 3)
        #expect(try await customers().isEmpty)
        #expect(try await load(rows, head: head)["changed"] == 6)
        let second = try await load(rows, head: head)
        #expect(second["unchanged"] == 6 && second["newCustomers"] == nil, "\(second.text)")
        #expect(try await customers() == ["Acme", "Smith", "Smith"])
        #expect(
            try await api.must(.get, "/v1/numbers?customer=0012", as: api.core.verizonToken)["items"]?.elements?.count
                == 3
        )
    }

    @Test(
        "A second import neither accepts a rejected row nor moves a number",
        arguments: [
            (["Smith,7,", "Smith,,"], 1), (["Acme,12,no address", "Acme,12,a@acme.example"], 0),
            (["Acme,0012,", "Acme,12,", "Acme Inc,12,"], 0),
        ]
    )
    func stable(rows: [String], rejected: Int) async throws {
        for changed in [rows.count - rejected, 0] {
            let reply = try await load(rows, head: "Account Name,Account No,Billing Email")
            #expect(
                reply["changed"] == .number("\(changed)") && reply["rejected"] == .number("\(rejected)"),
                "\(reply.text)"
            )
        }
        #expect(try await customers().count == 1)
    }

    @Test("A mistyped account number neither doubles a customer nor moves its number")
    func typo() async throws {
        _ = try await load(["Acme,4711"])
        #expect(try await load(["Acme,4171"])["rejected"] == 1)
        #expect(try await customers() == ["Acme"])
        #expect(try await load(["Bolt,4171"])["changed"] == 1)
    }

    @Test("Accounts without names stay apart if they are written differently")
    func similarAccounts() async throws {
        _ = try await load([",1-23", ",12-3"])
        #expect(try await customers().count == 2)
    }

    @Test("A customer without an account number keeps its numbers")
    func withoutAccount() async throws {
        try await api.must(.post, "/v1/customers", as: api.core.verizonToken, #"{"name": "Bolt"}"#)
        #expect(try await load(["Bolt,"])["changed"] == 1)
    }

    @Test("A rival can't test the name of a customer whose ID it knows")
    func rival() async throws {
        _ = try await load(["Acme,12"])
        let id = try #require(try await customers("id").first)
        var answers: Set<String> = []
        for name in ["Acme", "Bolt"] {
            let reply = try await load(
                ["\(name),\(id)"],
                head: "customer_name,customer",
                first: 20,
                as: api.core.telnyxToken
            )
            answers.insert(
                try #require(reply["problems"]?.elements?.first?["detail"]?.string).replacing(name, with: "")
            )
        }
        #expect(answers.count == 1, "\(answers)")
    }

    @Test("A node that has not heard of a customer doesn't add it again")
    func lagging() async throws {
        let other = await api.lagging()
        _ = try await load(["Acme,12"])
        #expect(try await load(["Acme,12"], first: 20, at: other)["changed"] == 1)
        #expect(try await customers() == ["Acme"])
    }

    @Test("A row that could give a number to the wrong customer is rejected, and a rejected row adds none")
    func rejected() async throws {
        try await api.must(.post, "/v1/numbers/\(home)2127360010/allocate", as: api.core.telnyxToken)
        try await api.must(.post, "/v1/customers", as: api.core.verizonToken, #"{"name": "Bolt"}"#)
        for _ in 0..<2 {
            let reply = try await load([
                "Taken,1", "Acme Dental,12", "Town Dental,12", "Bolt,3", "Nobody,", "Rounded,1.2E+11",
            ])
            #expect(reply["problems"]?.elements?.map { $0["line"] } == [2, 4, 5, 6, 7], "\(reply.text)")
        }
        #expect(try await customers() == ["Acme Dental", "Bolt"])
    }

    @Test("A download keeps its customers, and only a blank customer column takes one away")
    func download() async throws {
        _ = try await load(["Acme,12"])
        let (id, head) = (try #require(try await customers("id").first), "customer_name,customer")
        #expect(try await load(["Acme,\(id)"], head: head)["unchanged"] == 1)
        #expect(try await load(["Zenith,\(id)"], head: head)["rejected"] == 1)
        #expect(try await load([","])["unchanged"] == 1)
        #expect(try await load([","], head: head)["changed"] == 1)
        try await api.must(.delete, "/v1/customers/" + id, as: api.core.verizonToken)
        #expect(try await load(["Acme,12"])["changed"] == 1)
        #expect(try await customers("id").map { $0 == id } == [false])
    }

    @Test("It needs the right to manage customers")
    func scope() async throws {
        let key = try await api.makeKey(
            #""ocn": "9104", "role": "carrier", "scopes": ["importNumbers", "allocateNumber"],"#,
            as: api.core.administratorToken
        ).token
        #expect(try await load(["Acme,12"], as: key).status == 403)
    }
}
