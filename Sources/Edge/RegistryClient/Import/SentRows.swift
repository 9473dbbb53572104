/// The outcomes of rows that were sent together.
package struct SentRows: Sendable {
    /// One for each row, in their order.
    package var outcomes: [RowOutcome]
    /// For an inventory migration, the reconciliation counts of the decided rows.
    package var balance: InventoryBalance

    package init(_ outcomes: [RowOutcome], balance: InventoryBalance = InventoryBalance()) {
        self.outcomes = outcomes
        self.balance = balance
    }
}
