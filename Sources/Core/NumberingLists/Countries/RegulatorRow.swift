import Formats
import Numbering

/// Reads one row of a regulator's list of blocks exactly as its layout describes it, or refuses it.
struct RegulatorRow {
    let record: CSVRecord
    let layout: BlockListLayout
    let places: ColumnPlaces
    let columns: [String?: Int]
    let plan: NumberingPlan
    let otherPlans: [NumberingPlan]
    /// Whether the list writes the country code without a plus sign.
    let hasBareCode: Bool

    /// The digits with which the row's first number starts.
    var start: String { (layout.prefix + [heading]).map(cell).joined().filter { $0.isNumber || $0 == "+" } }

    /// The column that gets the blame for a row's numbers.
    private var heading: String { layout.range ?? layout.first ?? layout.prefix[0] }

    /// Returns `nil` if the row has nothing to import.
    func block() throws(FieldError) -> ListedBlock? {
        let status = try layout.shape.status(columns[layout.shape.status], record, places) ?? .held
        guard status != .skip, let numbers = try numbers() else { return nil }
        guard let prefix = BlockPrefix(from: numbers.lowerBound, through: numbers.upperBound) else {
            // Numbers outside all blocks are free too.
            if status == .free { return nil }
            throw noRange
        }
        var block = ListedBlock(prefix)
        block.availability = status == .closed ? .closed : status == .withheld ? .withheld : .open
        // A reserved block can name a carrier that does not hold it.
        guard status == .held || status == .closed else { return block }
        block.holderName = places.text(columns[layout.holder], record)
        guard block.holderName != "" else { throw problem(layout.holder, "must name the block's holder") }
        block.holderID = cell(layout.holderID).listKey.isEmpty ? nil : cell(layout.holderID)
        guard !SpreadsheetDigits.isScientific(cell(layout.holderID)) else {
            throw problem(layout.holderID, "was rounded by a spreadsheet; use the original file")
        }
        return block
    }

    private func cell(_ heading: String?) -> String { places.word(columns[heading], record) }

    private func problem(_ heading: String?, _ rule: String) -> FieldError {
        places.problem(columns[heading] ?? 0, record, rule)
    }

    private var noRange: FieldError {
        problem(heading, "does not make a range of up to \(BlockPrefix.maximumSize) numbers of one length")
    }

    // MARK: - Numbers

    /// Returns `nil` for short numbers, which have no form in E.164.
    private func numbers() throws(FieldError) -> ClosedRange<TelephoneNumber>? {
        let (territory, added) = try (territoryPlan(), addedDigits())
        var start = ""
        for heading in layout.prefix { start += try digits(heading) }
        start = national(start)
        guard layout.prefix.isEmpty == start.isEmpty else { throw noRange }
        var ends = try ends {
            start.isEmpty && Self.number(added + national($0), territory).flatMap(territory.kind) != nil
        }
        if start.isEmpty { ends = ends.map(national) }
        if !start.isEmpty || layout.padding == .right {
            let known = added + (start.isEmpty ? ends[0] : start)
            let length = if let stated = try statedLength() { stated } else { try length(known, ends, territory) }
            ends = try padded(ends, to: length - added.count - start.count)
        }
        ends = ends.map { added + start + $0 }
        guard let first = Self.number(ends[0], territory), var last = Self.number(ends[1], territory) else {
            throw noRange
        }
        if layout.size != nil {
            guard let end = first.advanced(by: try size() - 1) else { throw noRange }
            guard layout.range == nil || end == last else { throw problem(layout.size, "must match the row's range") }
            last = end
        }
        guard first <= last, first.digitCount == last.digitCount, first.callingCode == last.callingCode else {
            throw noRange
        }
        guard ends[0].count <= 6, territory.kind(of: first) == nil else { return first...last }
        guard first == last || ends[0].count < 6 || territory.lengths(like: first).isEmpty else {
            throw problem(heading, "has too few digits; if the list has prefixes, add pad: right to the plan's layout")
        }
        return nil
    }

    private func national(_ digits: String) -> String {
        plan.national(hasBareCode && digits.hasPrefix("\(plan.code)") ? "+" + digits : digits)
    }

    private func digits(_ heading: String?, isWhole: (String) -> Bool = { _ in false }) throws(FieldError) -> String {
        let cell = try layout.shape.digitCell(columns[heading], record, places)
        guard let digits = layout.shape.digits(in: cell, isWhole: isWhole) else {
            throw problem(heading, type(of: layout.shape).digitsRule)
        }
        return digits
    }

    /// Returns the digits of the first and the last number, which are empty if the layout has only a prefix.
    private func ends(isWhole: (String) -> Bool) throws(FieldError) -> [String] {
        guard layout.range != nil else {
            let ends = try [
                digits(layout.first, isWhole: isWhole), digits(layout.last ?? layout.first, isWhole: isWhole),
            ]
            guard layout.first == nil || !ends.contains("") else { throw noRange }
            return ends
        }
        let text = try layout.shape.digitCell(columns[layout.range], record, places).lowercased()
        let single = layout.shape.digits(in: text, isWhole: isWhole)
        let isNumber = single.map(isWhole) ?? false
        for mark in layout.through.flatMap({ text.ranges(of: $0.lowercased()) }) {
            let ends = [text[..<mark.lowerBound], text[mark.upperBound...]].compactMap {
                layout.shape.digits(in: String($0), isWhole: isWhole)
            }
            if ends.count == 2, !ends.contains(""), ends[0].count == ends[1].count || layout.padding == .left {
                guard !isNumber || layout.padding == .right else {
                    throw problem(layout.range, "could be one number or a range")
                }
                return ends
            }
        }
        guard let single, !single.isEmpty, isNumber || !layout.through.contains(where: { text.contains($0) }) else {
            throw problem(
                layout.range,
                "must be one number, or two of equal length around one of: " + layout.through.joined(separator: " ")
            )
        }
        return [single, single]
    }

