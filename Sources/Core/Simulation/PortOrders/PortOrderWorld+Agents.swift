import Numbering
import Replication

/// The agents that act on a port order.
extension PortOrderWorld {
    /// Returns a command context whose time comes from a skewed clock, or from an accurate one if `skewed` is false.
    private mutating func context(_ caller: Caller? = nil, skewed: Bool = true) -> CommandContext {
        requests += 1
        let error = skewed ? Int64(random.draw(below: 2 * Self.skew)) - Int64(Self.skew) : 0
        let node = Caller(role: .systemAdministrator, actor: "node")
        return CommandContext(
            requestID: Self.requestID(requests),
            caller: caller ?? node,
            now: now.adding(milliseconds: error),
            node: 1
        )
    }

    private static func carrier(_ ocn: OCN) -> Caller { Caller(role: .carrier, ocn: ocn, actor: "key:\(ocn)") }

    private static func record(of ocn: OCN) -> OCNRecord {
        let provenance = Provenance(
            time: start,
            actor: "seed",
            role: .systemAdministrator,
            node: 1,
            operation: .manageOCNs,
            requestID: requestID(0)
        )
        return OCNRecord(ocn: ocn, company: "Company", provenance: provenance)
    }

    mutating func place() {
        var place = PlacePortOrder(
            context: context(Self.carrier(Self.gaining), skewed: false),
            id: Identifier(high: 7, low: 7),
            gaining: Self.gaining,
            gainingRecord: Self.record(of: Self.gaining),
            losing: Self.losing,
            numbers: numbers.map(\.number),
            dueAt: now.adding(milliseconds: random.pick([120_000, 3_600_000, 5 * 86_400_000])),
            policy: Self.policy,
            calendar: Self.calendar
        )
        if random.chance(0.3) { showPIN(&place) }
        guard case .write(let placed) = place.decide(current: nil, version: 0) else {
            preconditionFailure("the order can be placed")
        }
        order = placed
        orderVersion = 1
    }

    /// Sets the same PIN on the port order's numbers, and has the gaining carrier present that PIN. In some runs, one
    /// number then gets a different PIN.
    private mutating func showPIN(_ place: inout PlacePortOrder) {
        place.pin = VerifiedPIN(hash: [7], coolsUntil: now)
        let other = random.draw(below: 2 * numbers.count)
        for index in numbers.indices {
            let hash: [UInt8] = index == other ? [8] : [7]
            let end = now.adding(days: Self.policy.pinDays)
            numbers[index].pin = PortingPIN(hash: hash, kind: .generated, setAt: Self.start, expiresAt: end)
        }
    }

    /// Starts a random agent.
    mutating func begin() {
        switch random.draw(below: 10) {
        case 0..<5: work(skewed: true)
        case 5..<7: changeOrder()
        default:
            let index = random.draw(below: numbers.count)
            agents.append(.command(index, random.pick(NumberTask.allCases), under: readOrder(), at: now))
        }
    }

    /// Returns the port order as a quorum read would return it. Commands on individual numbers use this view of the
    /// order.
    private func readOrder() -> PortRecord? {
        bug == .timeAlone ? order?.settled(at: now) : order
    }

    /// Simulates a node that reads the port order and starts any pending work on it.
    mutating func work(skewed: Bool) {
        guard let order else { return }
        let context = context(skewed: skewed)
        if order.settled(at: context.now) != order, bug != .timeAlone || !skewed {
            agents.append(.advance(AdvancePortOrder(context: context, step: .settle)))
        } else if order.state == .placing {
            let bind = BindNumber(
                context: context,
                order: order,
                gainingRecord: Self.record(of: Self.gaining),
                policy: Self.policy
            )
            agents.append(.binder(bind, next: 0, unbound: [:]))
        } else if let seen = readOrder(), seen.hasLooseEnds {
            agents.append(.tidier(seen, version: orderVersion, next: 0, at: context.now))
        }
    }

