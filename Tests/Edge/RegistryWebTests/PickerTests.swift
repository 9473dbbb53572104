import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("Picking carriers and customers by name", .inEachCountry)
struct PickerTests {
    private let number = "/numbers/\(home)2122200123"

    private func add(_ name: String, _ reference: String, to web: WebFixture) async throws -> CustomerID {
        var draft = CustomerDraft()
        draft.name = name
        draft.reference = reference
        let request = RegistryFixture.request("add-" + reference, web.core.verizonCaller)
        return try await web.core.registry.customers.add(draft, request).record.id
    }

    @Test("A carrier is found by name, OCN or suggestion", arguments: ["verizon", "9104", "Anything (9104)"])
    func carrier(text: String) async throws {
        let web = try await WebFixture()
        let page = try await web.ask(.get, "/numbers?ocn=" + WebFixture.encoded(text), as: .systemAdministrator)
        #expect(page.text.contains("\(home)2122200123"))
    }

    @Test("A part of a word selects nothing, and the error offers the closest names")
    func noGuess() async throws {
        let web = try await WebFixture()
        let page = try await web.ask(.get, "/numbers?ocn=eriz", as: .systemAdministrator)
        #expect(page.text.contains("No carrier is named") && page.text.contains("(9104)"))
        #expect(try await web.ask(.get, "/pick/carriers?q=eriz").text.contains("(9104)"))
    }

    @Test("A customer is set and filtered by name, and two customers of one name are never confused")
    func customer() async throws {
        let web = try await WebFixture()
        let bolt = try await add("Bolt Inc", "B-1", to: web)
        #expect(try await web.post(number + "/update", as: .carrier, ["customer": "bolt inc"]).status == 303)
        #expect(try await web.ask(.get, "/numbers?customer=Bolt", as: .carrier).text.contains("\(home)2122200123"))
        #expect(try await web.ask(.get, number, as: .carrier).text.contains(#"value="Bolt Inc, B-1 (\#(bolt))""#))

        let twin = try await add("Bolt Inc", "B-2", to: web)
        let refused = try await web.post(number + "/update", as: .carrier, ["customer": "Bolt Inc"])
        #expect(refused.status == 422 && refused.text.contains("Several customers match"))
        let choice = "Bolt Inc, B-2 (\(twin))"
        #expect(refused.text.contains(choice))
        #expect(try await web.ask(.get, "/pick/customers?q=b-2", as: .carrier).text == #"["\#(choice)"]"#)
        #expect(try await web.post(number + "/update", as: .carrier, ["customer": choice]).status == 303)
        #expect(try await web.ask(.get, "/numbers?customer=B-2", as: .carrier).text.contains("\(home)2122200123"))
    }
}
