import Formats
import Numbering

/// The columns of a list that hold custom fields.
package struct CustomColumns: Hashable, Sendable {
    private var fields: [Int: CustomField] = [:]

    init(_ places: inout ColumnPlaces, _ mapping: ColumnMapping) throws(FieldError) {
        for field in mapping.customFields.active {
            if let place = try places.take([field.name.listKey, field.key.listKey]) { fields[place] = field }
        }
        // The command line sends these headings, and a value that it has sent must not be dropped.
        if let heading = places.unknown.first(where: { CustomField.name(inKey: $0) != nil }),
            !mapping.customFields.isEmpty
        {
            throw FieldError(unknownField: heading)
        }
    }

    /// Whether a field with this name would take a column or a request's member from a built-in field.
    package static func isReserved(_ name: String) -> Bool {
        let others =
            TagEdit.allCases.map(\.rawValue.listKey) + NumberColumns.targets + [
                "custom", "port", "latitude", "longitude", "locationunresolved", "reason", ColumnMapping.ignore,
            ]
        return InventoryList.columnNames.subtracting(InventoryList.referenceNames[1]).union(NumberList.columnNames)
            .union(others).contains(name.listKey)
    }

    var targets: [Int: String] { fields.mapValues(\.key) }

    /// Returns a row's cells by the keys of their fields.
    func texts(in record: CSVRecord, _ places: ColumnPlaces) throws(FieldError) -> [String: String] {
        var texts: [String: String] = [:]
        // Spreadsheets damage these cells in the same ways as references.
        for (place, field) in fields { texts[field.key] = try places.text(of: .reference, place, record) }
        return texts
    }
}
