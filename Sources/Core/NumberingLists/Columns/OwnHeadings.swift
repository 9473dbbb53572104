import Formats
import Numbering

/// Recognizes the headings that this program writes in exports and other downloads.
enum OwnHeadings {
    private static let names: Set<String> = Set(
        NumberField.allCases.map { $0.name.lowercased() } + CustomerColumns.Column.allCases.map(\.rawValue)
            + [DisconnectDateColumn.target, "reason", "ported"]
    )

    static func has(_ heading: String) -> Bool { names.contains(heading) || heading.hasPrefix(CustomField.keyPrefix) }

    /// Whether a table has only such headings, or those that mark one of our downloads.
    static func isExport(_ header: CSVHeader, _ mapping: ColumnMapping) -> Bool {
        let marks = [
            ["number", "ocn", "updated_at", "version"], ["number", "losing_ocn", "gaining_ocn"],
            ["number", "obstacles", "isdisconnected"], ["number", "port_lock", "porting_to"],
            ["number", "ocn", "isreassigned"],
        ]
        return marks.contains { $0.allSatisfy(header.columns.contains) }
            || !header.isCapitalized && header.columns.allSatisfy { has($0) || mapping.customFields.named($0) != nil }
    }
}
