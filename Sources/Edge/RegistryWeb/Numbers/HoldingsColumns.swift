import Formats
import Hummingbird
import Numbering
import Registry

/// The columns of the list of numbers, each by the name of a built-in field or the key of a custom one.
struct HoldingsColumns: Sendable {
    private let request: PageRequest
    private let standard: [String]
    private let offered: [String]
    let shown: [String]

    /// The query parameter that chooses a column.
    static let parameter = "column"
    private static let cookie = "e164_columns"
    private static let customerName = "customer_name"

    init(_ request: PageRequest) {
        self.request = request
        let owner: [NumberField] =
            request.caller?.role.isForAllCarriers ?? false ? [.assignee] : [.customer, .reference]
        let more: [NumberField] = [
            .tags, .routingNumber, .lock, .locationZIP, .businessClass, .altSPID, .portedFrom, .notes, .version,
        ]
        standard = ([.state, .cnam, .location] + owner + [.type, .updatedAt]).map(\.name)
        offered = standard + more.map(\.name) + request.customFields.map(\.key)
        var chosen = request.query.all(Self.parameter)
        if chosen.isEmpty { chosen = request.cookies[Self.cookie]?.split(separator: "|").map(String.init) ?? standard }
        if let filtered = request.query["customField"] { chosen.append(CustomField.keyPrefix + filtered) }
        shown = offered.filter(chosen.contains)
    }

    /// The shown columns that the template has no cell of its own for.
    var additional: [String] { shown.filter { !standard.contains($0) } }

    /// The columns that a link to this view must add, because they come from the cookie.
    var remembered: [String] { request.query[Self.parameter] == nil && shown != standard ? shown : [] }

    /// The shown columns, followed by the IDs that an import needs in place of names, and the version with its time, which marks it as ours.
    var downloaded: [String] {
        let (customer, isForAll) = (NumberField.customer.name, request.caller?.role.isForAllCarriers ?? false)
        return [NumberField.number.name] + shown.map { $0 == customer ? Self.customerName : $0 }
            + shown.filter { $0 == customer } + (isForAll ? [NumberField.ocn.name] : [])
            + [NumberField.version.name, NumberField.updatedAt.name].filter { !shown.contains($0) }
    }

    /// Every field that an import can read back.
    var exported: [String] {
        let columns = ExportColumns(for: request.caller?.role, custom: request.customFields)
        return columns.fields.map(\.name) + columns.custom.map(\.key)
    }

    /// Makes the browser keep the columns that the user has just chosen.
    func remember(in response: inout Response) {
        guard request.query.flag("keep") else { return }
        request.set(
            &response,
            Self.cookie,
            ([NumberField.number.name] + shown).joined(separator: "|"),
            seconds: 365 * 86_400
        )
    }

    static func title(_ name: String) -> String { ["state": "Status", "type": "Type"][name] ?? FieldWords.label(name) }

    var flags: Display {
        Display(uniqueKeysWithValues: NumberField.allCases.map { ($0.name, shown.contains($0.name)) })
    }

    var choices: [Display] { offered.map { ["value": $0, "text": Self.title($0), "selected": shown.contains($0)] } }

    /// Returns a cell as the screen has it.
    func text(_ name: String, of entry: Versioned<NumberRecord>) -> String {
        if name == NumberField.routingNumber.name { return request.country.written(lrn: entry.record.routingNumber) }
        guard name == NumberField.customer.name, let id = entry.record.customer, let caller = request.caller else {
            return stored(name, of: entry)
        }
        return request.site.customers.known(id, caller: caller)?.name ?? stored(name, of: entry)
    }

    /// Returns a cell as a file has it.
    func stored(_ name: String, of entry: Versioned<NumberRecord>) -> String {
        if name == Self.customerName { return text(NumberField.customer.name, of: entry) }
        guard let field = NumberField(rawValue: name) else {
            return entry.record.cell(ofCustom: name, for: request.caller)
        }
        return request.site.numbers.cell(of: field, entry, for: request.caller, now: request.now)
    }
}
