import Numbering
import NumberingLists

/// A form that was submitted after its session ended, and that waits for its user to log in again.
struct KeptForm: Sendable {
    typealias Field = (name: String, value: String)

    /// The address of the page that had the form.
    let page: String
    let action: String
    let keptAt: Timestamp
    let fields: [Field]

    /// How many seconds a form is kept.
    static let lifetime = 3_600

    /// Passwords are entered again. A porting PIN is kept, because a port that lost its PIN would go ahead differently.
    private static let dropped: Set<String> = ["password", "present", "again", "clientSecret", FormToken.field]
    /// A byte that never occurs in UTF-8.
    private static let separator: UInt8 = 0xFF

    init(page: String, action: String, keptAt: Timestamp, _ form: FormValues) {
        self.page = page
        self.action = action
        self.keptAt = keptAt
        // The restored form must ask for a secret that was dropped, instead of going ahead without it.
        let marks = Self.dropped.filter(form.expectsSecret).map(FormValues.mark(ofSecret:))
        fields = form.pairs.filter { !Self.dropped.contains($0.name) }.map { field -> Field in
            (field.name, marks.contains(field.name) ? "1" : field.value)
        }
    }

    init?(bytes: [UInt8]) {
        let texts = bytes.split(separator: Self.separator, omittingEmptySubsequences: false)
            .map { String(decoding: $0, as: UTF8.self) }
        guard texts.count >= 3, !texts.count.isMultiple(of: 2), let time = Timestamp(texts[2]) else { return nil }
        (page, action, keptAt) = (texts[0], texts[1], time)
        fields = stride(from: 3, to: texts.count, by: 2).map { (texts[$0], texts[$0 + 1]) }
    }

    var bytes: [UInt8] {
        var bytes = Array(page.utf8)
        for text in [action, keptAt.description] + fields.flatMap({ [$0.name, $0.value] }) {
            bytes.append(Self.separator)
            bytes.append(contentsOf: text.utf8)
        }
        return bytes
    }

    /// The display of the page that stands in for a form that can't be filled in again, such as a later step of a task.
    var summary: Display {
        let internalNames: Set<String> = ["request", "version", "run", "confirm", "confirmTitle"]
        let entered = fields.filter { !$0.value.isEmpty && !internalNames.contains($0.name) && !$0.name.contains(".") }
        return [
            "question": "Continue where you left off?", "verb": "Submit form", "action": action, "back": "/",
            "text": "Your session ended before this form was submitted. Nothing has been changed yet.",
            "fields": fields.map { ["name": $0.name, "value": $0.value] as Display },
            "entries": entered.prefix(30).map { field -> Display in
                let value = field.value.count > 200 ? field.value.prefix(200) + "…" : field.value
                return [
                    "label": FieldWords.label(field.name),
                    "value": field.name == "pin" ? "(hidden)" : field.name == "csv" ? ListedPINs(value).masked : value,
                ]
            },
        ]
    }
}
