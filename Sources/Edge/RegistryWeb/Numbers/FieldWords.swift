import Numbering

/// Field labels and help text for forms and the glossary.
enum FieldWords {
    struct Entry: Sendable {
        let name: String
        let label: String
        let help: String
    }

    /// The entries from `Files/fields.txt`, in which each line has a name, a label and help text, separated by tabs.
    static let entries: [Entry] =
        WebFiles.fields.split(separator: "\n").compactMap { line in
            let parts = line.split(separator: "\t").map(String.init)
            return parts.count == 3 ? Entry(name: parts[0], label: parts[1], help: parts[2]) : nil
        } + PlainField.all.map { Entry(name: $0.name, label: $0.label, help: $0.help) }

    private static let byName = Dictionary(entries.map { ($0.name, $0) }) { first, _ in first }

    /// A field's label, or its name if it has no label.
    static func label(_ name: String) -> String {
        if let entry = byName[name] { return PageCountry.current.reworded(entry.label) }
        if let custom = CustomField.name(inKey: name) {
            return custom.split(separator: "_").map { $0 == "id" ? "ID" : String($0) }.joined(separator: " ")
                .capitalizedFirst
        }
        if name == "routingNumbers" { return label("routing") }
        if let edit = TagEdit(rawValue: name) { return edit == .add ? "Tags to add" : "Tags to remove" }
        if let setting = PolicySetting.all.first(where: { $0.name == name }) { return setting.label }
        // The rows of a carrier's contacts have fields such as `contactMail0`.
        if let row = name.wholeMatch(of: /contact(Name|Mail|Phone)(\d)/), let index = Int(row.2) {
            return "\(row.1 == "Mail" ? "Email" : row.1) of contact \(index + 1)"
        }
        let last = name.split(separator: ".").last.map(String.init) ?? name
        return byName[last]?.label
            ?? last.replacing(/([a-z])([A-Z][a-z])/) { "\($0.1) \($0.2.lowercased())" }.capitalizedFirst
    }

    static func help(_ name: String) -> String {
        let country = PageCountry.current
        let neutral = country.plan.has(.americanTerms) ? nil : neutralHelp[name]
        return country.reworded(neutral ?? byName[name]?.help ?? "")
    }

    /// The help that would be wrong in other countries even with other terms.
    private static let neutralHelp = [
        "location_zip": "The ZIP code where the number is used.",
        "ocn": "Four digits or uppercase letters that identify the carrier in this registry.",
        "routingNumber":
            "Identifies the network that receives calls. Leave it blank to use the block's or carrier's routing.",
        "routing": "One line for each area code that uses a different routing prefix, such as 44-7 7612.",
        "areaCode": "The country code and the first digits of a number, as in 44-20.",
    ]
}
