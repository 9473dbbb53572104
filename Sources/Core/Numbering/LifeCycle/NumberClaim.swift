/// A carrier's claim to a number, apart from what the number's own record says: what the tables and the numbering plan
/// say about carrier and number.
///
/// Rules N1 to N9, B1 and A3 of `docs/RULES.md`.
public struct NumberClaim: Sendable {
    public var number: TelephoneNumber
    /// The carrier; `nil` for the registry itself, which uses numbers administratively.
    public var ocn: OCN?
    /// The carrier's entry in the OCN table; `nil` when it has none.
    @Boxed public var ocnRecord: OCNRecord?
    public var facts: CodeFacts
    public var policy: NumberingPolicy

    public init(
        number: TelephoneNumber,
        ocn: OCN?,
        ocnRecord: OCNRecord?,
        facts: CodeFacts,
        policy: NumberingPolicy
    ) {
        self.number = number
        self.ocn = ocn
        self.facts = facts
        self.policy = policy
        if let ocnRecord { self.ocnRecord = ocnRecord }
    }

    /// Why the carrier gets no numbers, or nobody gets this one.
    var refusal: Refusal? {
        if let ocn, let refusal = ocnRecord.refusalAsHolder(ocn) {
            return refusal
        }
        return policy.refusal(of: number, facts: facts)
    }

    /// Why another carrier's block keeps the number from this one.
    var refusalByBlock: Refusal? {
        if let holder = facts.blockHolder, holder != ocn {
            return .blockHeldBy(holder)
        }
        return facts.isBlockChanging ? .blockChanging : nil
    }
}

extension NumberingPolicy {
    /// Why nobody can take a number, whoever asks; `nil` when somebody can.
    ///
    /// Outside +1 the plan has no rules here, but an area code has to be open there as well: else every slip that makes
    /// a number of another country would get one.
    public func refusal(of number: TelephoneNumber, facts: CodeFacts) -> Refusal? {
        do throws(RuleViolation) {
            try check(number, facts: facts)
        } catch {
            return .rule(error)
        }
        guard let areaCode = facts.areaCode else {
            let isAmbiguous = DialledDigits.isNorthAmerican(Array(number.digits.utf8))
            return .rule(
                RuleViolation(
                    .areaCodeInService,
                    "no area code for \(number) is open under +\(number.countryCode), so no carrier can take it"
                        + (isAmbiguous ? "; a number in North America begins with +1" : "")
                )
            )
        }
        return areaCode.status == .closed ? .areaCodeClosed : nil
    }
}

extension OCNRecord? {
    /// Why an OCN with this entry of the OCN table can get neither numbers nor blocks; `nil` when it can.
    func refusalAsHolder(_ ocn: OCN) -> Refusal? {
        guard let record = self, record.ocn == ocn, ocn.isAllocatable else {
            return .ocnUnknown(ocn)
        }
        return record.isActive ? nil : .ocnInactive(ocn)
    }
}
