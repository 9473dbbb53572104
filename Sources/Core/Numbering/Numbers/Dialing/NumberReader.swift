import Algorithms

/// Reads telephone numbers as people and switches write them. Nodes, route servers and commands all use this reader.
///
/// It checks only the notation. `NumberingPolicy` decides whether a number can be allocated.
package struct NumberReader {
    private let plans: [NumberingPlan]
    /// The country of numbers without a country code, or `nil` if its plan has not arrived yet.
    private let home: NumberingPlan?
    /// Whether the registry has a number. Such a number stays readable whatever becomes of its plan.
    private let isRecorded: (TelephoneNumber) -> Bool

    package init(
        plans: [NumberingPlan],
        home: NumberingPlan?,
        isRecorded: @escaping (TelephoneNumber) -> Bool = { _ in false }
    ) {
        (self.plans, self.home, self.isRecorded) = (plans, home, isRecorded)
    }

    /// Reads the one form that needs no plan, which is what most programs send.
    package static func canonical(_ text: String) -> TelephoneNumber? {
        TelephoneNumber(e164: text).flatMap { $0.nanp == nil ? nil : $0 }
    }

    package func number(_ text: String) throws(PhoneNumberError) -> TelephoneNumber {
        if let number = plain(text) { return number }
        return try number(NumberText(text, in: home))
    }

    /// Reads a number for a lookup, where it does no harm to ignore an extension. Switches often drop the plus sign, so
    /// digits that are no number at home can also be one of another country that has a plan.
    package func number(toLookUp text: String) throws(PhoneNumberError) -> TelephoneNumber {
        if let number = plain(text) { return number }
        do throws(PhoneNumberError) {
            return try number(NumberText(text, in: home, allowsExtension: true))
        } catch {
            if case .ambiguous = error { throw error }
            guard home != nil, let number = TelephoneNumber(digits: text), isPlanned(number),
                isUsual(number) || isRecorded(number)
            else { throw error }
            return number
        }
    }

    /// Returns the plan of the country that a number or an LRN is written for, even if the rest of it is wrong.
    package func plan(of text: String) -> NumberingPlan? {
        if text.hasPrefix("+"), let start = TelephoneNumber(utf8: text.utf8.lazy.filter(FieldText.isDigit).prefix(3)) {
            return plan(of: start)
        }
        return (try? number(text)).map(plan(of:)) ?? home
    }

    // MARK: - Readings

    /// The fast path, for texts without punctuation.
    private func plain(_ text: String) -> TelephoneNumber? {
        if let number = TelephoneNumber(e164: text) { return number.nanp != nil || isPlanned(number) ? number : nil }
        guard home?.code == 1 else { return nil }
        let isNational: Bool = Self.nationalShapes.contains { shape in
            shape.count == text.utf8.count
                && shape.elementsEqual(text.utf8) { $0 == UInt8(ascii: "9") ? FieldText.isDigit($1) : $0 == $1 }
        }
        let number: TelephoneNumber? =
            isNational
            ? TelephoneNumber(utf8: chain("1".utf8, text.utf8.lazy.filter(FieldText.isDigit)))
            : TelephoneNumber(digits: text)
        return number?.nanp?.areaCode ?? 0 >= 200 ? number : nil
    }

    private static let nationalShapes: [[UInt8]] = ["9999999999", "999-999-9999", "(999) 999-9999"].map {
        Array($0.utf8)
    }

    private func number(_ written: NumberText) throws(PhoneNumberError) -> TelephoneNumber {
        guard written.hasCountryCode else {
            guard let home else { throw .unavailable }
            // `NumberText` has applied the dialing rules of +1.
            return try home.code == 1 ? international("1" + written.digits) : national(written.digits, in: home)
        }
        do throws(PhoneNumberError) {
            return try international(written.digits)
        } catch {
            // +212 555 0123 is too short for Morocco, and was probably meant for New York.
            throw written.lacksNorthAmericanCode && home?.code == 1 ? .countryCodeMissing : error
        }
    }

    /// Reads digits that start with a country code, and may have a trunk prefix after it, as in +44 (0)20 7946 0124.
    private func international(_ digits: String) throws(PhoneNumberError) -> TelephoneNumber {
        guard let start = TelephoneNumber(digits: digits.prefix(3)) else { throw .invalidCountryCode }
        let literal = TelephoneNumber(digits: digits)
        if let literal, isPlanned(literal) || isRecorded(literal) { return literal }
        guard let dialing = dialing(of: start) else { throw .invalidCountryCode }
        let (code, known) = (start.countryCode, CallingCode.of(start.callingCode))
        let rest = String(digits.dropFirst(code.count))
        let whole = { (national: String) in TelephoneNumber(digits: code + national) }
        let afterTrunkPrefix = dialing.afterTrunkPrefix(rest).flatMap(whole)
        let usual = ([literal, afterTrunkPrefix] + dialing.rewritten(rest).map(whole)).compactMap(\.self).filter(
            isUsual
        )
        let readings = usual + [afterTrunkPrefix, literal].compactMap(\.self)
        guard
            let number = readings.first(where: isPlanned)
                ?? readings.first(where: { known?.lengths.contains($0.digitCount - code.count) ?? false })
        else { throw known?.error(ofLength: rest.count) ?? .wrongLength }
        return number
    }

    /// Reads digits as they are dialed in a country. Of several readings, only one may be a usual number.
    private func national(_ digits: String, in home: NumberingPlan) throws(PhoneNumberError) -> TelephoneNumber {
        func valid(_ national: String) -> TelephoneNumber? {
            TelephoneNumber(digits: "\(home.code)" + national).flatMap { isPlanned($0) || isRecorded($0) ? $0 : nil }
        }
        let (dialing, code) = (home.dialing, "\(home.code)")
        let afterTrunkPrefix = dialing.afterTrunkPrefix(digits).flatMap(valid)
        // Spreadsheets drop the trunk prefix 0, and switches drop the plus sign.
        let bare = valid(digits)
        let whole = digits.hasPrefix(code) ? valid(String(digits.dropFirst(code.count))) : nil
        let loose = [bare, whole].compactMap(\.self)
        var readings = afterTrunkPrefix.map { isUsual($0) ? [$0] : [$0] + loose.filter(isUsual) } ?? loose
        let abroad = dialing.afterExitCodes(digits)
        // A mistyped foreign number must not pass for an unusual one at home.
        if !abroad.isEmpty { readings = readings.filter(isUsual) + abroad.compactMap { try? international($0) } }
        // Eleven digits that start with 1 could be a +1 number.
        let looksForeign = TelephoneNumber(digits: digits)?.nanp != nil
        if !readings.contains(where: isUsual), !looksForeign {
            readings += dialing.rewritten(digits).compactMap(valid).filter(isUsual)
        }
        if readings.contains(where: isUsual) { readings = readings.filter(isUsual) }
        guard let number = readings.first else {
            if let rest = abroad.first { return try international(rest) }
            // A plan can leave out a range that is in use. Its numbers are still read, as they are with a country code.
            guard let rest = dialing.afterTrunkPrefix(digits), dialing.isUsual(rest) else {
                throw .notNational(country: home.title)
            }
            return try international(code + rest)
        }
        // Where almost any length is valid, the digits could also be a local number without its area code.
        let mayBeLocal = dialing.needsTrunkPrefix(digits) && home.lengths(like: number).count > 2
        let mayBeForeign = looksForeign && (dialing.needsTrunkPrefix(digits) || !isUsual(number))
        guard readings.allSatisfy({ $0 == number }), number != bare || !mayBeLocal && !mayBeForeign else {
            throw .ambiguous(country: home.title)
        }
        return number
    }

    // MARK: - Facts

    private func plan(of number: TelephoneNumber) -> NumberingPlan? {
        let code = number.callingCode
        return code == home?.code ? home : plans.first { $0.code == code }
    }

    private func dialing(of number: TelephoneNumber) -> DialingRules? {
        plan(of: number)?.dialing ?? CallingCode.dialing[number.callingCode]
    }

    private func isPlanned(_ number: TelephoneNumber) -> Bool { plan(of: number)?.kind(of: number) != nil }

    private func isUsual(_ number: TelephoneNumber) -> Bool {
        dialing(of: number)?.isUsual(number.nationalDigits) ?? false
    }
}
