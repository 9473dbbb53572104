import Formats
import Numbering
import NumberingLists
import RegistryContract

/// Reads the numbers in requests.
extension APIConfiguration {
    package func number(_ text: String) throws(Problem) -> TelephoneNumber {
        if let number = NumberReader.canonical(text) { return number }
        do throws(PhoneNumberError) { return try reader.number(text) } catch { throw Problem(error, in: text) }
    }

    package func number(toLookUp text: String) throws(Problem) -> TelephoneNumber {
        if let number = NumberReader.canonical(text) { return number }
        do throws(PhoneNumberError) { return try reader.number(toLookUp: text) } catch {
            throw Problem(error, in: text)
        }
    }

    package func lrn(_ text: String?) throws(Problem) -> TelephoneNumber? {
        guard let text, !text.isEmpty else { return nil }
        do throws(FieldError) { return try TelephoneNumber(routing: text, in: reader.plan(of: text)) } catch {
            throw Problem(error)
        }
    }

    /// Returns the first of a number's notations that is read back as that number, or else its plain form.
    package func written(_ number: TelephoneNumber, as notations: (TelephoneNumber) -> String...) -> String {
        let reader = reader
        for notation in notations {
            let text = notation(number)
            if (try? reader.number(text)) == number { return text }
        }
        return number.description
    }

    /// Replaces each range in a request's `numbers` with its numbers. `limit` applies to the expanded list.
    package func expanded(_ texts: [String], limit: Int) throws(Problem) -> [String] {
        do throws(NumberTexts.Problem) {
            return try NumberTexts.expand(texts, limit: limit)
        } catch {
            if case .invalid(let error, _) = error { throw .field("numbers", error.rule, value: error.value) }
            throw .field("numbers", "can have at most \(limit) numbers, including those in ranges")
        }
    }

    /// Parses a list of numbers and ranges. One invalid number fails the whole list.
    package func numbers(_ texts: [String]?, limit: Int) throws(Problem) -> [TelephoneNumber]? {
        guard let texts else { return nil }
        return try expanded(texts, limit: limit).map { (text) throws(Problem) in try number(text) }
    }
}

extension Problem {
    init(_ error: PhoneNumberError, in text: String) {
        let value = FieldError(field: "number", value: text, rule: "").value
        self.init(
            .number,
            Self.explanation(of: text, error),
            [.init("field", "number"), .init("value", .string(value))]
        )
    }

    /// Names the cause if a text that is not a valid number is a range or a short code.
    private static func explanation(of text: String, _ error: PhoneNumberError) -> String {
        do throws(NumberRange.Problem) {
            if try NumberRange(text) != nil { return "This is a range, but a single number is needed here." }
            if let dash = text.lastIndex(of: "-"),
                try NumberRange(text[..<dash] + " to " + text[dash...].dropFirst()) != nil
            {
                return "\(error) If this is a range, write “to” between its ends."
            }
        } catch {
            if error == .backward { return "This looks like a range, but it ends before it starts." }
        }
        guard let written = try? NumberText(text), !written.hasCountryCode, [3, 5, 6].contains(written.digits.count)
        else { return "\(error)" }
        return "\(error) Short codes, such as 911 or 72345, are not telephone numbers and are not in the registry."
    }
}
