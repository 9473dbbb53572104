import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("Searching by town")
struct TownSearchTests {
    private let town = TestPlaces().places(named: "San Rafael", limit: 1)[0]

    private func add(_ code: String, place: String, overlay: String, to fixture: RegistryFixture) async throws {
        var draft = AreaCodeDraft()
        draft.kind = .geographic
        draft.status = .open
        draft.place = place
        draft.overlay = overlay
        let request = RegistryFixture.request("overlay-" + code, fixture.administrator)
        _ = try await fixture.registry.areaCodes.put(#require(AreaCode(code)), draft, request)
    }

    /// Pages through a search.
    private func all(_ place: AvailableQuery.Place, _ fixture: RegistryFixture, limit: Int) async throws -> [String] {
        let pattern = try NumberPattern(startsWith: "45", endsWith: "7777")
        var query = AvailableQuery(place: place, pattern: pattern, limit: limit)
        var found: [String] = []
        repeat {
            let page = try await fixture.registry.freeNumbers.find(query, caller: fixture.verizonCaller)
            found += page.items.map { String($0.digits.dropFirst().prefix(6)) }
            query.cursor = page.next.flatMap { AvailableCursor($0.description) }
        } while query.cursor != nil
        return found
    }

    @Test(
        "The town's CO codes come first, then its area code, its overlay and the nearest others",
        arguments: [1, 100]
    )
    func order(limit: Int) async throws {
        let fixture = try await RegistryFixture()
        for code in ["415", "628"] { try await add(code, place: "CA", overlay: "415/628", to: fixture) }
        let found = try await all(.town(town), fixture, limit: limit)
        #expect(found.prefix(3) == ["415454", "415456", "415450"])
        #expect(stride(from: 0, to: found.count, by: 10).map { found[$0].prefix(3) } == ["415", "628", "907", "212"])
        #expect(Set(found).count == 40 && found.count == 40)
        let inState = try await all(.all([.town(town), .region("California")]), fixture, limit: limit)
        #expect(inState == Array(found.prefix(20)))
    }
}
