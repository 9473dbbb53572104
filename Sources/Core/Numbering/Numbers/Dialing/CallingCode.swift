/// What libphonenumber knows about a country code. The program has its own copy, because nodes must agree, and a
/// system's library can be years old.
package final class CallingCode: Sendable {
    package let code: UInt16
    /// The ISO 3166 codes of the regions that share the code, starting with the main one.
    package let regions: [String]
    /// The counts of digits that can follow the code, in ascending order.
    package let lengths: [Int]
    /// The lengths of numbers that are dialed without their area code.
    private let localLengths: [Int]
    package let trunkPrefix: String?
    /// The dialing rules, as a plan states them.
    let rules: PlanValue

    private static let all = table.utf8.split(separator: 0x0A).map { CallingCode(row: $0) }
    private static let byCode = Dictionary(uniqueKeysWithValues: all.map { ($0.code, $0) })

    /// Parsing all rules takes too long for a command that needs only one country's.
    static let dialing = byCode.compactMapValues {
        try? DialingRules(nil, defaults: $0.rules, trunkPrefix: $0.trunkPrefix)
    }

    package static func of(_ code: UInt16) -> CallingCode? { byCode[code] }

    package static func of(region: String) -> CallingCode? { all.first { $0.regions.contains(region) } }

    /// Returns how each country's numbers start if these digits are in its notation, such as 44161 for 0161.
    package static func starts(ofNational digits: String) -> [UInt16: [String]] {
        guard !digits.isEmpty else { return [:] }
        return dialing.reduce(into: [:]) { starts, entry in
            let rests = [entry.value.afterTrunkPrefix(digits)].compactMap(\.self) + entry.value.rewritten(digits)
            for rest in rests where rest.count >= 2 { starts[entry.key, default: []].append("\(entry.key)" + rest) }
        }
    }

    private init(row: Substring.UTF8View) {
        let cells = row.split(separator: UInt8(ascii: "|"), omittingEmptySubsequences: false).map { cell in
            cell.split(separator: 0x20).map { String(Substring($0)) }
        }
        rules = .map(zip(DialingRules.keys, cells[5...]).map { PlanValue.Member($0, .list($1.map(PlanValue.text))) })
        (code, regions, trunkPrefix) = (UInt16(cells[0][0]) ?? 0, cells[1], cells[2].first)
        (lengths, localLengths) = (cells[3].compactMap { Int($0) }, cells[4].compactMap { Int($0) })
    }

    /// Says what is wrong with a count of digits that no number has.
    func error(ofLength count: Int) -> PhoneNumberError {
        if count < 2 { return .notANumber }
        if localLengths.contains(count) { return .areaCodeMissing }
        return lengths.allSatisfy { $0 > count }
            ? .tooShort : lengths.allSatisfy { $0 < count } ? .tooLong : .wrongLength
    }
}
