import Numbering

/// An act that is put to a vote, with what the voters are shown.
struct Motion {
    let act: RefereedAct
    var preview: [Proposal.Difference] = []
}

/// Proposes the acts that need a referee. They are tried first, so that routine work takes no longer.
extension Records {
    /// Runs a request. If the caller's boundary stops it and `motion` finds something to vote on, proposes that. A dry run
    /// shows what the approved act would do.
    func refereed<Value>(
        _ request: RegistryRequest,
        _ attempt: (RegistryRequest) async -> Answer<Value>,
        orPropose motion: (_ proposing: RegistryRequest) async throws -> Motion?
    ) async -> Answer<Value> {
        let answer = await attempt(request)
        guard request.caller.enforcedBoundary != nil, request.caller.role == .systemAdministrator,
            [.notHolder, .denied(.otherOCN), .denied(.needsVote)].contains(answer.refusal)
        else { return answer }
        return await .of {
            guard let motion = try await motion(request.proposing), let charter = try await charter() else {
                return answer
            }
            if isDryRun {
                RouteWatch.current?.discard()
                return await attempt(request.approved)
            }
            throw try await awaitingVote(on: motion.act.stored(with: motion.preview), under: charter, request)
        }
    }

    /// Returns what a proposing caller's command would write, if a majority can approve that. Throws the command's refusal.
    func votable<Record>(_ command: Command<Record>) async throws(RequestFailure) -> (old: Record?, new: Record)? {
        let current = try await latest(command.key, as: Record.self).value()
        switch command.decide(current?.record, current?.version ?? 0) {
        case .refuse(let refusal): throw .rejected(refusal)
        case .repeated: return nil
        case .write(let next):
            let clearance = next.provenance.boundary.map {
                AuthorizationTable.clearance(from: current?.record, to: next, within: $0)
            }
            return clearance == .vote ? (current?.record, next) : nil
        }
    }

    /// Returns the motion for a step on a number. It shows only what every carrier can see.
    func motion(to step: RefereedAct.NumberStep, _ command: Command<NumberRecord>) async throws(RequestFailure)
        -> Motion?
    {
        guard let (stored, new) = try await votable(command) else { return nil }
        let old = stored?.settled(at: now)
        var preview: [Proposal.Difference] = [.init("carrier", old: title(of: old?.ocn), new: title(of: new.ocn))]
        if old?.state != new.state {
            preview.append(.init("status", old: (old?.state ?? .available).rawValue, new: new.state.rawValue))
        }
        if case .transfer(_, let lrn?) = step { preview.append(.init("LRN", new: lrn.description)) }
        return Motion(act: .number(new.number, step, company: knownCharter?.company(of: old?.ocn)), preview: preview)
    }

    /// Names a carrier for voters: `Acme Telecom (9104, acme)`.
    func title(of ocn: OCN?) -> String? {
        ocn.map { "\(tables.company(of: $0) ?? "Carrier") (\($0), \(knownCharter?.company(of: $0) ?? "no member"))" }
    }
}
