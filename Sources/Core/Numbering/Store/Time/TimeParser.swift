/// Parses the parts of an ISO 8601 date and time from left to right. After a failure, the parser's position is
/// unspecified.
struct TimeParser {
    private let bytes: [UInt8]
    private var index = 0

    /// Reads at most 40 bytes, which is more than any valid time needs.
    init(_ bytes: some Sequence<UInt8>) {
        self.bytes = Array(bytes.prefix(40))
    }

    var isAtEnd: Bool {
        index == bytes.count
    }

    /// Consumes `text` if it is next in the input, and returns whether the text was found.
    mutating func skip(_ text: StaticString) -> Bool {
        let expected = UnsafeBufferPointer(start: text.utf8Start, count: text.utf8CodeUnitCount)
        guard bytes[index...].starts(with: expected) else {
            return false
        }
        index += expected.count
        return true
    }

    /// Parses a date such as `2026-01-31`. Returns `nil` if the date does not exist or is before 1970.
    mutating func date() -> CivilDate? {
        guard let year = number(digits: 4), skip("-"), let month = number(digits: 2), skip("-"),
            let day = number(digits: 2)
        else {
            return nil
        }
        return CivilDate(year: year, month: month, day: day)
    }

    /// Parses a time of day such as `12:00`, `12:00:00` or `12:00:00.123`, and returns it in milliseconds.
    mutating func time(needsSeconds: Bool) -> Int? {
        guard let hour = number(digits: 2), hour < 24, skip(":"), let minute = number(digits: 2), minute < 60 else {
            return nil
        }
        let minutes = (hour * 60 + minute) * 60_000
        guard skip(":") else {
            return needsSeconds ? nil : minutes
        }
        guard let second = number(digits: 2), second < 60, let milliseconds = fraction() else {
            return nil
        }
        return minutes + second * 1000 + milliseconds
    }

    /// Parses a UTC offset (`Z`, `UTC`, `+05:30`, `-0500`, `-05`) and returns it in milliseconds.
    ///
    /// A space is accepted in place of the plus sign, because URL decoding turns a plus sign into a space.
    mutating func offset() -> Int? {
        let hasBlank = skip(" ")
        if skip("Z") || skip("UTC") || skip("GMT") {
            return 0
        }
        let isBehind = skip("-")
        guard isBehind || skip("+") || hasBlank, let hours = number(digits: 2), hours < 24 else {
            return nil
        }
        var minutes = 0
        if !isAtEnd {
            _ = skip(":")
            guard let number = number(digits: 2), number < 60 else {
                return nil
            }
            minutes = number
        }
        return (hours * 60 + minutes) * (isBehind ? -60_000 : 60_000)
    }

    // MARK: - Digits

    private mutating func digit() -> Int? {
        guard index < bytes.count, FieldText.isDigit(bytes[index]) else {
            return nil
        }
        index += 1
        return Int(bytes[index - 1] - 0x30)
    }

    private mutating func number(digits: Int) -> Int? {
        var value = 0
        for _ in 0..<digits {
            guard let digit = digit() else {
                return nil
            }
            value = value * 10 + digit
        }
        return value
    }

    /// Parses a fraction such as `.1234` into milliseconds. Returns 0 if there is no fraction, and `nil` if the
    /// fraction does not have 1 to 9 digits.
    private mutating func fraction() -> Int? {
        guard skip(".") else {
            return 0
        }
        var milliseconds = 0
        var count = 0
        while let digit = digit() {
            count += 1
            if count <= 3 {
                milliseconds = milliseconds * 10 + digit
            }
        }
        guard (1...9).contains(count) else {
            return nil
        }
        for _ in count..<max(count, 3) {
            milliseconds *= 10
        }
        return milliseconds
    }
}
