/// The styles of an .ods workbook that hide a sheet or strike text through.
final class OpenDocumentStyles: XMLDelegate {
    private let budget: WorkbookBudget
    private var current: String?
    private var hidden: Set<String> = []
    private var struck: Set<String> = []

    init(_ budget: WorkbookBudget) { self.budget = budget }

    func hides(_ style: String?) -> Bool { style.map(hidden.contains) ?? false }

    /// Returns `nil` if no style is named, so that the row's or the column's applies.
    func strikes(_ style: String?) -> Bool? { style.map(struck.contains) }

    var hasStruck: Bool { !struck.isEmpty }

    func start(_ name: String, _ attributes: XMLAttributes) throws {
        if name == "style" { current = attributes["name"] }
        guard let current else { return }
        switch name {
        case "style" where strikes(attributes["parent-style-name"]) == true: try add(current, to: &struck)
        case "table-properties" where attributes["display"] == "false": try add(current, to: &hidden)
        case "text-properties":
            guard let line = attributes["text-line-through-style"] ?? attributes["text-line-through-type"] else {
                break
            }
            if line == "none" { struck.remove(current) } else { try add(current, to: &struck) }
        default: break
        }
    }

    func end(_ name: String) {
        if name == "style" { current = nil }
    }

    private func add(_ style: String, to styles: inout Set<String>) throws {
        if styles.insert(style).inserted { try budget.keep(64 + style.utf8.count) }
    }
}
