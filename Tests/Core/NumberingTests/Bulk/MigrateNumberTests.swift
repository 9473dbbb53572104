import Numbering
import Testing

/// Migrating numbers from another system's inventory.
struct MigrateNumberTests {
    private static func command(
        _ entry: InventoryEntry,
        of ocn: OCN? = Fixture.verizon,
        request: RequestID = "first",
        caller: Caller = Fixture.administrator,
        now: Timestamp = Fixture.noon,
        blockHolder: OCN? = nil
    ) -> MigrateNumber {
        let facts = CodeFacts(areaCode: Fixture.open, blockHolder: blockHolder)
        var claim = Fixture.claim(to: ocn ?? Fixture.verizon, facts: facts)
        claim.ocn = ocn
        return MigrateNumber(
            context: Fixture.context(request, caller, now: now),
            claim: claim,
            entry: entry,
            source: "billing\u{202E}.csv",
            id: Fixture.id,
            gusi: Fixture.gusi
        )
    }

    private static func changes(_ values: [String: String]) throws -> NumberChanges { try NumberChanges(values) }

    @Test("The record contains all inventory data, and the history names the source")
    func fields() throws {
        let entry = InventoryEntry(
            state: .suspended,
            since: "2019-03-05T00:00:00Z",
            portedFrom: "073H",
            originalOCN: "6529",
            locks: [.carrierPort],
            changes: try Self.changes(["cnam": "JANE DOE", "type": "mobile"])
        )
        let record = try #require(Self.command(entry).decide(current: nil, version: 0).written)
        #expect(record.state == .suspended && record.ocn == Fixture.verizon)
        #expect(record.createdAt == "2019-03-05T00:00:00Z" && record.updatedAt == Fixture.noon)
        #expect(record.portedFrom == "073H" && record.originalOCN == "6529")
        #expect(record.locks == [.carrierPort] && record.cnam == "JANE DOE" && record.type == .mobile)
        #expect(record.provenance.operation == .takeOverNumber && record.provenance.source == "billing.csv")
    }

    @Test(
        "A number in another carrier's block is rejected unless it was ported",
        arguments: [
            (InventoryEntry(), false), (InventoryEntry(originalOCN: "9104"), false),
            (InventoryEntry(isPorted: true), true),
            (InventoryEntry(portedFrom: "073H"), true), (InventoryEntry(originalOCN: "6529"), true),
        ]
    )
    func blocks(entry: InventoryEntry, isTaken: Bool) {
        let decision = Self.command(entry, blockHolder: "073H").decide(current: nil, version: 0)
        #expect((decision.written != nil) == isTaken)
        if !isTaken { #expect(decision.refusal == .blockHeldBy("073H")) }
        if entry.originalOCN == nil { #expect(isTaken == (decision.written?.originalOCN == "073H")) }
    }

    @Test(
        "Numbers in every held state can be migrated, and migrating them again changes nothing",
        arguments: NumberState.allCases
    )
    func states(state: NumberState) throws {
        let decision = Self.command(InventoryEntry(state: state)).decide(current: nil, version: 0)
        guard state != .available else {
            #expect(decision.refusal?.field == "state")
            return
        }
        let record = try #require(decision.written)
        #expect(record.effectiveState(at: Fixture.noon) == state)
        // Days later, a default end date stays the same.
        let later = Fixture.noon.adding(days: 5)
        let again = Self.command(InventoryEntry(state: state), request: "second", now: later)
        #expect(again.decide(current: record, version: 1).repeated == record)
    }

    @Test(
        "A corrected row updates a migrated number, unless it has changed since or belongs to another carrier"
    )
    func corrections() throws {
        let first = InventoryEntry(changes: try Self.changes(["cnam": "JANE"]))
        let second = InventoryEntry(changes: try Self.changes(["cnam": "JOAN"]))
        let record = try #require(Self.command(first).decide(current: nil, version: 0).written)
        let correction = Self.command(second, request: "second")
        let corrected = try #require(correction.decide(current: record, version: 1).written)
        #expect(corrected.cnam == "JOAN" && corrected.gusi == record.gusi && corrected.createdAt == record.createdAt)
        let other = Self.command(second, of: Fixture.telnyx, request: "second")
        #expect(
            other.decide(current: record, version: 1).refusal
                == .taken(holder: Fixture.verizon, since: record.createdAt)
        )
        let update = UpdateNumber(
            context: Fixture.context("update"),
            number: Fixture.number,
            changes: try Self.changes(["notes": "calls back"]),
            gusi: Fixture.nextGUSI
        )
        let changed = try #require(update.decide(current: record, version: 1).written)
        #expect(correction.decide(current: changed, version: 2).refusal?.field == "cnam")
        #expect(Self.command(first, request: "second").decide(current: changed, version: 2).repeated == changed)
    }

    @Test("A wrong password does not stop an NPAC file from changing a number")
    func npacAfterAttempt() throws {
        var entry = InventoryEntry(since: "2021-03-05T00:00:00Z", isPorted: true, npac: NPACChange(.new))
        var record = try #require(Self.command(entry).decide(current: nil, version: 0).written)
        var attempt = try #require(record.requests.entries.last)
        (attempt.operation, attempt.version, attempt.isAttempt) = (.logIn, 2, true)
        record.requests.append(attempt)
        (record.provenance.operation, record.provenance.trailingAttempts) = (.logIn, 1)
        (entry.state, entry.npac) = (.available, NPACChange(.deleted))
        #expect(Self.command(entry, request: "second").decide(current: record, version: 2).written?.state == .available)
    }

    @Test("A retried request returns its original result")
    func replay() throws {
        let command = Self.command(InventoryEntry())
        let record = try #require(command.decide(current: nil, version: 0).written)
        #expect(command.decide(current: record, version: 1).repeated == record)
        let other = Self.command(InventoryEntry(state: .suspended))
        #expect(other.decide(current: record, version: 1).refusal == .requestIDReused(.takeOverNumber))
    }

    @Test(
        "Invalid data is rejected with the field name",
        arguments: [
            ("ported_from", InventoryEntry(portedFrom: "9104")),
            ("created_at", InventoryEntry(since: "2026-02-01T00:00:00Z")),
            ("state_until", InventoryEntry(stateUntil: "2026-02-20T00:00:00Z")),
            ("state_until", InventoryEntry(state: .aging, stateUntil: "2026-01-30T00:00:00Z")),
            ("state_until", InventoryEntry(state: .aging, stateUntil: "2027-02-20T00:00:00Z")),
            ("state_until", InventoryEntry(state: .reserved, stateUntil: "2026-12-20T00:00:00Z")),
        ]
    )
    func refused(field: String, entry: InventoryEntry) {
        #expect(Self.command(entry).decide(current: nil, version: 0).refusal?.field == field)
    }

    @Test("Only system administrators can migrate a number, and it must have a holder")
    func rights() {
        let carrier = Self.command(InventoryEntry(), caller: Fixture.carrier())
        #expect(
            carrier.decide(current: nil, version: 0).refusal == .denied(.roleNotPermitted(.carrier, .takeOverNumber))
        )
        #expect(Self.command(InventoryEntry(), of: nil).decide(current: nil, version: 0).refusal?.field == "ocn")
        let own = Self.command(InventoryEntry(state: .administrative), of: nil).decide(current: nil, version: 0)
        #expect(own.written?.state == .administrative)
    }
}
