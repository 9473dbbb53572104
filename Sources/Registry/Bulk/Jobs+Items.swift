import Numbering
import Replication
import Wire

/// What a job does to each of its numbers.
extension Jobs {
    /// One number of a job, with its command, or with a refusal that makes the command unnecessary.
    struct Item {
        var number: TelephoneNumber
        var command: Command<NumberRecord>
        var refusal: Refusal?
        /// The carrier whose open pool quota the item counts against, if any.
        var countedFor: OCN?
        /// Whether the quota could not be checked, so the command must not run.
        var isUnavailable = false
        /// The `PortOrderExit` that removes the number from its port order, or `nil` if the action does not end ports.
        /// All items of a job share the same `PortOrderExit`.
        var exit: PortOrderExit?

        var usesQuota: Bool { refusal == nil && countedFor != nil }

        /// The outcome of an item whose command is not run.
        var earlyOutcome: JobReport.Outcome? {
            refusal.map { .rejected($0) } ?? (isUnavailable ? .unavailable : nil)
        }

        /// Leaves the number alone unless it has the carrier and customer that the job is for.
        mutating func require(
            _ ocn: OCN?,
            _ customer: CustomerName? = nil,
            among carriers: Set<OCN>? = nil,
            at now: Timestamp
        ) {
            command = Command(key: command.key) { [decide = command.decide] current, version in
                let decision = decide(current, version)
                var record = current?.settled(at: now)
                if record?.isJustFreed == true, case .write(let reclaimed) = decision { record = reclaimed }
                let isCovered = carriers.map { record?.ocn.map($0.contains) ?? false } ?? true
                let isSame =
                    isCovered && ocn ?? record?.ocn == record?.ocn
                    && (customer == nil || customer == record?.customer.map(CustomerName.id))
                switch decision {
                // `exit` would answer this refusal by ending the number's port.
                case .write, .refuse(.portOrdered): return isSame ? decision : .refuse(.notHolder)
                // Another company's number that needs no change must not count as done. A retry has a first version.
                case .repeated(_, firstVersion: nil) where !isCovered: return .refuse(.notHolder)
                case .repeated, .refuse: return decision
                }
            }
        }
    }

    /// Returns the items, marking those that exceed their carrier's open pool quota as refused. The calling code must
    /// refund the quota for items that are counted but not allocated.
    func counted(_ items: [Item], inTrialAfter spent: Int? = nil) async -> [Item] {
        guard numbers.quota.limit != nil else { return items }
        let wanted = items.indices.filter { items[$0].usesQuota }
        guard let first = wanted.first, let ocn = items[first].countedFor else { return items }
        var items = items
        guard let taken = try? await numbers.charge(wanted.count, to: ocn, inTrialAfter: spent) else {
            for place in wanted { (items[place].isUnavailable, items[place].countedFor) = (true, nil) }
            return items
        }
        // An earlier attempt, which this node may not have heard of, has paid for its numbers.
        let excess = wanted.dropFirst(taken)
        for (place, answer) in zip(excess, await records.dryRun(excess.map { items[$0].command })) {
            switch answer {
            case .success(let entry) where entry.isReplay: break
            case .success, .failure(.rejected): items[place].refusal = numbers.quota.refusal
            case .failure: items[place].isUnavailable = true
            }
            items[place].countedFor = nil
        }
        return items
    }

    /// Refunds the quota for numbers that were counted but not allocated.
    func giveBack(_ items: [Item], _ results: [JobReport.Result]) async {
        var counts: [OCN: Int] = [:]
        for (item, result) in zip(items, results) where result.outcome.isRejected || result.outcome == .unavailable {
            if let ocn = item.countedFor { counts[ocn, default: 0] += 1 }
        }
        for (ocn, count) in counts { await numbers.refund(count, to: ocn) }
    }

