/// A built-in field that the registry stores and shows, and on which no rule depends. Its validation, privacy class,
/// JSON, column and form field all come from its row in `all`.
package final class PlainField: Hashable, Sendable {
    // swift-format-ignore
    package static let all: [PlainField] = [
        PlainField(
            .type, .type, .choice(LineType.allCases.map(\.rawValue)), FieldHandling(.public, survivesPort: true),
            group: .line, label: "Line type", headings: ["linetype"],
            help: "Mobile, landline, VoIP, toll-free or non-geographic.",
            get: { $0.type?.rawValue }, set: { $0.type = $1.flatMap(LineType.init) }
        ),
        PlainField(
            .otc, .otc, .digits(count: 6), FieldHandling(.shared),
            group: .billing, label: "OTC", isAmerican: true,
            help: "Operating Telephone Company number: six digits, for billing.",
            get: { $0.otc }, set: { $0.otc = $1 }
        ),
        PlainField(
            .rao, .rao, .code(count: 3), FieldHandling(.shared),
            group: .billing, label: "RAO", isAmerican: true,
            help: "Revenue Accounting Office: three digits or uppercase letters, for billing.",
            get: { $0.rao }, set: { $0.rao = $1 }
        ),
        PlainField(
            .bsp, .bsp, .text(limit: 40), FieldHandling(.shared),
            group: .billing, label: "BSP", isAmerican: true,
            help: "Billing Service Provider: an OCN, or a name of at most 40 characters.",
            get: { $0.bsp }, set: { $0.bsp = $1 }
        ),
        PlainField(
            .collect, .collect, .choice(CollectCalls.allCases.map(\.rawValue)), FieldHandling(.shared, survivesPort: true, describesOwner: true),
            group: .billing, label: "Collect calls", isAmerican: true,
            help: "Whether the line accepts collect calls.",
            get: { $0.collect?.rawValue }, set: { $0.collect = $1.flatMap(CollectCalls.init) }
        ),
        PlainField(
            .serviceIndicator, .serviceIndicator, .choice(ServiceIndicator.allCases.map(\.rawValue)), FieldHandling(.shared, survivesPort: true),
            group: .line, label: "Service indicator", isAmerican: true,
            help: "The ANI II digits that identify the type of line, such as 00 for an ordinary line or 61 for a cellular line.",
            get: { $0.serviceIndicator?.rawValue }, set: { $0.serviceIndicator = $1.flatMap(ServiceIndicator.init) }
        ),
        PlainField(
            .reference, .reference, .text(limit: 64), FieldHandling(.private),
            group: .notes, label: "Reference", headings: ["ownreference", "billingid"],
            help: "Your own ID for the number, such as a billing ID, up to 64 characters. Only your company can see it. It is removed when the number leaves your company.",
            get: { $0.reference }, set: { $0.reference = $1 }
        ),
        PlainField(
            .notes, .notes, .lines(limit: 1000), FieldHandling(.audited),
            group: .notes, label: "Notes",
            help: "Your notes, up to 1,000 characters. Only your company and the registry can see them.",
            get: { $0.notes }, set: { $0.notes = $1 }
        ),
    ]

    /// The part of a number's page that shows a field.
    package enum Group: Sendable {
        case line, notes, billing
    }

    package let field: NumberField
    package let name: String
    let property: NumberProperty
    package let type: FieldType
    package let handling: FieldHandling
    package let group: Group
    package let label: String
    /// Other names that the field's column has in files, as list keys.
    package let headings: Set<String>
    /// Whether only North American carriers have a use for it.
    package let isAmerican: Bool
    package let help: String
    package let get: @Sendable (NumberRecord) -> String?
    let set: @Sendable (inout NumberRecord, String?) -> Void

    private init(
        _ field: NumberField,
        _ property: NumberProperty,
        _ type: FieldType,
        _ handling: FieldHandling,
        group: Group,
        label: String,
        headings: Set<String> = [],
        isAmerican: Bool = false,
        help: String,
        get: @escaping @Sendable (NumberRecord) -> String?,
        set: @escaping @Sendable (inout NumberRecord, String?) -> Void
    ) {
        (self.field, name, self.property, self.type, self.handling) = (field, field.name, property, type, handling)
        (self.group, self.label, self.headings, self.isAmerican, self.help) = (group, label, headings, isAmerican, help)
        (self.get, self.set) = (get, set)
    }

    package static func fields(in group: Group) -> [NumberField] { all.filter { $0.group == group }.map(\.field) }

    /// Returns the row of a field that has no code of its own.
    static func of(_ field: NumberField) -> PlainField {
        guard let row = field.plain else { preconditionFailure("\(field) needs a row or a case of its own") }
        return row
    }

    static func of(property: NumberProperty) -> PlainField {
        guard let row = byProperty[position(of: property)] else {
            preconditionFailure("\(property) needs a row or a case of its own")
        }
        return row
    }

    // Every change looks up many rows, and comparing or hashing these cases would go through their names.
    fileprivate static let byField = NumberField.allCases.map { field in all.first { $0.field == field } }
    private static let byProperty = NumberProperty.allCases.map { property in all.first { $0.property == property } }

    static func position(of value: some CaseIterable) -> Int { Int(unsafeBitCast(value, to: UInt8.self)) }

    package static func == (one: PlainField, other: PlainField) -> Bool { one === other }
    package func hash(into hasher: inout Hasher) { hasher.combine(name) }
}

extension NumberField {
    package var plain: PlainField? { PlainField.byField[PlainField.position(of: self)] }
}
