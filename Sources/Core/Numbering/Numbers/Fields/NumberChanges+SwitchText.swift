extension NumberChanges {
    /// Returns an error if the changes give a number a URI or a caller name that a switch could misread.
    ///
    /// This is separate from parsing, because earlier releases stored such values. Their bulk orders must stay
    /// readable, and a client or a file that repeats a value of `record` must still be able to change other fields.
    package func problemForSwitches(replacing record: NumberRecord?) -> FieldError? {
        for edit in edits {
            switch edit.value {
            case .cnam(let name?) where name != record?.cnam:
                if let rule = CallerNameText.problemForSwitches(in: name) {
                    return FieldError(field: edit.field.name, value: name, rule: rule)
                }
            case .reachability(let entries):
                let stored = record?.reachability.map { ReachabilityParser.encoded($0.uri) } ?? []
                for entry in entries where !stored.contains(entry.uri) {
                    if let rule = entry.problem {
                        return FieldError(field: edit.field.name, value: entry.uri, rule: rule)
                    }
                }
            default: break
            }
        }
        return nil
    }

    func refusalForSwitches(replacing record: NumberRecord?) -> Refusal? {
        problemForSwitches(replacing: record).map { .field($0) }
    }
}

extension ReachabilityEntry {
    /// The requirement that the URI fails, or `nil` if it is valid and fits into an ENUM answer.
    fileprivate var problem: String? {
        let longest = ReachabilityParser.longestURI
        guard !isSIP || SwitchURI.escaped(uri).count <= longest else {
            return "must have at most \(longest) characters when its special characters are percent-encoded"
        }
        return URIGrammar.problem(in: uri)
    }
}
