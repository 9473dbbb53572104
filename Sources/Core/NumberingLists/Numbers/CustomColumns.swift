import Formats
import Numbering

/// The columns of a list that hold custom fields.
package struct CustomColumns: Hashable, Sendable {
    private var fields: [Int: CustomField] = [:]

    init(_ places: inout ColumnPlaces, _ mapping: ColumnMapping) throws(FieldError) {
        let defined = mapping.customFields.active
        let isExport = !defined.isEmpty && OwnHeadings.isExport(places.header, mapping)
        for field in defined {
            let names: Set = [field.name.listKey, field.key.listKey]
            let others = places.find(names).filter { place in
                // A billing file's `Category` must not be published because a public field happens to have that name.
                let isMeant =
                    ![.public, .shared].contains(field.handling.privacy) || isExport
                    || places.name(place) == field.key
                // A merger can bring `costcenter` to a carrier that has `cost_center`.
                return !places.isMapped(place) && (!isMeant || defined.named(places.name(place)) ?? field != field)
            }
            if let place = try places.take(names, except: others) { fields[place] = field }
        }
    }

    /// Whether a field would take a column or a request's member from a built-in field.
    package static func isReserved(_ field: CustomField) -> Bool {
        // These columns are read as the private reference, and must stay private.
        let spare = field.handling.privacy == .private ? InventoryList.referenceNames[1] : []
        let others =
            TagEdit.allCases.map(\.rawValue.listKey) + NumberColumns.targets.filter { $0 != CountryColumns.target } + [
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
        for (place, field) in fields {
            let text = try places.text(of: .reference, place, record)
            texts[field.key] = field.kind == .number ? Self.withDecimalPoint(text) : text
        }
        return texts
    }

    /// Rewrites `12,5` and `1.200,50`. It leaves `1,200` to be rejected, because that comma may group thousands.
    private static func withDecimalPoint(_ text: String) -> String {
        let sides = text.split(separator: ",", omittingEmptySubsequences: false)
        guard sides.count == 2, !sides[1].isEmpty, sides[1].allSatisfy(\.isNumber) else { return text }
        let groups = sides[0].split { $0 == "." || $0.isWhitespace }
        guard let whole = Int(groups.joined()), groups.dropFirst().allSatisfy({ $0.count == 3 }),
            sides[1].count != 3 || !(1...999).contains(whole.magnitude)
        else { return text }
        return groups.joined() + "." + sides[1]
    }
}
