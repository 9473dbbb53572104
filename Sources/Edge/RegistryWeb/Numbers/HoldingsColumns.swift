import Numbering

/// The columns of the number list. The address names them in `column` parameters, so a link keeps the choice.
struct HoldingsColumns {
    /// The columns that the user can choose from, in the order of the table. The number is always shown.
    private let offered: [NumberField]
    let shown: [NumberField]

    static let parameter = "column"

    /// The columns that are hidden at first. Their cells are plain text and follow all others.
    static let additional: [NumberField] = [
        .tags, .routingNumber, .lock, .locationZIP, .businessClass, .altSPID, .portedFrom, .notes, .version,
    ]

    init(_ request: PageRequest) {
        let owner: [NumberField] =
            request.caller?.role.isForAllCarriers ?? false ? [.assignee] : [.customer, .reference]
        let standard: [NumberField] = [.state, .cnam, .location] + owner + [.type, .updatedAt]
        let chosen = request.query.all(Self.parameter)
        offered = standard + Self.additional
        shown = chosen.isEmpty ? standard : offered.filter { chosen.contains($0.name) }
    }

    static func title(_ field: NumberField) -> String {
        switch field {
        case .state: "Status"
        case .assignee: "Carrier"
        case .type: "Type"
        case .updatedAt: "Updated"
        default: FieldWords.label(field.name)
        }
    }

    /// For each column's name, whether the table has the column.
    var flags: Model {
        var flags: Model = [:]
        for field in offered { flags[field.name] = shown.contains(field) }
        return flags
    }

    var choices: [Model] {
        offered.map { ["value": $0.name, "text": Self.title($0), "selected": shown.contains($0)] }
    }
}
