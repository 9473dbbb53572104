import Formats
import Numbering
import NumberingLists
import RegistryContract

/// Imports blocks outside +1.
package struct CountryBlockImport: ImportFormat {
    package typealias List = CountryBlockList

    private let client: RegistryClient
    private let plan: NumberingPlan
    private let addsOCNs: Bool
    private let survey: CountryBlockSurvey
    /// In a preview, the blocks to compare the rows with.
    private var stored: Task<StoredBlocks, any Error>?

    package init(client: RegistryClient, plan: NumberingPlan, addsOCNs: Bool, survey: CountryBlockSurvey) {
        (self.client, self.plan, self.addsOCNs, self.survey) = (client, plan, addsOCNs, survey)
    }

    package var noun: String { "blocks" }
    package var nothing: String { "skipped" }
    /// These blocks take two round trips each, so a larger chunk could outlast its request.
    package var chunkLimit: Int { 1_000 }

    package var preview: Self? {
        var preview = self
        preview.stored = Task { try await StoredBlocks(client, country: plan.country, codes: survey.countryCodes) }
        return preview
    }

    package func send(_ rows: [ListedBlock], requestID: RequestID, node: Int) async throws -> SentRows {
        var sent = SentRows(rows.map { survey.problem($0).map(RowOutcome.rejected) ?? .notTried })
        let written = try await sent.complete(isPreview: stored != nil) {
            try await post($0.map { rows[$0] }, id: stored == nil ? requestID : nil, node: node)
        }
        if let stored = try await stored?.value {
            sent.overwrites = written.compactMap { stored.overwrite(by: rows[$0]) }
        }
        return sent
    }

    /// Without an `id`, this is a dry run.
    private func post(_ rows: [ListedBlock], id: RequestID?, node: Int) async throws -> SentRows {
        let request = client.v1.orders.importBlocks.request((), id: id) {
            $0.country = "\(plan.code)"

            $0.dryRun = id == nil ? true : nil
            $0.unknownOCNs = addsOCNs ? .add : .reject
        }
        return try await ImportAnswer.rows(
            client,
            request,
            header: List.ownColumns,
            rows: rows.map(\.fields),
            node: node
        )
    }
}

/// The held and withheld blocks of some countries, for the preview of an import.
private struct StoredBlocks: Sendable {
    private var blocks: [BlockPrefix: ListedBlock] = [:]
    private var names: CarrierNames

    init(_ client: RegistryClient, country: String, codes: Set<UInt16>) async throws {
        names = CarrierNames(country: country)
        for try await carrier in client.v1.carriers.list.items() {
            names.add(carrier.ocn, company: carrier.company, listedAs: carrier.listedAs ?? [])
        }
        for code in codes {
            for try await item in client.v1.blocks.list.items({ $0.country = "\(code)" }) {
                var block = ListedBlock(item.block)
                (block.ocn, block.routingNumber) = (item.ocn, item.lrn)
                block.availability = item.availability.flatMap(BlockAvailability.init) ?? .open
                if block.isHeld || block.availability != .open { blocks[item.block] = block }
            }
        }
    }

    func overwrite(by row: ListedBlock) -> RowOverwrite? {
        guard let old = blocks[row.prefix] else { return nil }
        let holder = row.ocn ?? row.holderName.flatMap { names.carriers(named: $0).first }
        let routingNumber = row.routingNumber ?? (holder == old.ocn ? old.routingNumber : nil)
        let changes = [
            RowOverwrite.Change(field: "ocn", old: old.ocn?.description, new: holder?.description ?? row.holderName),
            .init(field: "availability", old: old.availability.rawValue, new: row.availability.rawValue),
            .init(field: "routingNumber", old: old.routingNumber?.description, new: routingNumber?.description),
        ].filter { $0.old != nil && $0.old != $0.new }
        return changes.isEmpty ? nil : RowOverwrite(key: row.prefix.written, changes: changes)
    }
}