    private func padded(_ ends: [String], to length: Int) throws(FieldError) -> [String] {
        guard ends.allSatisfy({ $0.count <= length }) else { throw noRange }
        let filler = { (digit: Character, end: String) in String(repeating: digit, count: length - end.count) }
        if layout.padding == .right || ends == ["", ""] {
            return [ends[0] + filler("0", ends[0]), ends[1] + filler("9", ends[1])]
        }
        // Zeros alone are the same whichever side they are on.
        let isFirstExact = ends[0].count == length || ends[0].allSatisfy { $0 == "0" }
        guard
            layout.padding == .left
                || isFirstExact && (ends[1].count == length || layout.first != nil && layout.last == nil)
        else {
            throw problem(
                isFirstExact ? layout.last ?? heading : heading,
                "must have \(length) digits; if the list drops leading zeros, add pad: left to the plan's layout"
            )
        }
        return ends.map { filler("0", $0) + $0 }
    }

    /// Reads a count, such as `10000`, `10.000` or `10 000`.
    private func size() throws(FieldError) -> Int {
        let text = cell(layout.size)
        let groups = text.dropLast(text.hasSuffix(".0") ? 2 : 0).split(omittingEmptySubsequences: false) {
            " .,'".contains($0)
        }
        guard groups.dropFirst().allSatisfy({ $0.count == 3 }), let size = Int(groups.joined()), size > 0 else {
            throw problem(layout.size, "must be the count of numbers")
        }
        return size
    }

    private func addedDigits() throws(FieldError) -> String {
        guard layout.kind != nil else { return "" }
        guard let digits = layout.added[cell(layout.kind).listKey] else {
            throw problem(layout.kind, "must be one of the kinds under add in the plan of \(plan.country)")
        }
        return digits
    }

    /// Reads the digits as a national number, unless they are more likely a number with its country code.
    private static func number(_ digits: String, _ plan: NumberingPlan) -> TelephoneNumber? {
        let national = TelephoneNumber(digits: "\(plan.code)" + digits)
        guard let whole = TelephoneNumber(digits: digits), whole.callingCode == plan.code else { return national }
        return plan.likelihood(of: whole) > plan.likelihood(of: national) ? whole : national
    }

    private func territoryPlan() throws(FieldError) -> NumberingPlan {
        guard layout.territory != nil else { return plan }
        guard let code = layout.codes[places.text(columns[layout.territory], record).listKey] else {
            throw problem(layout.territory, "must be one of the territories in the plan of \(plan.country)")
        }
        guard let found = code == plan.code ? plan : otherPlans.first(where: { $0.code == code }) else {
            throw problem(
                layout.territory,
                "is under +\(code), which has no numbering plan; add that country first"
            )
        }
        return found
    }

    /// Returns the count of digits after the country code for a row that doesn't state it.
    private func length(_ start: String, _ ends: [String], _ plan: NumberingPlan) throws(FieldError) -> Int {
        let isWrittenOut = layout.padding == nil && ends[0].count == ends[1].count && ends[1].contains { $0 != "0" }
        // The digits after an area code can decide which of the plan's ranges applies.
        let lengths = plan.lengths(startingWith: isWrittenOut ? start + ends[0] : start)
        guard !lengths.isEmpty else { throw problem(heading, "is in no range of the plan") }
        var allowed: String { lengths.map(String.init).joined(separator: ", ") }
        if isWrittenOut {
            let length = start.count + ends[0].count
            guard lengths.contains(length) else {
                throw problem(
                    heading,
                    "makes numbers of \(length) digits, but the plan allows \(allowed); add that length under numbers in the plan, unless the list leaves digits out and its layout needs pad"
                )
            }
            return length
        }
        let usual = lengths.count == 1 ? lengths : plan.usualLengths(startingWith: start)
        guard usual.count == 1 else {
            throw problem(
                heading,
                "has several lengths in the plan (\(allowed)), and the row gives none; give its prefix one length under numbers in the plan, or name a column of lengths under digits in the layout"
            )
        }
        return usual[0]
    }

    /// Reads the count of digits after the country code from a cell such as `10 digit numbers` or `4+6`.
    private func statedLength() throws(FieldError) -> Int? {
        let cell = cell(layout.digits)
        guard !cell.isEmpty else { return nil }
        let terms = cell.split(separator: "+").map { $0.split { !$0.isNumber }.compactMap { UInt8($0) } }
        guard terms.allSatisfy({ $0.count == 1 }) else {
            throw problem(layout.digits, "must be one length, such as 10 or 4+6")
        }
        return terms.reduce(0) { $0 + Int($1[0]) }
    }
}
