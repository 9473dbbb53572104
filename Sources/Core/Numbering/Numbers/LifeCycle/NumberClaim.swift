/// The data from the registry's tables and the numbering plan that is needed to decide whether a carrier can get a
/// number. The number's own record is not included.
///
/// See rules N1 to N9, B1 and A3 of `docs/concepts/RULES.md`.
package struct NumberClaim: Sendable {
    package var number: TelephoneNumber
    /// The carrier, or `nil` when the registry itself takes a number for administrative use.
    package var ocn: OCN?
    /// The carrier's record in the OCN table, or `nil` if it has none.
    @Boxed package var ocnRecord: OCNRecord?
    package var facts: CodeFacts
    package var policy: NumberingPolicy

    package init(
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

    /// The refusal if the carrier cannot receive numbers or this number cannot be allocated at all.
    var refusal: Refusal? { refusal(isNew: true) }

    /// A plan file can be newer than a number that the carrier already has, so it judges only new numbers.
    func refusal(isNew: Bool) -> Refusal? {
        if let ocn, let refusal = ocnRecord.refusalAsHolder(ocn) {
            return refusal
        }
        guard isNew || policy.plan(of: number)?.has(.builtIn) ?? true else {
            return facts.areaCode?.status == .closed ? .areaCodeClosed : nil
        }
        return policy.refusal(of: number, facts: facts)
    }

    /// Returns the refusal if the number's block is another carrier's, is changing holders or gives out no numbers.
    /// A number that the carrier already has is not `isNew`.
    func refusalByBlock(isNew: Bool) -> Refusal? {
        if let holder = facts.blockHolder, holder != ocn {
            return .blockHeldBy(holder)
        }
        return facts.isBlockChanging ? .blockChanging : isNew ? policy.refusalByBlock(of: number, facts: facts) : nil
    }
}

extension NumberingPolicy {
    /// Returns the reason that no carrier can get a number, or `nil` if the number can be allocated.
    ///
    /// In a country without a plan, a number must be in an open area code, so that a typo can't allocate it.
    package func refusal(of number: TelephoneNumber, facts: CodeFacts) -> Refusal? {
        do throws(RuleViolation) {
            try check(number, facts: facts)
        } catch {
            return .rule(error)
        }
        guard let areaCode = facts.areaCode else {
            guard plan(of: number) == nil else { return nil }
            return .rule(
                RuleViolation(
                    .areaCodeInService,
                    "no area code for \(number) is open under +\(number.countryCode), so it cannot be allocated"
                        + number.adviceOnCountryCode
                )
            )
        }
        return areaCode.status == .closed ? .areaCodeClosed : nil
    }

    /// Returns the reason that no carrier can get a new number from this number's block, or from outside all blocks.
    package func refusalByBlock(of number: TelephoneNumber, facts: CodeFacts) -> Refusal? {
        let reason: String
        switch facts.availability {
        case .closed: reason = "is in a closed block, from which no new numbers are allocated"
        case .withheld: reason = "is in a block that the regulator withholds"
        case .open:
            guard facts.blockHolder == nil, let plan = plan(of: number), !plan.hasOpenPool else { return nil }
            reason = "is in no carrier's block, and +\(plan.code) has no open pool; request a block first"
        }
        return .rule(RuleViolation(.blockNotOpen, "\(number) \(reason)"))
    }
}

extension OCNRecord? {
    /// Returns the reason that the OCN with this record cannot receive numbers or blocks, or `nil` if the OCN can
    /// receive them.
    package func refusalAsHolder(_ ocn: OCN) -> Refusal? {
        guard let record = self, record.ocn == ocn, ocn.isAllocatable else {
            return .ocnUnknown(ocn)
        }
        return record.isActive ? nil : .ocnInactive(ocn)
    }
}
