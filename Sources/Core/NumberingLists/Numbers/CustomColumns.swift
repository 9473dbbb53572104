import Formats
import Numbering

/// The columns of a list that hold custom fields.
package struct CustomColumns: Hashable, Sendable {
    private var fields: [Int: CustomField] = [:]

    init(_ places: inout ColumnPlaces, _ mapping: ColumnMapping) throws(FieldError) {
        let defined = mapping.customFields.active
        for field in defined {
            let names: Set = [field.name.listKey, field.key.listKey]
            // A merger can bring `costcenter` to a carrier that has `cost_center`.
            let others = places.find(names).filter {
                !places.isMapped($0) && defined.named(places.name($0)) ?? field != field
            }
            if let place = try places.take(names, except: others) { fields[place] = field }
        }
    }

    /// Whether a field would take a column or a request's member from a built-in field.
    package static func isReserved(_ field: CustomField) -> Bool {
        // These columns are read as the private reference, and must stay private.
        let spare = field.handling.privacy == .private ? InventoryList.referenceNames[1] : []
        let others =
            TagEdit.allCases.map(\.rawValue.listKey) + NumberColumns.targets + [
                "custom", "port", "latitude", "longitude", "locationunresolved", "customername", "reason",
                ColumnMapping.ignore,
            ]
        return InventoryList.columnNames.subtracting(spare).union(NumberList.columnNames)
            .union(others).contains(field.name.listKey)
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
