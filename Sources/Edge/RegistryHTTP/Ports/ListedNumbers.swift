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

    /// Returns the PINs by number, given by entry.
    package func pins(_ entries: [(text: String, pin: PINText)], _ configuration: APIConfiguration) throws(Problem)
        -> [TelephoneNumber: PINText]
    {
        let listed = Set(numbers)
        var pins: [TelephoneNumber: PINText] = [:]
        for (text, pin) in entries where !invalidTexts.contains(text) {
            let number = try configuration.number(text)
            guard listed.contains(number) else { throw .field("numbers", "must include \(number), which has a PIN") }
            guard pins.updateValue(pin, forKey: number) ?? pin == pin else {
                throw .field("numbers", "must not have two different PINs for \(number)")
            }
        }
        return pins
    }
}
