import Numbering
import NumberingLists
import RegistryContract
import RegistryHTTP

/// The part of an import page in which the user reviews how a file's columns, status values and line types are read.
enum MappingDisplay {
    /// If more columns than this are not imported, they are folded away. A PBX's export can have a hundred.
    private static let shownIgnored = 6

    static func make(_ sketch: TableSketch, targets: [String], _ query: Model<API.ImportQuery>)
        -> Display
    {
        let fields = targets.map { ($0, label($0)) } + [(ColumnMapping.ignore, "Ignore this column")]
        // Each menu takes its pair. The others may be for values that only another file has.
        var form: [String: [String]] = ["column": query.columns, "status": query.statuses, "lineType": query.lineTypes]
            .mapValues(ImportSettings.items)
        let menus = sketch.columns.map { column -> (display: Display, isUsed: Bool) in
            let automatic = column.recognized.map { label($0) + (column.isGuess ? " (guessed)" : "") }
            var (display, isChosen) = menu(
                "column",
                column.name,
                automatic ?? (column.doubt == nil ? "Not imported" : "Choose what this is"),
                fields,
                &form
            )
            display["examples"] = column.examples.joined(separator: ", ")
            let hint: String? = column.doubt ?? column.suggestion.map { "This looks like: \(label($0))." }
            (display["doubt"], display["isUnknown"]) = (hint ?? "", column.doubt != nil)
            return (display, isChosen || automatic != nil || hint != nil)
        }
        let ignored = menus.filter { !$0.isUsed }
        let isFolded = ignored.count > shownIgnored && ignored.count < menus.count
        var groups: [Display] = []
        if let statuses = sketch.statuses { groups.append(statusGroup(statuses, &form)) }
        if let types = sketch.lineTypes { groups.append(lineTypeGroup(types, &form)) }
        return [
            "columns": menus.filter { $0.isUsed || !isFolded }.map(\.display), "isFolded": isFolded,
            "ignored": ignored.map(\.display), "ignoredCount": "\(ignored.count)", "groups": groups,
            "others": form.sorted { $0.key < $1.key }.flatMap { name, pairs in
                pairs.map { ["name": name, "value": $0] as Display }
            },
        ]
    }

    private static func statusGroup(_ statuses: [TableSketch.Value], _ form: inout [String: [String]]) -> Display {
        let words = ["available": "Skip these rows", "aging": "Disconnected"]
        let states = ColumnMapping.states.map {
            ($0 == "available" ? ColumnMapping.skip : $0, words[$0] ?? $0.capitalizedFirst)
        }
        let menus = statuses.map { status -> Display in
            menu(
                "status",
                status.value,
                status.recognized.map { words[$0] ?? $0.capitalizedFirst } ?? unknown,
                states,
                &form
            ).display
        }
        return ["id": "statuses", "title": "Status values", "menus": menus]
    }

    private static func lineTypeGroup(_ values: [TableSketch.Value], _ form: inout [String: [String]]) -> Display {
        let types = ColumnMapping.lineTypes.map { ($0, typeLabels[$0] ?? $0.capitalizedFirst) }
        let menus = values.map { type -> Display in
            let automatic = types.first { $0.0 == type.recognized }?.1
            return menu("lineType", type.value, automatic ?? unknown, types, &form).display
        }
        return ["id": "line-types", "title": "Line types", "menus": menus]
    }

    /// A menu whose values are pairs such as `usage=state`. The first option maps nothing.
    private static func menu(
        _ field: String,
        _ name: String,
        _ automatic: String,
        _ targets: [(name: String, label: String)],
        _ form: inout [String: [String]]
    ) -> (display: Display, isChosen: Bool) {
        // Browsers change line breaks in form values, and commas separate pairs. A mapping ignores both.
        let options = targets.map {
            (value: name.filter { !$0.isNewline && $0 != "," } + "=" + $0.name, text: $0.label)
        }
        let key = { (pair: String) in
            pair.split(separator: "=", omittingEmptySubsequences: false).map { String($0).listKey }
        }
        let chosen: String? = options.first { option in
            form[field, default: []].contains { key($0) == key(option.value) }
        }?.value
        form[field]?.removeAll { key($0) == chosen.map(key) }
        let choices = ([(value: "", text: automatic)] + options).map { option -> Display in
            ["value": option.value, "text": option.text, "isChosen": option.value == chosen]
        }
        let display: Display = [
            "input": field, "name": name.isEmpty ? "(empty)" : name, "choices": choices, "examples": "", "doubt": "",
            "isUnknown": automatic == unknown && chosen == nil,
        ]
        return (display, chosen != nil)
    }

    private static func label(_ target: String) -> String { labels[target] ?? FieldWords.label(target) }

    private static let unknown = "Not recognized"

    private static let labels = [
        "number": "Number or range", "from": "First number of a range", "to": "Last number of a range",
        "count": "Size of a range", "number_part": "Part of the number", "state": "Status",
        "disconnect_date": "Disconnect date",
        "ported": "Ported (yes or no)", "lnp_type": "LNP type", "download_reason": "NPAC download reason",
        "customer_name": "Customer's name", "customer_reference": "Customer's account number",
        "customer_email": "Customer's email",
    ]

    private static let typeLabels = [
        "voip": "VoIP", "tollfree": "Toll-free", "nongeographic": "Non-geographic", "none": "Leave blank",
    ]
}
