import Numbering
import NumberingLists
import RegistryContract

/// Imports numbers and their fields. The nodes validate the field values.
package struct NumberImport: ImportFormat {
    package typealias List = NumberList

    package let client: RegistryClient
    /// Whether a blank cell keeps the stored value instead of clearing it.
    package let keepsBlank: Bool
    /// The country of numbers without a country code, or `nil` for the home country.
    private let country: String?
    private let addsCustomers: Bool
    private var isPreview = false

    package init(client: RegistryClient, keepsBlank: Bool = false, addsCustomers: Bool = false, country: String? = nil)
    {
        self.addsCustomers = addsCustomers
        self.country = country
        self.client = client
        self.keepsBlank = keepsBlank
    }

    package var noun: String { "numbers" }
    package var nothing: String { "skipped" }
    package var kind: String { noun + (keepsBlank ? " keeping blank" : "") }

    package var preview: NumberImport? {
        var preview = self
        preview.isPreview = true
        return preview
    }

    package func send(_ rows: [NumberList.Entry], requestID: RequestID, node: Int) async throws -> SentRows {
        let keys = rows.first?.custom.keys.sorted() ?? []
        let described = CustomerColumns.Column.allCases.filter { rows.first?.customer[$0] != nil }
        return try await ImportAnswer.rows(
            client,
            client.v1.orders.importNumbers.request((), id: requestID) {
                // An older node refuses parameters that it doesn't know, so the defaults are not sent.
                if keepsBlank { $0.blankCells = .keep }
                if addsCustomers { $0.addCustomers = true }
                $0.country = country
                if isPreview { $0.dryRun = true }
            },
            // All rows of a list have the same fields.
            header: rows.first.map { $0.values.map(\.field.name) + keys + described.map(\.rawValue) },
            rows: rows.map { row in
                row.values.map(\.text) + keys.map { row.custom[$0] ?? "" } + described.compactMap { row.customer[$0] }
            },
            node: node
        )
    }
}
