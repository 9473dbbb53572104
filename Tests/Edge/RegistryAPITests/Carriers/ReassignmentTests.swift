import Formats
import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("A number that leaves its customer is disconnected, unless that is a correction", .inEachCountry)
struct ReassignmentTests {
    private let api: APIFixture
    private let number = "\(home)2127360011"
    private var carrier: String { api.core.verizonToken }

    /// Customer A has had the number since January 31, and it is February 10.
    init() async throws {
        api = try await APIFixture()
        for name in ["A", "B", "C"] {
            try await api.must(.post, "/v1/customers", as: carrier, #"{"name": "\#(name)", "reference": "\#(name)"}"#)
        }
        try await api.must(.post, "/v1/numbers/\(number)/allocate", as: carrier, #"{"customer": "A"}"#)
        api.core.clock.advance(days: 10)
    }

    private func answer(since day: String = "2026-02-05") async throws -> JSONValue? {
        let body = #"{"numbers": ["\#(number)"], "since": "\#(day)"}"#
        let reply = try await api.must(.post, "/v1/numbers/lookup", as: api.core.telnyxToken, body)
        return reply["items"]?.elements?.first?["disconnected"]
    }

    /// A step names the next customer, or `-` for none. An exclamation mark makes it a correction.
    @Test(
        arguments: [
            ("B", true), ("-", true), ("- B", true), ("B A", true), ("B C!", true), ("B! C", true), ("A", false),
            ("B!", false), ("-!", false), ("- A", false), ("B A!", false), ("B C! A!", false), ("B C B!", true),
        ]
    )
    func updates(steps: String, isDisconnected: Bool) async throws {
        for step in steps.split(separator: " ") {
            let customer = step.filter(\.isLetter)
            let body = #"{"customer": "\#(customer)", "correctCustomer": \#(step.hasSuffix("!"))}"#
            try await api.must(.patch, "/v1/numbers/" + number, as: carrier, body)
            try await api.must(.patch, "/v1/numbers/" + number, as: carrier, #"{"cnam": "NAME"}"#)
        }
        #expect(try await answer() == (isDisconnected ? "yes" : "no"))
        #expect(try await answer(since: "2026-02-11") == "no")
        let dates = try await api.items("/v1/reports/disconnected").map { $0["date"]?.string }
        #expect(dates == (isDisconnected ? ["2026-02-10"] : []))
    }

    @Test(arguments: [false, true]) func billingFile(isCorrection: Bool) async throws {
        let file = "number,Account Name,Account No\n\(number),B,B"
        #expect(try await api.sync(file, "&correctCustomer=\(isCorrection)")["changed"] == 1)
        #expect(try await answer() == (isCorrection ? "no" : "yes"))
    }

    @Test(
        "A job that corrects customers rules out the previous release, which can't read it",
        arguments: [false, true]
    )
    func job(isCorrection: Bool) async throws {
        let fields = #"{"customer": "B", "correct_customer": \#(isCorrection)}"#
        let order = #"{"operation": "update", "where": {"all": true}, "fields": \#(fields)}"#
        try await api.must(.post, "/v1/orders", as: carrier, order)
        await api.core.registry.runDueWork()
        let history = try await api.must(.get, "/v1/numbers/\(number)/history", as: carrier)
        #expect(history.text.contains(UpdateNumber.correctionMark) == isCorrection)
        #expect(try await answer() == (isCorrection ? "no" : "yes"))
        #expect(api.core.registry.records.featuresInUse.level == (isCorrection ? .current : .previous))
    }
}
