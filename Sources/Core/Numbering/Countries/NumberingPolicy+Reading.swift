extension NumberingPolicy {
    /// Reads a number outside +1 by its plan, which knows lengths that libphonenumber doesn't.
    ///
    /// A number without a country code is read as a number of `country`, or else of the home country. Returns `nil` if
    /// the text is left to libphonenumber.
    public func number(_ text: String, country: NumberingPlan? = nil) throws(PhoneNumberError) -> TelephoneNumber? {
        let home = country ?? homePlan
        guard plans.count > 1 || home?.code != 1 else { return nil }
        let written = try NumberText(text, isNorthAmerican: home?.code == 1)
        guard written.hasCountryCode || written.digits.hasPrefix("00") else {
            guard let home else { throw .unavailable }
            return home.code == 1 ? nil : try home.number(national: written.digits)
        }
        let digits = written.digits.dropFirst(written.hasCountryCode ? 0 : 2)
        guard let start = TelephoneNumber(digits: digits.prefix(3)), let plan = plan(of: start), plan.code != 1 else {
            return nil
        }
        // As in +44 (0)20 7946 0124.
        let rest = String(digits.dropFirst(start.countryCode.count))
        return plan.valid(rest) ?? plan.valid(plan.withoutTrunkPrefix(rest))
    }
}

extension NumberingPlan {
    fileprivate func withoutTrunkPrefix(_ digits: String) -> String? {
        trunkPrefix.flatMap { digits.hasPrefix($0) ? String(digits.dropFirst($0.count)) : nil }
    }

    /// Returns the number with these digits after the country code, if the plan has it.
    fileprivate func valid(_ digits: String?) -> TelephoneNumber? {
        digits.flatMap { TelephoneNumber(digits: "\(code)" + $0) }.flatMap { kind(of: $0) == nil ? nil : $0 }
    }

    fileprivate func number(national digits: String) throws(PhoneNumberError) -> TelephoneNumber {
        if let number = valid(withoutTrunkPrefix(digits)) { return number }
        // Spreadsheets drop the trunk prefix 0, and switches drop the plus sign.
        let bare = valid(digits)
        let whole = TelephoneNumber(digits: digits).flatMap {
            $0.callingCode == code && kind(of: $0) != nil ? $0 : nil
        }
        if let bare {
            // Where almost any length is valid, the digits could also be a local number without its area code.
            // Eleven digits that start with 1 could be a +1 number.
            let mayBeLocal = trunkPrefix != nil && lengths(like: bare).count > 2
            guard whole == nil, !mayBeLocal, TelephoneNumber(digits: digits)?.nanp == nil
            else { throw .ambiguous(country: title) }
            return bare
        }
        guard let whole else { throw .notNational(country: title) }
        return whole
    }
}
