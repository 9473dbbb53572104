import Formats
import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("Control of a number")
struct OwnershipTests {
    let owned: OwnedNumber
    let path = OwnedNumber.path
    var api: APIFixture { owned.api }

    init() async throws { owned = try await OwnedNumber() }

    private func mail(_ text: String) throws -> ContactAddress { .mail(try #require(MailAddress(text))) }

    @Test(
        "Another customer, or none, ends the PIN, password, sessions, contacts and personal data of the former one",
        arguments: [#""bolt""#, "null"]
    )
    func customerChange(customer: String) async throws {
        let subscriber = try await owned.subscriber()
        _ = try await api.ask(.post, path + "/contact", as: owned.acme, #"{"mail": "legal@acme.example"}"#)
        let code = try #require(api.core.outbox.entries.first?.event?.code)
        #expect(
            try await api.ask(.post, path + "/contact/verify", as: owned.acme, #"{"code": "\#(code)"}"#).status == 200
        )
        let pin = try await owned.pin(as: owned.acme)
        let changed = try await api.ask(.patch, path, as: owned.verizon, #"{"customer": \#(customer)}"#)
        #expect(changed.status == 200 && changed["cnam"] == .null && changed["location"] == .null, "\(changed.text)")
        #expect(try await owned.port(with: pin).code == "wrong-pin")
        #expect(try await api.ask(.get, "/v1/session", as: subscriber).status == 401)
        #expect(try await owned.logIn().status == 401)
        #expect(try await api.ask(.get, path + "/contact", as: owned.verizon)["mail"] == .null)
    }

    @Test("A first customer keeps the subscriber, except right after a port", arguments: [nil, 1, 8] as [Int?])
    func firstCustomer(daysSincePort: Int?) async throws {
        try await api.must(.patch, path, as: owned.verizon, #"{"customer": null}"#)
        _ = try await owned.subscriber()
        if let daysSincePort {
            try await api.must(.post, path + "/port/hand-over", as: owned.verizon, #"{"ocn": "073H"}"#)
            api.core.clock.advance(days: daysSincePort)
        }
        let carrier = daysSincePort == nil ? owned.verizon : owned.telnyx
        try await api.must(.patch, path, as: carrier, #"{"customer": "\#(try await api.makeCustomer(as: carrier))"}"#)
        #expect(try await (owned.logIn().status == 401) == (daysSincePort == 1))
    }

    @Test("A ported number is held since its port")
    func heldSince() async throws {
        api.core.clock.advance(days: 3)
        try await api.must(.post, path + "/port/hand-over", as: owned.verizon, #"{"ocn": "073H"}"#)
        #expect(
            try await api.ask(.post, path + "/allocate", as: owned.verizon).text.contains("since \(api.core.clock.now)")
        )
    }

    @Test("Naming the same customer again changes nothing")
    func sameCustomer() async throws {
        let pin = try await owned.pin(as: owned.acme)
        #expect(try await api.ask(.patch, path, as: owned.verizon, #"{"customer": "acme"}"#)["cnam"] == "ACME SALES")
        #expect(try await owned.port(with: pin)["state"] == "completed")
    }

    @Test("The customer cannot change during a port, and a port that was canceled cannot be restored afterward")
    func portOfFormerCustomer() async throws {
        _ = try await owned.pin(as: owned.acme)
        // A replaced PIN starts the hold period.
        #expect(try await owned.port(with: owned.pin(as: owned.acme))["state"] == "pending")
        #expect(try await api.ask(.patch, path, as: owned.verizon, #"{"customer": "bolt"}"#).code == "port-pending")
        #expect(try await api.ask(.post, path + "/port/cancel", as: owned.telnyx).status == 200)
        #expect(try await api.ask(.patch, path, as: owned.verizon, #"{"customer": "bolt"}"#).status == 200)
        #expect(try await api.ask(.post, path + "/port/resubmit", as: owned.telnyx).status == 403)
    }

    @Test("A lock also keeps a canceled port from being restored")
    func lockAfterCancellation() async throws {
        #expect(try await api.ask(.post, path + "/port", as: owned.telnyx, "{}").status == 202)
        #expect(try await api.ask(.post, path + "/port/cancel", as: owned.telnyx).status == 200)
        #expect(try await api.ask(.post, path + "/lock", as: owned.acme).status == 200)
        #expect(try await api.ask(.post, path + "/port/resubmit", as: owned.telnyx).code == "port-lock")
    }

    @Test("A new invitation in place of a subscriber ends that subscriber's PIN")
    func subscriberChange() async throws {
        let pin = try await owned.pin(as: owned.subscriber())
        api.core.clock.advance(seconds: 61)
        _ = try await owned.subscriber()
        #expect(try await owned.port(with: pin).code == "wrong-pin")
    }

    @Test(
        "A PIN, a password reset and a port reach the line, the customer's users and the carriers' contacts or managers"
    )
    func notices() async throws {
        try await AccountTests.make(api, "boss@verizon.example", role: "ocnManager")
        try await AccountTests.make(api, "boss@telnyx.example", role: "ocnManager", ocn: "073H")
        let contacts = #"{"contacts": [{"name": "Port desk", "mail": "desk@telnyx.example"}]}"#
        #expect(try await api.ask(.patch, "/v1/ocns/073H", as: owned.root, contacts).status == 200)
        let home: Set<ContactAddress> = [
            .sms(RegistryFixture.number(OwnedNumber.number)), try mail("cat@acme.example"),
            try mail("boss@verizon.example"),
        ]
        _ = try await owned.subscriber()
        api.core.clock.advance(seconds: 61)
        _ = try await api.ask(.post, path + "/reset")
        let code = try #require(api.core.outbox.entries.first?.event?.code)
        let reset = try await api.ask(.post, path + "/reset", #"{"code": "\#(code)", "password": "another long one"}"#)
        #expect(reset.status == 200)
        #expect(await owned.notified(of: "subscriber-password-reset") == home)
        let pin = try await owned.pin(as: owned.acme)
        #expect(await owned.notified(of: "pin-changed") == home)
        #expect(try await owned.port(with: pin)["state"] == "pending")
        api.core.clock.advance(days: 1)
        #expect(try await api.ask(.get, path, as: owned.telnyx)["ocn"] == "073H")
        let everyone = home.union([try mail("desk@telnyx.example")])
        #expect(await owned.notified(of: "port-pending") == home)
        #expect(await owned.notified(of: "port-completed") == everyone)
    }
}
