import Numbering
import Wire

/// Tells interfaces which actions to offer for a number, by asking the commands that would run them.
extension Numbers {
    /// An action on a held number that can be judged before its form is filled in.
    public enum Offer: Sendable {
        case allocate, update, suspend, resume, reclaim, markIntermediate, quarantine, release, lock, unlock, invite,
            setPIN
    }

    /// Whether the caller could take an action on a number that was just read.
    package func allows(_ offer: Offer, on entry: Versioned<NumberRecord>, caller: Caller) -> Bool {
        guard offer != .allocate || entry.record.state == .reserved && caller.carrier != nil else { return false }
        // A lock or a quarantine takes the number out of its port order, so the order does not block them.
        let order = offer == .lock || offer == .quarantine ? nil : entry.record.boundOrder
        // On another member company's number, these become proposals.
        let refereed: [Offer] =
            [.lock, .unlock] + (entry.record.state == .quarantined ? [.resume, .release] : [.quarantine])
        let asker = refereed.contains(offer) ? caller.proposing : caller
        let refusal = records.refusal(for: asker, on: entry) { request in
            var command = command(for: offer, entry.record, records.context(request))
            if let order = order.flatMap(portOrderBook.localPortOrder) {
                command = command.under(order, at: records.now)
            }
            return command.decide
        }
        // A rate limit ends soon, and its error says when.
        if case .rateLimited = refusal { return true }
        return refusal == nil
    }

    /// Whether the caller could allocate an available number. A caller without a carrier names one later, so only that
    /// caller's permission is checked.
    package func allowsAllocating(_ number: TelephoneNumber, caller: Caller) -> Bool {
        let facts = facts(about: number)
        guard let ocn = caller.ocn else {
            return records.denial(of: .allocateNumber, caller: caller, resource: .init(ocn: facts.blockHolder)) == nil
        }
        return records.refusal(for: caller, on: nil) {
            allocation(of: number, to: ocn, changes: .none, context: records.context($0), facts: facts).decide
        } == nil
    }

    private func command(for offer: Offer, _ record: NumberRecord, _ context: CommandContext) -> Command<NumberRecord> {
        let number = record.number
        let decide: @Sendable (NumberRecord?, UInt64) -> Decision<NumberRecord>
        switch offer {
        case .suspend: return NumberAction.suspend.command(on: number, context)
        case .resume: return NumberAction.resume.command(on: number, context)
        case .lock: return NumberAction.lock(nil).command(on: number, context)
        case .unlock: return NumberAction.unlock(nil).command(on: number, context)
        case .release: return releaseCommand(number, context: context)
        case .allocate:
            guard let ocn = context.caller.carrier else { fallthrough }
            decide =
                allocation(of: number, to: ocn, changes: .none, context: context, facts: facts(about: number)).decide
        case .update: decide = updating(number, changes: .none, context: context).decide
        case .reclaim:
            let claim = claim(of: context.caller.ocn ?? record.ocn, to: number)
            decide = ReclaimNumber(context: context, claim: claim).decide
        case .markIntermediate:
            decide = SetIntermediate(context: context, number: number, delegate: nil, delegateRecord: nil).decide
        case .quarantine:
            decide = QuarantineNumber(context: context, number: number, id: record.id, gusi: record.gusi).decide
        case .invite: decide = IssueAccessCode(context: context, purpose: .invitation, hash: []).decide
        case .setPIN:
            let policy = records.tables.policy.porting
            decide = SetPIN(context: context, number: number, kind: .generated, hash: [], policy: policy).decide
        }
        return Command(key: RegisterKeys.key(number), decide: decide)
    }
}