    /// Builds a job's commands for some numbers, and passes them to `work`, which tries or runs them.
    func deciding<Value>(
        _ spec: JobSpec,
        _ list: [TelephoneNumber],
        _ request: RegistryRequest,
        _ work: ([Item]) async -> Value
    ) async throws(RequestFailure) -> Value {
        let (claims, ocn) = (spec.operation.isTaking ? list : [], spec.ocn ?? request.caller.ocn)
        let doubts = numbers.doubts(
            about: claims.lazy.map { ($0, ocn) },
            spec.changes.alternativeProvider.map { [$0] } ?? []
        )
        return try await records.deciding(confirming: doubts) { () async throws(RequestFailure) in
            var items = try await items(spec, list, request)
            if let ocn = spec.ocn, !spec.operation.isTaking, request.caller.role == .systemAdministrator {
                guard await records.ocn(ocn) != nil else { throw .rejected(.ocnUnknown(ocn)) }
                for index in items.indices { items[index].require(ocn, at: records.now) }
            }
            if let carriers = spec.carriers {
                for index in items.indices { items[index].require(nil, among: carriers, at: records.now) }
            }
            return await work(items)
        }
    }

    /// Returns a job's fields, with its postal code located and its customer resolved.
    func changes(of spec: JobSpec, _ list: [TelephoneNumber], _ request: RegistryRequest) async throws(RequestFailure)
        -> NumberChanges
    {
        let (changes, ocn) = (
            await numbers.located(spec.changes, for: list), request.caller.customerDirectory(for: spec.ocn)
        )
        return try await requesting { try await numbers.customers.naming(changes, at: ocn, for: list, request) }
    }

