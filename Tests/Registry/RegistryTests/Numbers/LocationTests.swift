import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("The place follows the postal code")
struct LocationTests {
    let number = RegistryFixture.number("+12122200123")

    private func allocate(
        _ values: [String: String],
        id: String = "take"
    ) async throws -> (RegistryFixture, NumberRecord) {
        let fixture = try await RegistryFixture()
        let entry = try await fixture.registry.numbers.allocate(
            number,
            to: nil,
            changes: try NumberChanges(values),
            RegistryFixture.request(id, fixture.verizonCaller)
        )
        return (fixture, entry.record)
    }

    private func update(
        _ fixture: RegistryFixture,
        _ values: [String: String],
        id: String
    ) async throws -> Versioned<NumberRecord> {
        try await fixture.registry.numbers.update(
            number,
            changes: try NumberChanges(values),
            RegistryFixture.request(id, fixture.verizonCaller)
        )
    }

    @Test(
        "A known postal code sets the place, with or without a remote lookup; an unknown one leaves it empty",
        arguments: [
            ("10025", "New York, NY 10025, USA"), ("10025-1234", "New York, NY 10025, USA"),
            ("99501", "Anchorage, AK 99501, USA"), ("00000", nil),
        ] as [(String, String?)]
    )
    func located(code: String, place: String?) async throws {
        let (fixture, taken) = try await allocate(["location_zip": code])
        #expect(taken.locationZIP == code)
        #expect(taken.location == place)
        let entry = try await update(fixture, ["location_zip": "10025"], id: "a")
        #expect(entry.record.location == "New York, NY 10025, USA")
        // An unknown code must not keep the place of the one before.
        let moved = try await update(fixture, ["location_zip": code], id: "b")
        #expect(moved.record.location == place)
    }

    @Test("An explicit place overrides the postal code's, and clearing the code clears the place")
    func explicit() async throws {
        let (fixture, taken) = try await allocate(["location_zip": "10025", "location": "Harlem"])
        #expect(taken.location == "Harlem")
        let kept = try await update(fixture, ["cnam": "X"], id: "a")
        #expect(kept.record.location == "Harlem")
        let cleared = try await update(fixture, ["location_zip": ""], id: "b")
        #expect(cleared.record.location == nil)
    }

    @Test("A retry is recognized even if the place was resolved only after the first attempt")
    func replay() async throws {
        let (fixture, _) = try await allocate([:])
        let changes = try NumberChanges(["location_zip": "00000"])
        let request = RegistryFixture.request("same", fixture.verizonCaller)
        _ = try await fixture.registry.numbers.update(number, changes: changes, request)
        let found = changes.locating(
            Place(postalCode: "00000", city: "Nowhere", region: "NY", country: "USA", position: nil)
        )
        #expect(found.edits.count == 2)
        #expect(try await fixture.registry.numbers.update(number, changes: found, request).isReplay)
    }

    @Test("A place that breaks the field's rule counts as unknown")
    func oddPlace() throws {
        let odd = Place(postalCode: "00000", city: "A\u{202e}B", region: "NY", country: "USA", position: nil)
        let changes = try NumberChanges(["location_zip": "00000"]).locating(odd)
        let unknown = try NumberChanges(["location_zip": "00000"]).locating(nil)
        #expect(changes == unknown)
    }
}
