/// Several prefixes in one cell, with their last digits in brackets: `571(1-3,8)` is 5711, 5712, 5713 and 5718.
enum PrefixAlternatives {
    /// Returns at most 100 prefixes, or `nil` for any other cell. One value in brackets could be a footnote or a length.
    static func prefixes(in cell: String) -> [String]? {
        guard let last = cell.last, last == ")" || last == "]", cell.utf8.count <= 200 else { return nil }
        let sides = cell.dropLast().filter { $0 != " " }.split(separator: last == ")" ? "(" : "[")
        guard sides.count == 2, sides[0].allSatisfy(\.isNumber), !sides[1].allSatisfy(\.isNumber) else { return nil }
        let items = sides[1].split(omittingEmptySubsequences: false, whereSeparator: ",;".contains).map(endings)
        let all = items.flatMap { $0 }
        guard !items.contains([]), Set(all).count == all.count, all.count <= 100 else { return nil }
        return all.map { String(sides[0]) + $0 }
    }

    /// Expands `8`, `1-3` or `00-24`. The result is empty for anything else.
    private static func endings(_ item: Substring) -> [String] {
        let ends = item.split(omittingEmptySubsequences: false, whereSeparator: "-–".contains)
        let width = ends[0].count
        guard ends.count <= 2, width <= 2, ends.allSatisfy({ $0.count == width && $0.allSatisfy(\.isNumber) }),
            let first = Int(ends[0]), var last = Int(ends[ends.count - 1])
        else { return [] }
        // On a dial, 0 follows 9.
        if width == 1, first > 0, last == 0 { last = 10 }
        return stride(from: first, through: last, by: 1).map { String(String(100 + $0).suffix(width)) }
    }
}
