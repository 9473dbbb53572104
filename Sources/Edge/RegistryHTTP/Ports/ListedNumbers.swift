import Numbering

/// The numbers of a list in which an invalid entry is reported, but doesn't fail the request.
package struct ListedNumbers: Sendable {
    package private(set) var numbers: [TelephoneNumber] = []
    /// The invalid entries, shortened for display.
    package private(set) var unread: [(text: String, problem: Problem)] = []
    package private(set) var invalidTexts: Set<String> = []

    /// Throws if no entry is valid.
    package init(_ texts: [String], _ configuration: APIConfiguration) throws(Problem) {
        for text in texts {
            do throws(Problem) {
                numbers.append(try configuration.number(text))
            } catch {
                unread.append((FieldError(field: "", value: text, rule: "").value, error))
                invalidTexts.insert(text)
            }
        }
        if numbers.isEmpty, let first = unread.first { throw first.problem }
    }

    /// Returns values by number that were given by entry. `kind` names them in the plural, such as `PINs`.
    package func values<Value: Equatable>(
        _ kind: String,
        _ entries: [(String, Value)],
        _ configuration: APIConfiguration
    ) throws(Problem)
        -> [TelephoneNumber: Value]
    {
        let listed = Set(numbers)
        var values: [TelephoneNumber: Value] = [:]
        for (text, value) in entries where !invalidTexts.contains(text) {
            let number = try configuration.number(text)
            guard listed.contains(number) else {
                throw .field("numbers", "must include \(number), which is among the \(kind)")
            }
            guard values.updateValue(value, forKey: number) ?? value == value else {
                throw .field("numbers", "must not have two different \(kind) for \(number)")
            }
        }
        return values
    }
}
