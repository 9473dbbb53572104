/// A change to some of a number's tags. The raw value is its name in a request, next to the names of the fields.
///
/// The command applies the change to the current record, so concurrent changes to different tags all take effect.
package enum TagEdit: String, CaseIterable, Sendable {
    case add = "addTags"
    case remove = "removeTags"

    /// Whether a text is one valid tag.
    package static func isTag(_ text: some StringProtocol) -> Bool {
        (1...40).contains(text.utf8.count)
            && text.utf8.allSatisfy {
                FieldText.isDigit($0) || FieldText.isCapital($0) || FieldText.isSmall($0) || "._:-".utf8.contains($0)
            }
    }
}

extension NumberRecord {
    static let maximumTags = 20

    /// The refusal for a record that added tags have taken over the limit.
    var refusalOfTags: Refusal? {
        guard tags.count > Self.maximumTags else { return nil }
        let rule = "would give the number more than \(Self.maximumTags) tags. Remove a tag first"
        return .invalid(TagEdit.add.rawValue, "", rule)
    }
}
