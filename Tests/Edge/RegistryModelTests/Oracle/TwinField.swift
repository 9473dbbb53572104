import Numbering

/// A custom field that is always set together with a built-in field of the same class, and so must share its fate.
struct TwinField {
    static let all = [
        TwinField(.public, .type, survivesPort: true), TwinField(.shared, .bsp),
        TwinField(.personal, .location, survivesPort: true),
        TwinField(.audited, .notes), TwinField(.private, .reference),
    ]

    private let privacy: FieldPrivacy
    private let twin: NumberField
    private let survivesPort: Bool

    private init(_ privacy: FieldPrivacy, _ twin: NumberField, survivesPort: Bool = false) {
        (self.privacy, self.twin, self.survivesPort) = (privacy, twin, survivesPort)
    }

    private var name: String { "twin_" + twin.name }

    var definition: Fields { ["name": name, "privacy": privacy.rawValue, "survivesPort": survivesPort] }

    static func adding(to fields: Fields) -> Fields { all.reduce(into: fields) { $0[$1.name] = fields[$1.twin.name] } }

    /// Returns the fields that differ from their twins.
    static func strays(in record: NumberRecord) -> [String] {
        // An erasure keeps the line type, but no custom value.
        all.filter {
            record.custom($0.name)?.text != record.text(of: $0.twin)
                && ($0.twin != .type || !record.custom.isEmpty && record.location != nil)
        }.map(\.name)
    }
}
