import Numbering

/// The outcomes of rows that were sent together.
package struct SentRows: Sendable {
    /// The outcome of each row, in the order in which the rows were sent.
    package var outcomes: [RowOutcome]
    /// For an inventory migration, the reconciliation counts of the rows whose outcome is known.
    package var balance: InventoryBalance
    /// For a dry run, the rows that would update an existing record.
    package var overwrites: [RowOverwrite] = []
    /// How many stored values were cleared.
    package var cleared = 0
    package var routes = RouteImpact()

    package init(_ outcomes: [RowOutcome], balance: InventoryBalance = InventoryBalance()) {
        self.outcomes = outcomes
        self.balance = balance
    }
}

/// What a row would change in an existing record.
package struct RowOverwrite: Hashable, Codable, Sendable {
    package struct Change: Hashable, Codable, Sendable {
        package var field: String
        package var old: String?
        package var new: String?
    }

    /// The number, block, OCN or area code.
    package var key: String
    package var changes: [Change]
}

extension SentRows {
    /// Takes the rerouted numbers from a node's dry run of blocks, which an earlier release refuses.
    mutating func countRoutes(_ dryRun: () async throws -> SentRows) async throws {
        do {
            routes = try await dryRun().routes
        } catch {
            guard (error as? ClientError)?.problem?.field == "dryRun" else { throw error }
        }
    }
}