    private func items(
        _ spec: JobSpec,
        _ numbers: [TelephoneNumber],
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> [Item] {
        let context = records.context(request)
        var spec = spec
        if spec.operation.isTaking { _ = try holder(spec, request) }
        spec.changes = try await changes(of: spec, numbers, request)
        let rule = await self.numbers.routes.rule(
            for: spec.changes.routingNumber,
            at: request.caller.carrier,
            routing: numbers.first
        )
        switch spec.operation {
        case .allocate:
            return allocations(of: numbers, to: try holder(spec, request), spec.changes, rule, context)
        case .reserve:
            let (ocn, days): (OCN, Int) = (try holder(spec, request), spec.days ?? ReserveNumber.standardDays)
            let items: [Item] = numbers.map { number in
                let reserve = self.numbers.reservation(of: number, for: ocn, days: days, spec.changes, context)
                let command = Command(key: RegisterKeys.key(number), decide: reserve.decide)
                return Item(
                    number: number,
                    command: command,
                    refusal: self.numbers.earlyRefusal(reserve.refusalWithoutRecord, of: command),
                    countedFor: self.numbers.quotaHolder(number, ocn, reserve.claim.facts, context)
                )
            }
            if spec.changes.customer != nil, !spec.isDryRun || !records.isUpgraded {
                try await self.numbers.prepare(toReserveBy: items.map(\.command))
            }
            return items
        case .release:
            return numbers.map { Item(number: $0, command: self.numbers.releaseCommand($0, context: context)) }
        case .update:
            let refusal = self.numbers.refusal(of: spec.changes)
            return numbers.map { number in
                let update = self.numbers.updating(number, changes: spec.changes, context: context)
                let command = Command(key: RegisterKeys.key(number), decide: update.decide).obeying(rule)
                return Item(number: number, command: command, refusal: self.numbers.earlyRefusal(refusal, of: command))
            }
        case .lock: return await items(.lock(spec.locks), numbers, context)
        case .unlock: return await items(.unlock(spec.locks), numbers, context)
        case .suspend: return await items(.suspend, numbers, context)
        case .resume: return await items(.resume, numbers, context)
        case .undo:
            guard let id = spec.undone else { throw .invalid("undoes", rule: "is required") }
            try refuse(denial(of: spec, to: request.caller))
            let undos = Undos(id, request, self.numbers, isTrial: spec.isDryRun || records.isDryRun)
            guard let commands = try? await undos.commands(for: numbers) else { throw .unavailable(.noQuorum) }
            return zip(numbers, commands).map { Item(number: $0, command: $1) }
        case .reclaim:
            let (ocn, isTrial) = (spec.ocn ?? request.caller.ocn, spec.isDryRun || records.isDryRun)
            let reclaims = Reclaims(numbers: self.numbers, context: context, ocn: ocn, isTrial: isTrial)
            guard let commands = try? await reclaims.commands(for: numbers) else { throw .unavailable(.noQuorum) }
            return zip(numbers, commands).map { Item(number: $0, command: $1) }
        }
    }

    private func items(_ action: NumberAction, _ numbers: [TelephoneNumber], _ context: CommandContext) async -> [Item]
    {
        let held = await self.numbers.holds(liftedBy: action, among: numbers, context.caller)
        let exit = action.exit(self.numbers.portOrderBook, context.caller)
        return numbers.map {
            Item(
                number: $0,
                command: action.command(on: $0, context, isOnHold: held.contains($0)),
                exit: exit
            )
        }
    }

    /// Builds the allocations. Data that the numbers share is looked up and stored only once.
    private func allocations(
        of list: [TelephoneNumber],
        to ocn: OCN,
        _ changes: NumberChanges,
        _ rule: LRNRule?,
        _ context: CommandContext
    ) -> [Item] {
        guard let first = list.first else { return [] }
        var known: [BlockPrefix: CodeFacts] = [:]
        let facts = numbers.facts(about: first, knowing: &known)
        let common = SharedAllocation(
            numbers.allocation(of: first, to: ocn, changes: changes, context: context, facts: facts)
        )
        var probe = common.allocate
        return list.map { number in
            let facts = numbers.facts(about: number, knowing: &known)
            let (id, gusi) = (records.identifiers.recordID(at: context.now), records.identifiers.gusi())
            (probe.number, probe.facts) = (number, facts)
            return Item(
                number: number,
                command: Command(key: RegisterKeys.key(number)) { current, version in
                    var allocate = common.allocate
                    (allocate.number, allocate.facts, allocate.id, allocate.gusi) = (number, facts, id, gusi)
                    return allocate.decide(current: current, version: version)
                }.obeying(rule),
                refusal: numbers.earlyRefusal(probe),
                countedFor: numbers.quotaHolder(number, ocn, facts, context)
            )
        }
    }

    private final class SharedAllocation: Sendable {
        let allocate: AllocateNumber

        init(_ allocate: AllocateNumber) {
            self.allocate = allocate
        }
    }
}

extension JobSpec {
    /// The conflict between the job's options, if any.
    var flaw: FieldError? {
        switch selection {
        case .matching where !operation.isTaking:
            return FieldError(
                field: "matching",
                value: "",
                rule: "can be used only to allocate or reserve numbers; use 'where' to select held numbers"
            )
        case .holdings where operation.isTaking:
            let rule = "cannot be used to allocate or reserve numbers; use 'matching' to select available numbers"
            return FieldError(field: "where", value: "", rule: rule)
        case .job where operation != .undo:
            return FieldError(field: "undoes", value: "", rule: "can be used only with the operation undo")
        case _ where operation == .undo && undone == nil:
            return FieldError(field: "undoes", value: "", rule: "must name the job to undo, in place of a selection")
        case .job where isAllOrNothing:
            return FieldError(field: "allOrNothing", value: "", rule: "can't be used to undo a job")
        case .matching, .holdings, .numbers, .range, .block, .job: break
        }
        // A job gives every number the same values, so a placeholder was copied from another record.
        if let error = changes.errorOfPlaceholder { return error }
        switch operation {
        // Someone who meant to remove a tag must not release the numbers instead.
        case .release where changes.edits.contains(where: { TagEdit(rawValue: $0.name) != nil }):
            return FieldError(field: "operation", value: operation.rawValue, rule: "must be update to change tags")
        // A release ignores any other fields.
        case .allocate, .release: break
        case .update where changes == .none:
            return FieldError(field: "fields", value: "", rule: "must name at least one field to change")
        case .reserve where changes.without(.customer) != .none:
            return FieldError(field: "fields", value: "", rule: "can name only the customer of a reservation")
        case .update, .reserve: break
        case .lock, .unlock, .suspend, .resume, .reclaim, .undo:
            guard changes == .none else {
                return FieldError(field: "fields", value: "", rule: "can be used only to allocate or update numbers")
            }
        }
        guard days == nil || operation == .reserve else {
            return FieldError(field: "days", value: "", rule: "can be used only to reserve numbers")
        }
        guard locks == nil || operation == .lock || operation == .unlock else {
            return FieldError(field: "locks", value: "", rule: "can be used only to lock or unlock numbers")
        }
        return nil
    }
}
