/// A step of a port that takes one click.
struct PortAction {
    enum Style: String {
        case main = "btn-accent"
        case plain = "btn-outline"
        case danger = "btn-outline-danger"
    }

    let label: String
    let path: String
    let style: Style
    /// What the confirmation says. Without a text, it appears only if something would be lost.
    var question: String = ""
    var fields: KeyValuePairs<String, String> = [:]

    var display: Display {
        [
            "label": label, "action": path, "style": style.rawValue, "question": question,
            "fields": fields.map { ["name": $0.key, "value": $0.value] as Display },
        ]
    }
}
