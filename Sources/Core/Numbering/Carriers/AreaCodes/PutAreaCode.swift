/// Adds an area code, or updates the fields that a draft specifies.
///
/// Closing an area code stops allocation in it. A two-phase deactivation ensures that no allocation is still in flight.
package struct PutAreaCode: Sendable {
    package var context: CommandContext
    package var areaCode: AreaCode
    package var draft: AreaCodeDraft
    /// Whether the area code must already have a record. If this property is `false`, a missing area code is added.
    package var mustExist: Bool
    package var policy: NumberingPolicy

    package init(
        context: CommandContext,
        areaCode: AreaCode,
        draft: AreaCodeDraft,
        mustExist: Bool = false,
        policy: NumberingPolicy
    ) {
        self.context = context
        self.areaCode = areaCode
        self.draft = draft
        self.mustExist = mustExist
        self.policy = policy
    }

    /// Decides the outcome from the area code's current record and version (`nil` and 0 if it has no record).
    package func decide(current: AreaCodeRecord?, version: UInt64) -> Decision<AreaCodeRecord> {
        var draft = self.draft
        // Merge first, because the digests of earlier releases cover both periods.
        if let edit = draft.agingEdit {
            let aging = current?.agingPolicy ?? policy.aging
            draft.agingPolicy = AgingPolicy(
                residentialDays: edit.residentialDays ?? aging.residentialDays,
                businessDays: edit.businessDays ?? aging.businessDays
            )
        }
        var digest = context.digest(of: .manageAreaCodes)
        draft.combine(into: &digest)
        return context.decideOnce(.manageAreaCodes, digest, in: current, version: version) { () throws(Refusal) in
            try context.require(.manageAreaCodes, on: .common)
            if mustExist, current == nil {
                throw .notFound
            }
            var record = AreaCodeRecord(
                areaCode: areaCode,
                status: draft.status ?? current?.status ?? .open,
                kind: draft.kind ?? current?.kind ?? .geographic,
                place: draft.place ?? current?.place,
                country: draft.country ?? current?.country,
                position: draft.position ?? current?.position,
                timeZone: draft.timeZone ?? current?.timeZone,
                overlay: draft.overlay ?? current?.overlay,
                agingPolicy: draft.agingPolicy ?? current?.agingPolicy ?? policy.aging,
                deactivation: current?.deactivation,
                provenance: context.provenance(of: .manageAreaCodes, after: current?.provenance),
                requests: current?.requests ?? RequestRing()
            )
            if record.agingPolicy != current?.agingPolicy ?? policy.aging,
                policy.plan(code: areaCode.countryCode)?.aging != nil
            {
                let rule = "is set by the numbering plan of +\(areaCode.countryCode), for all of its area codes"
                throw .invalid("aging", "", rule)
            }
            try refuse(refusal(of: record) ?? context.mismatch(with: version))
            switch record.status {
            case .open: record.deactivation = nil
            case .closed where current?.status == .open: record.deactivation = Deactivation(began: version + 1)
            case .closed: break
            }
            return .write(record)
        }
    }

    private func refusal(of record: AreaCodeRecord) -> Refusal? {
        do throws(RuleViolation) {
            try policy.checkAreaCode(areaCode)
        } catch {
            return .rule(error)
        }
        let texts = [
            ("place", record.place, 100), ("country", record.country, 40), ("timeZone", record.timeZone, 40),
            ("overlay", record.overlay, 100),
        ]
        for (name, text, length) in texts {
            if let text, let problem = FieldText.problem(in: text, length: 1...length) {
                return .invalid(name, text, problem)
            }
        }
        return nil
    }
}
