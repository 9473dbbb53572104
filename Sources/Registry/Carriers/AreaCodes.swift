import Numbering
import Wire

/// Manages area codes: their locations and whether they are open for allocation.
public struct AreaCodes: Sendable {
    let records: Records
    let deactivations: Deactivations
    var policy: NumberingPolicy { records.tables.policy.numbering }

    /// Adds an area code or updates it from a draft. If the change starts a two-phase deactivation, this method waits
    /// for the deactivation to finish, as `OCNs.put` does.
    ///
    /// If `mustExist` is set, an unknown area code is refused instead of added.
    package func put(
        _ areaCode: AreaCode,
        _ draft: AreaCodeDraft,
        mustExist: Bool = false,
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> Versioned<AreaCodeRecord> {
        var draft = draft
        if case .some(.some(let text)) = draft.timeZone {
            try records.authorize(.manageAreaCodes, caller: request.caller, resource: .common)
            guard let zone = TimeZones.checked(text) else {
                throw .invalid("timeZone", value: text, rule: TimeZones.rule)
            }
            draft.timeZone = zone
        }
        let key = RegisterKeys.key(areaCode)
        func command(_ request: RegistryRequest) -> Command<AreaCodeRecord> {
            let put = PutAreaCode(
                context: records.context(request),
                areaCode: areaCode,
                draft: draft,
                mustExist: mustExist,
                policy: policy
            )
            return Command(key: key, decide: put.decide)
        }
        return try await records.refereed(request) {
            try await deactivations.closed(records.run(keepingRules(command($0), of: areaCode, $0.caller)), key)
        } orPropose: { request in
            guard let (old, new) = try await records.effect(of: command(request)) else { return nil }
            var proposed = draft
            if draft.agingEdit != nil { proposed.agingPolicy = new.agingPolicy }
            // The voters are not shown a status that stays, so it must not undo a closure in the meantime.
            if old?.status == new.status { proposed.status = nil }
            return Motion(act: .areaCode(areaCode, proposed), preview: Records.preview(from: old, to: new))
        }
    }

    /// Requires a vote for a change of rules that the record alone doesn't show, such as overriding a wider area code or the plan.
    private func keepingRules(_ command: Command<AreaCodeRecord>, of areaCode: AreaCode, _ caller: Caller) -> Command<
        AreaCodeRecord
    > {
        guard caller.enforcedBoundary != nil else { return command }
        // Some places have their own rules within a NANPA zone.
        let command = command.refusing { old, new in
            let zones = [old ?? new, new].map {
                TimeZones.civilZone($0.timeZone, place: $0.place, around: new.updatedAt).name
            }
            return zones[0] == zones[1] ? nil : .denied(.needsVote)
        }
        let wider = records.tables.areaCodes.map(\.record).filter { areaCode.prefix.hasPrefix($0.areaCode.prefix) }.max
        { $0.areaCode.prefix.count < $1.areaCode.prefix.count }
        let plan = policy.plan(code: areaCode.countryCode)
        guard wider != nil || plan?.has(.listedAreaCodes) == false else { return command }
        let zone = plan?.onlyTimeZone
        let rules = (wider?.status ?? .open, wider?.agingPolicy ?? policy.aging, wider?.timeZone ?? zone)
        return command.refusing { old, new in
            let keepsRules = (new.status, new.agingPolicy, new.timeZone ?? zone) == rules
            return old != nil || keepsRules && (wider ?? new).kind == new.kind ? nil : .denied(.needsVote)
        }
    }
}
