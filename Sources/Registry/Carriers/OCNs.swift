import Numbering
import Wire

/// Manages carriers, identified by operating company number (OCN), and whether they may allocate numbers.
public struct OCNs: Sendable {
    let records: Records
    let deactivations: Deactivations

    /// Adds an OCN or updates it from a draft.
    ///
    /// This method waits up to `RegistryLimits.deactivationTimeout` for a deactivation to finish. If the deactivation takes
    /// longer, the record shows `deactivation` and the nodes finish the deactivation in the background.
    ///
    /// If `mustExist` is set, an unknown OCN is refused instead of added.
    package func put(
        _ ocn: OCN,
        _ draft: OCNDraft,
        mustExist: Bool = false,
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> Versioned<OCNRecord> {
        try await records.refereed(request) {
            try await store(draft, of: ocn, mustExist: mustExist, $0)
        } orPropose: { request in
            guard
                let (old, new) = try await records.votable(
                    Self.command(ocn, draft, mustExist: true, context: records.context(request))
                )
            else { return nil }
            guard Records.changes(from: old, to: new).map(\.field) == ["status"] else {
                throw RequestFailure.rejected(.denied(.needsVote))
            }
            return Motion(
                act: .carrier(ocn, isActive: new.isActive),
                preview: [
                    .init("carrier", old: records.title(of: ocn), new: records.title(of: ocn)),
                    .init(
                        "status",
                        old: new.isActive ? "inactive" : "active",
                        new: new.isActive ? "active" : "inactive"
                    ),
                ]
            )
        }
    }

    private func store(_ draft: OCNDraft, of ocn: OCN, mustExist: Bool, _ request: RegistryRequest)
        async throws(RequestFailure) -> Versioned<OCNRecord>
    {
        let command = Self.command(ocn, draft, mustExist: mustExist, context: records.context(request))
        let rules = ([draft.routingNumber ?? nil] + draft.areaRouting.values).compactMap(\.self).reduce(into: [:]) {
            $0[$1] = LRNRule(declaring: $1, records.tables.policy)
        }
        let checked = command.refusing { current, next in
            let known = Set(current?.routing.areas ?? [])
            var uses = next.routing.areas.filter { !known.contains($0) }.map {
                ($0.routingNumber, $0.areaCode.countryCode)
            }
            if let lrn = next.routing.standard, lrn != current?.routing.standard { uses.append((lrn, lrn.callingCode)) }
            return uses.compactMap { rules[$0]?.refusal(in: $1) }.first
        }
        return try await deactivations.closed(records.run(checked), RegisterKeys.key(ocn))
    }

    static func command(
        _ ocn: OCN,
        _ draft: OCNDraft,
        mustExist: Bool,
        context: CommandContext
    ) -> Command<OCNRecord> {
        let put = PutOCN(context: context, ocn: ocn, draft: draft, mustExist: mustExist)
        return Command(key: RegisterKeys.key(ocn)) { put.decide(current: $0, version: $1) }
    }

    /// Returns a command that changes what regulators' lists call a carrier.
    static func relisting(_ ocn: OCN, context: CommandContext, _ change: @escaping @Sendable ([String]) -> [String])
        -> Command<OCNRecord>
    {
        Command(key: RegisterKeys.key(ocn)) { current, version in
            var draft = OCNDraft()
            draft.listedAs = change(current?.listedAs ?? [])
            if let current, current.listedAs == draft.listedAs { return .repeated(current) }
            return command(ocn, draft, mustExist: true, context: context).decide(current, version)
        }
    }
}