    private mutating func changeOrder() {
        let isLosing = random.chance(0.6)
        let some = random.chance(0.4) ? [random.pick(numbers).number] : nil
        let time = now.adding(milliseconds: random.pick([120_000, 3_600_000, 7 * 86_400_000]))
        let step: PortStep =
            isLosing
            ? random.pick([
                .approve(), .approve(), .approve(), .approve(), .reject(.notAuthorised), .dispute(.general),
                .move(to: time),
            ])
            : random.pick([.cancel, .move(to: time), .move(to: time), .resubmit()])
        let isWhole: Bool = !step.takesNumbers
        agents.append(
            .change(
                ChangePort(
                    context: context(Self.carrier(isLosing ? Self.losing : Self.gaining)),
                    step: step,
                    // Usually select only some of the numbers, because an action on the whole order usually leaves
                    // little to test in the rest of the run.
                    numbers: isWhole
                        ? nil
                        : step == .approve() || step == .dispute(.general)
                            ? some : some ?? [random.pick(numbers).number],
                    policy: Self.policy,
                    calendar: Self.calendar
                )
            )
        )
        if bug == .freedFirst, let order, step == .cancel, let first = numbers.first {
            var left = order
            left.state = .cancelled
            left.asked = []
            left.agreed = []
            write(SettleNumber(context: context(), order: left).decide(current: first, version: 2), to: 0)
        }
    }

    // MARK: - Steps

    /// Applies an agent's next change.
    mutating func step(_ place: Int) {
        let agent = agents.remove(at: place)
        switch agent {
        case .change(let change): write(change.decide(current: order, version: orderVersion))
        case .advance(let advance): write(advance.decide(current: order, version: orderVersion))
        case .binder(let bind, let next, let unbound): step(bind, next, unbound)
        case .tidier(let seen, let version, let next, let time):
            let context = context(skewed: false)
            guard next < numbers.count else {
                return write(
                    AdvancePortOrder(context: context, step: .tidy(version: version))
                        .decide(current: order, version: orderVersion)
                )
            }
            // Use the clock of the node that read the order.
            var settle = SettleNumber(context: context, order: seen)
            settle.context.now = time
            if bug != .notCopied || seen.fate(of: numbers[next].number) != .waits {
                write(settle.decide(current: numbers[next], version: 2), to: next)
            }
            agents.append(.tidier(seen, version: version, next: next + 1, at: time))
        case .command(let index, let task, let seen, let time):
            let command = command(task, index)
            let current = numbers[index]
            let decision =
                bug == .unguarded
                ? command(current, 2) : NumberRecord.decide(current, 2, at: time, under: seen, by: command)
            write(decision, to: index)
        }
    }

    private mutating func step(_ bind: BindNumber, _ next: Int, _ unbound: [String: [TelephoneNumber]]) {
        guard next < numbers.count else {
            let ask = AdvancePortOrder(context: context(), step: .ask(without: unbound))
            return write(ask.decide(current: order, version: orderVersion))
        }
        var unbound = unbound
        let decision = NumberRecord.decide(numbers[next], 2, at: now, under: order, by: bind.decide)
        if case .refuse(let refusal) = decision { unbound[refusal.code, default: []].append(numbers[next].number) }
        write(decision, to: next)
        agents.append(.binder(bind, next: next + 1, unbound: unbound))
    }

    private mutating func command(
        _ task: NumberTask,
        _ index: Int
    ) -> (NumberRecord?, UInt64) -> Decision<NumberRecord> {
        let (context, number) = (context(), numbers[index].number)
        switch task {
        case .suspend: return SuspendNumber(context: context, number: number).decide
        case .resume: return ResumeNumber(context: context, number: number).decide
        case .release:
            return ReleaseNumber(context: context, number: number, gusi: Identifier(high: 3, low: 3)).decide
        case .lock: return LockNumber(context: context, number: number, locks: .registryPort).decide
        case .port:
            return HandOverNumber(
                context: context,
                number: number,
                gaining: Self.third,
                gainingRecord: Self.record(of: Self.third)
            ).decide
        }
    }

    private mutating func write(_ decision: Decision<PortRecord>) {
        guard case .write(let next) = decision else { return }
        order = next
        orderVersion += 1
    }

    private mutating func write(_ decision: Decision<NumberRecord>, to index: Int) {
        guard case .write(let next) = decision else { return }
        // When a write unbinds a number from the port order, the order determines the number's outcome, even if that
        // write also makes other changes.
        if numbers[index].boundOrder != nil, next.boundOrder == nil {
            let isHandedOver = next.port?.gaining == Self.third
            let hasMoved = next.portedFrom == (isHandedOver ? Self.gaining : Self.losing)
            endings[index] = hasMoved ? .moved : .stayed
        }
        numbers[index] = next
    }
}
