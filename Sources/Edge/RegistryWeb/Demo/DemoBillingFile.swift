import Numbering
import Registry
import RegistryHTTP

/// A made-up billing export, with which the demo's visitor tries an import.
enum DemoBillingFile {
    private static let accounts: [(cells: String, statuses: [String])] = [
        ("Sample Bakery,7001,office@bakery.example", ["Active", "Active", "Active"]),
        ("Sample Garage,7002,desk@garage.example", ["Active", "Suspended"]),
        ("Sample Florist,7003,shop@florist.example", ["Active", "Active", "Disconnected"]),
    ]

    /// Returns the file if the visitor asked for it, with numbers that the carrier can allocate.
    static func text(for request: PageRequest, _ freeNumbers: FreeNumbers) async throws -> String? {
        guard request.query.flag("sample"), let cast = request.demo?.cast, request.caller?.carrier == cast.registrar
        else { return nil }
        let lines = accounts.flatMap { account in account.statuses.map { account.cells + "," + $0 } }
        let query = AvailableQuery(place: try SearchPlace(block: cast.block).resolved(freeNumbers), limit: lines.count)
        let free = try await freeNumbers.find(query, caller: request.caller).items
        let rows = zip(free, lines).map { request.site.configuration.international($0) + "," + $1 }
        return (["Phone Number,Account Name,Account No,Billing Email,Status"] + rows).joined(separator: "\n")
    }
}
