import Numbering

/// The rules of +1 as the releases before numbering plans coded them. Don't change them: they are what the built-in
/// plan is compared with.
struct ReleasedRules {
    var allowsFictionalNumbers: Bool
    var reservedExchanges: [UInt16] = [950, 958, 959, 976]

    private func threeDigits(_ value: UInt16) -> String { String(String(1_000 + value).dropFirst()) }

    /// Checks one number.
    ///
    /// - Throws: The first rule that the number breaks.
    func check(_ number: TelephoneNumber, facts: CodeFacts) throws(RuleViolation) {
        guard number.hasCountryCodeOne else {
            return
        }
        guard let nanp = number.nanp else {
            throw RuleViolation(.form, "\(number) has \(number.digitCount - 1) digits after +1 instead of 10")
        }
        try checkCode(areaCode: nanp.areaCode, exchange: nanp.exchange, facts: facts)
        guard nanp.exchange == 555 else {
            return
        }
        let permitted = try permittedLines(areaCode: nanp.areaCode)
        guard permitted.contains(nanp.line) else {
            throw fictionViolation(areaCode: nanp.areaCode, line: nanp.line)
        }
    }

    /// Checks all numbers in a block at once.
    ///
    /// - Returns: The numbers that can be allocated: the entire block, or the fictional range of a 555 block.
    /// - Throws: The first rule that every number in the block breaks.
    @discardableResult
    func checkBlock(_ block: BlockPrefix, facts: CodeFacts) throws(RuleViolation) -> ClosedRange<TelephoneNumber> {
        try checkCode(areaCode: block.areaCode, exchange: block.exchange, facts: facts)
        let numbers = block.numbers
        guard block.exchange == 555 else {
            return numbers
        }
        let lines = try permittedLines(areaCode: block.areaCode)
        let whole = block.wholeCode.numbers.lowerBound
        guard let first = whole.advanced(by: Int(lines.lowerBound)),
            let last = whole.advanced(by: Int(lines.upperBound)),
            numbers.contains(first)
        else {
            throw fictionViolation(areaCode: block.areaCode, line: UInt16(numbers.lowerBound.value % 10_000))
        }
        return first...last
    }

    /// Checks whether an area code could ever be in service.
    ///
    /// - Throws: A violation of rule N1, N2 or N3. Only area codes under +1 are checked.
    func checkAreaCode(_ areaCode: AreaCode) throws(RuleViolation) {
        guard areaCode.countryCode == 1 else {
            return
        }
        guard let code = areaCode.nanp else {
            throw RuleViolation(.form, "area code \(areaCode.digits) does not have 3 digits")
        }
        try checkForm(areaCode: code, exchange: nil)
        try checkAreaCode(code)
    }

    // MARK: - Rules

    private func checkCode(areaCode: UInt16, exchange: UInt16, facts: CodeFacts) throws(RuleViolation) {
        try checkForm(areaCode: areaCode, exchange: exchange)
        try checkAreaCode(areaCode)
        try checkService(areaCode, facts: facts)
        try checkExchange(exchange, areaCode: areaCode, isHeld: facts.blockHolder?.isAllocatable ?? false)
    }

    private func checkForm(areaCode: UInt16, exchange: UInt16?) throws(RuleViolation) {
        if areaCode < 200 {
            throw RuleViolation(
                .form,
                "area code \(threeDigits(areaCode)) starts with \(areaCode / 100), but must start with 2 to 9"
            )
        }
        if let exchange, exchange < 200 {
            throw RuleViolation(
                .form,
                "central office code \(threeDigits(exchange)) starts with \(exchange / 100), but must start with 2 to 9"
            )
        }
    }

    private func checkAreaCode(_ areaCode: UInt16) throws(RuleViolation) {
        if areaCode / 10 % 10 == 9 {
            throw RuleViolation(
                .expansionCode,
                "area code \(areaCode) has 9 as its second digit; such codes are reserved for future expansion"
            )
        }
        let reason: String? =
            switch areaCode {
            case _ where areaCode % 100 == 11: "is a service code"
            case 370...379, 960...969: "is reserved by the Industry Numbering Committee"
            case 555: "is for directory assistance"
            case 950: "is for carrier access"
            case 880...887, 889: "is set aside for toll-free service"
            default: nil
            }
        if let reason {
            throw RuleViolation(.unassignableAreaCode, "area code \(areaCode) \(reason)")
        }
    }

    private func checkService(_ areaCode: UInt16, facts: CodeFacts) throws(RuleViolation) {
        let pool = AreaCodePool(areaCode: areaCode)
        if pool == .government {
            throw RuleViolation(.serviceAreaCode, "area code \(areaCode) belongs to the United States government")
        }
        guard let standing = facts.areaCode else {
            throw RuleViolation(
                .areaCodeInService,
                "area code \(areaCode) is not in service in this registry; if it is new, an administrator can add it "
                    + "or import NANPA's current NPA report"
            )
        }
        if standing.status == .closed {
            throw RuleViolation(.areaCodeInService, "area code \(areaCode) is closed")
        }
        if pool != .general, standing.kind != .nongeographic {
            throw RuleViolation(
                .serviceAreaCode,
                "area code \(areaCode) is in the \(pool.name) pool, but is not open as a non-geographic code"
            )
        }
    }

    private func checkExchange(_ exchange: UInt16, areaCode: UInt16, isHeld: Bool) throws(RuleViolation) {
        if AreaCodePool(areaCode: areaCode) == .tollFree {
            let isFictionPossible = areaCode == 800 && allowsFictionalNumbers
            if exchange == 911 || (exchange == 555 && !isFictionPossible) {
                throw RuleViolation(.tollFreeReserved, "\(areaCode)-\(exchange) is reserved in toll-free service")
            }
        }
        if exchange % 100 == 11, !isHeld {
            throw RuleViolation(
                .serviceExchange,
                "central office code \(exchange) is a service code and no carrier holds \(areaCode)-\(exchange)"
            )
        }
        if reservedExchanges.contains(exchange) {
            throw RuleViolation(.reservedExchange, "central office code \(exchange) is reserved for special use")
        }
    }

    /// Returns the 555 line numbers that can be allocated in an area code.
    private func permittedLines(areaCode: UInt16) throws(RuleViolation) -> ClosedRange<UInt16> {
        guard allowsFictionalNumbers else {
            throw RuleViolation(.fictionalExchange, "central office code 555 is never allocated")
        }
        return areaCode == 800 ? 199...199 : 100...199
    }

    private func fictionViolation(areaCode: UInt16, line: UInt16) -> RuleViolation {
        let permitted = areaCode == 800 ? "only 800-555-0199 is" : "only 555-0100 to 555-0199 are"
        let digits = String(10_000 + Int(line)).dropFirst()
        return RuleViolation(
            .fictionalExchange,
            "\(areaCode)-555-\(digits) is never allocated: \(permitted) reserved for fictional use"
        )
    }
}

extension AreaCodePool {
    fileprivate var name: String {
        switch self {
        case .general: "general purpose"
        case .easilyRecognisable: "easily recognizable"
        case .tollFree: "toll-free"
        case .personal: "500-type"
        case .canadianServices: "Canadian service"
        case .interexchange: "interexchange carrier"
        case .government: "United States government"
        case .premium: "premium-rate"
        }
    }
}
