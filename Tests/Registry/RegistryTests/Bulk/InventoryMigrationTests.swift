import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("Inventory migration")
struct InventoryMigrationTests {
    private static func row(
        _ line: Int,
        _ number: String,
        _ ocn: OCN? = RegistryFixture.verizon,
        _ entry: InventoryEntry = InventoryEntry()
    ) -> InventoryRow {
        InventoryRow(line: line, number: RegistryFixture.number(number), ocn: ocn, entry: entry)
    }

    private static let rows = [
        row(2, "+12122200001"), row(3, "+12122200002", verizon, InventoryEntry(state: .suspended)),
        row(4, "+12122200003", verizon, InventoryEntry(state: .aging)),
        row(5, "+12122200004", telnyx, InventoryEntry(portedFrom: verizon)),
        // Another carrier's block, and a deactivated carrier.
        row(6, "+12122200005", telnyx), row(7, "+12122200006", RegistryFixture.defunct),
    ]
    private static let verizon = RegistryFixture.verizon
    private static let telnyx = RegistryFixture.telnyx

    private static func text(_ counts: NumberCounts) -> [String] {
        counts.groups.map { "\($0.ocn?.description ?? "-") \($0.state) \(counts[$0])" }
    }

    private func migrate(
        _ fixture: RegistryFixture,
        _ id: String,
        isDryRun: Bool = false,
        caller: Caller? = nil
    ) async throws -> ImportReport {
        let request = RegistryFixture.request(id, caller ?? fixture.administrator)
        return try await fixture.registry.jobs.migrate(Self.rows, from: "old.csv", isDryRun: isDryRun, request)
    }

    @Test("Rows are decided independently; a dry run gives the same results without writing; a rerun changes nothing")
    func decisions() async throws {
        let fixture = try await RegistryFixture()
        let grant = RegistryFixture.request("grant", fixture.administrator)
        let row = BlockImportRow(line: 1, prefix: RegistryFixture.block("1212220"), ocn: Self.verizon, companyType: nil)
        _ = try await fixture.registry.blocks.importRows([row], addsOCNs: false, grant)
        let standing = ["073H assigned 1", "9104 assigned 1", "9104 suspended 1", "9104 aging 1"]
        for (id, isDryRun, changed) in [("dry", true, 4), ("real", false, 4), ("real", false, 4), ("again", false, 0)] {
            let report = try await migrate(fixture, id, isDryRun: isDryRun)
            #expect(report.changed == changed && report.unchanged == 4 - changed, "\(id)")
            #expect(report.problems.map(\.line) == [6, 7])
            #expect(Self.text(report.standing) == standing)
            let number = RegistryFixture.number("+12122200002")
            let status = try await fixture.registry.numbers.show(number, caller: nil)
            if case .held = status { #expect(!isDryRun) } else { #expect(isDryRun) }
        }
    }

    @Test("A write that a majority accepted counts, even if this node has not learned of it yet")
    func lag() async throws {
        let fixture = try await RegistryFixture()
        fixture.registers.fallBehind()
        let report = try await migrate(fixture, "real")
        let count = report.standing.groups.reduce(0) { $0 + report.standing[$1] }
        #expect(report.changed > 0 && count == report.changed)
    }

    @Test("The history names the inventory")
    func history() async throws {
        let fixture = try await RegistryFixture()
        _ = try await migrate(fixture, "real")
        let number = RegistryFixture.number("+12122200001")
        let history = try await fixture.registry.numbers.history(of: number, caller: fixture.verizonCaller)
        #expect(history.entries.map(\.provenance.operation) == [.takeOverNumber])
        #expect(history.entries.map(\.provenance.source) == ["old.csv"])
    }

    @Test("A carrier cannot migrate an inventory")
    func rights() async throws {
        let fixture = try await RegistryFixture()
        await #expect(throws: RequestFailure.self) {
            try await migrate(fixture, "carrier", caller: fixture.verizonCaller)
        }
    }
}
