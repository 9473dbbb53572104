/// Refuses an overlong list before anything looks for its columns or PINs, which takes far longer than counting.
enum ListLength {
    /// How many lines a title, or one quoted cell, can have.
    private static let spareLines: Int = 20
    /// A line with more digits than this is a list of its own, and not a row.
    private static let rowDigits: Int = 2_000

    /// Whether a text clearly has more than `limit` entries. It reads no further than it has to.
    static func exceeds(_ limit: Int, _ text: String) -> Bool {
        guard text.utf8.count > limit else { return false }
        var (entries, digits, quotedLines, isQuoted) = (-spareLines, 0, 0, false)
        var cellDigits = 0
        for byte in text.utf8 {
            if byte >= 0x30, byte <= 0x39 {
                // No number has more than 15 digits.
                (digits, cellDigits) = (digits + 1, cellDigits % 15 + 1)
                if digits == 1 || digits > rowDigits && cellDigits == 9 { entries += 1 }
                if entries > limit { return true }
            } else if byte == 0x2C || byte == 0x3B || byte == 0x09 {
                cellDigits = 0
            } else if byte == 0x22 {
                isQuoted.toggle()
            } else if byte == 0x0A || byte == 0x0D {
                quotedLines += 1
                if !isQuoted || quotedLines > spareLines { (digits, quotedLines, isQuoted) = (0, 0, false) }
            }
        }
        return false
    }
}
