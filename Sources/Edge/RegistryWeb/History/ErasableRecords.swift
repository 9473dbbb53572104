import Numbering
import Registry

/// The removed customers and disabled accounts that a visitor can erase.
struct ErasableRecords {
    let erasures: Erasures
    let request: PageRequest

    /// The most rows of each kind, and the most removed customers that a search examines.
    private static let limit = 50
    private static let budget = 20_000

    /// The list on the erase page.
    func display() async throws -> Display {
        let (caller, site) = (try request.person(), request.site)
        let (customers, isComplete) =
            await erasures.removedCustomers(for: caller, limit: Self.limit + 1, budget: Self.budget).outcome
        let accounts = erasures.disabledAccounts(for: caller)
        func row(_ kind: String, _ type: String, _ name: String, _ record: String, _ time: Timestamp) -> Display {
            ["kind": kind, "type": type, "name": name, "record": record, "time": site.timeDisplay(time)]
        }
        let rows =
            customers.prefix(Self.limit).map { row("customer", "Removed customer", $0.name, "\($0.id)", $0.updatedAt) }
            + accounts.prefix(Self.limit).map {
                row("account", "Disabled account", $0.name.orPlaceholder, $0.mail.text, $0.updatedAt)
            }
        return [
            "rows": rows, "hasRows": !rows.isEmpty,
            "hasMore": !isComplete || max(customers.count, accounts.count) > Self.limit,
        ]
    }

    /// Finds a customer by ID, reference or whole name. A removed customer comes before a current one with the same name.
    func customer(named text: String) async throws -> CustomerName {
        if let id = CustomerID(text) { return .id(id) }
        try request.requireKey(toFind: .reference(text))
        let (removed, isComplete) = await erasures.removedCustomers(
            for: try request.person(),
            limit: .max,
            budget: Self.budget
        ) { $0.reference == text || PickerText.isSame($0.name, text) }.outcome
        var explanation = Explanation.field("record", "")
        guard isComplete else {
            explanation.title = "There are too many removed customers to search by name or account number."
            explanation.detail = "Enter the customer's ID."
            throw explanation
        }
        let referenced = removed.filter { $0.reference == text }
        // A current customer's reference must not select a removed customer whose name is the same text.
        if referenced.isEmpty,
            let id = await request.site.customers.find(.reference(text), caller: try request.person())
        {
            return .id(id)
        }
        let matches = referenced.isEmpty ? removed.filter({ PickerText.isSame($0.name, text) }) : referenced
        if matches.count == 1 { return .id(matches[0].id) }
        // The registry explains why a current customer can't be erased yet.
        if matches.isEmpty, let current = try? await request.customer(named: text) { return current }
        let typed = "“\(text.prefix(100))”"
        explanation.title =
            matches.isEmpty ? "No removed customer is named \(typed)." : "Several removed customers match \(typed)."
        explanation.detail =
            matches.isEmpty
            ? "Check the name or account number. The customer may already have been erased."
            : "Enter the ID of the one you mean: \(matches.prefix(5).map(\.choice).joined(separator: "; "))."
        throw explanation
    }
}
