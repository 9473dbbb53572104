import Numbering

/// An act that is put to a vote, with what the voters are shown.
struct Motion {
    let act: RefereedAct
    var preview: [Proposal.Difference] = []
}

extension RouteImpact {
    /// A proposal's warning. The change itself may run where nobody would see one.
    var preview: [Proposal.Difference] {
        sentences.isEmpty ? [] : [.init("calls", new: sentences.joined(separator: " "))]
    }
}

/// Proposes the acts that need a referee. They are tried first, so that routine work takes no longer.
extension Records {
    /// Runs a request. If the caller's boundary stops it and `motion` finds something to vote on, proposes that. A dry run
    /// shows what the approved act would do.
    func refereed<Value>(
        _ request: RegistryRequest,
        _ attempt: (RegistryRequest) async throws -> Value,
        orPropose motion: (_ proposing: RegistryRequest) async throws -> Motion?
    ) async throws(RequestFailure) -> Value {
        do {
            return try await attempt(request)
        } catch {
            let failure = RequestFailure(error)
            guard request.caller.enforcedBoundary != nil, request.caller.role == .systemAdministrator,
                [.notHolder, .denied(.otherOCN), .denied(.needsVote)].contains(failure.refusal),
                let found = try await requesting({ try await motion(request.proposing) }),
                let charter = try await charter()
            else { throw failure }
            if isDryRun {
                RouteWatch.current?.discard()
                return try await requesting { try await attempt(request.approved) }
            }
            throw try await awaitingVote(on: found.act.stored(with: found.preview), under: charter, request)
        }
    }

    /// Returns what a command would write, if anything. Throws its refusal.
    func effect<Record>(of command: Command<Record>) async throws(RequestFailure) -> (old: Record?, new: Record)? {
        let current = try await latest(command.key, as: Record.self)
        switch command.decide(current?.record, current?.version ?? 0) {
        case .refuse(let refusal): throw .rejected(refusal)
        case .repeated: return nil
        case .write(let next): return (current?.record, next)
        }
    }

    /// Returns the effect of a proposing caller's command, if a majority can approve it.
    func votable<Record>(_ command: Command<Record>) async throws(RequestFailure) -> (old: Record?, new: Record)? {
        guard let (old, new) = try await effect(of: command), let boundary = new.provenance.boundary else { return nil }
        return AuthorizationTable.clearance(from: old, to: new, within: boundary) == .vote ? (old, new) : nil
    }

    /// Returns what an approved command would do to calls. Throws if the policy forbids that.
    func routeImpact<Record>(of command: Command<Record>) async throws(RequestFailure) -> RouteImpact {
        let (answers, impact) = await RouteWatch.trial { await dryRun([command.cleared]) }
        _ = try answers[0].get()
        return impact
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
        switch step {
        case .transfer(_, let lrn):
            if old?.locks.contains(.carrierPort) == true {
                preview.append(.init("lock", old: "carrier_port", new: nil))
            }
            if let lrn { preview.append(.init("LRN", new: lrn.description)) }
        case .lock(let locks): preview.append(.init("lock", new: locks.names.listed))
        case .unlock(let locks): preview.append(.init("lock", old: locks.names.listed, new: nil))
        case .quarantine, .resume, .release: break
        }
        preview += try await routeImpact(of: command).preview
        return Motion(act: .number(new.number, step, company: knownCharter?.company(of: old?.ocn)), preview: preview)
    }

    /// Returns `PutBlock.contested`, as far as this node knows. Otherwise, a company could grant itself such a block or its parts.
    func blocks(contestedWith holder: OCN?) -> [BlockPrefix] {
        guard let company = knownCharter?.company(of: holder) else { return [] }
        var taken: [(block: BlockPrefix, proposal: Proposal)] = []
        var given = taken
        // An import asks this many times, and other proposals can hold a whole numbering plan.
        for proposal in tables.companies.proposals.map(\.record) where proposal.request.arguments["block"] != nil {
            guard [.open, .approved, .done].contains(proposal.state(at: now)),
                case .block(let block, let change, let loser)? = try? RefereedAct(proposal.request)
            else { continue }
            if proposal.state == .done, knownCharter?.company(of: change.holder) == company {
                given.append((block, proposal))
            } else if loser == company {
                taken.append((block, proposal))
            }
        }
        return taken.filter { block, taking in
            taking.state != .done || !given.contains { $0.encloses(block) && $1.createdAt > taking.createdAt }
        }.map(\.block)
    }

    /// Names a carrier for voters: `Acme Telecom (9104, acme)`.
    func title(of ocn: OCN?) -> String? {
        ocn.map { "\(tables.company(of: $0) ?? "Carrier") (\($0), \(knownCharter?.company(of: $0) ?? "no member"))" }
    }
}
