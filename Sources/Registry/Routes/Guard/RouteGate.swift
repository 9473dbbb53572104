import Numbering
import Synchronization

/// The part of `RouteGuard` that runs on the replica's thread, where nothing may be looked up.
///
/// It notes the writes that can change a route, and holds back those that must be judged first. A verdict applies only to
/// exactly the write that was judged, so two requests can't each remove one of a number's two routes.
final class RouteGate: Sendable {
    enum Stage { case passed, held, judged }

    private struct Slot {
        var latest: (write: RouteWrite, stage: Stage)?
        var verdict: (write: RouteWrite, refusal: Refusal?)?
        /// The version that an earlier attempt of the request wrote.
        var retried: UInt64?
    }

    private let policy: PolicyInForce
    private let isWatched: Bool
    private let isCounting: Bool
    private let slots = Mutex<[Int: Slot]>([:])

    init(under policy: PolicyInForce, isWatched: Bool, isCounting: Bool) {
        (self.policy, self.isWatched, self.isCounting) = (policy, isWatched, isCounting)
    }

    func wrapping<Record>(_ command: Command<Record>, at position: Int) -> Command<Record> {
        guard command.isGuarded else { return command }
        return Command(key: command.key) { [self] current, version in
            let decision = command.decide(current, version)
            var write: RouteWrite?
            switch decision {
            // An earlier attempt of this very proposal may have made the write that is noted.
            case .repeated(_, let first?):
                if isWatched { slots.withLock { $0[position, default: Slot()].retried = first } }
                return decision
            case .repeated, .refuse: break
            // A merger is judged as a whole before it starts.
            case .write(let next):
                write = next.provenance.operation == .mergeCarriers ? nil : next.routeWrite(replacing: current)
            }
            return refusal(of: write, at: position, version: version).map { .refuse($0) } ?? decision
        }
    }

    /// Returns the commands' latest decisions that are at a stage, in order.
    func writes(_ stage: Stage) -> [RouteSurvey.Entry] {
        let found: [RouteSurvey.Entry] = slots.withLock { slots in
            slots.compactMap { position, slot in slot.latest.flatMap { $0.stage == stage ? (position, $0.write) : nil }
            }
        }
        return found.sorted { $0.cause < $1.cause }
    }

    var retries: [Int: UInt64] { slots.withLock { $0.compactMapValues { $0.latest == nil ? $0.retried : nil } } }

    func settle(_ held: [RouteSurvey.Entry], refusing refusals: [Int: Refusal]) {
        slots.withLock { slots in
            for (position, write) in held { slots[position] = Slot(verdict: (write, refusals[position])) }
        }
    }

    private func refusal(of write: RouteWrite?, at position: Int, version: UInt64) -> Refusal? {
        let stage: Stage? = write.flatMap(stage(of:))
        return slots.withLock { slots in
            guard let write, let stage else {
                slots[position]?.latest = nil
                return nil
            }
            if let verdict = slots[position]?.verdict, verdict.write == write {
                slots[position]?.latest = (write, .judged)
                return verdict.refusal
            }
            slots[position, default: Slot()].latest = (write, stage)
            // The caller sees this refusal only if the record keeps changing.
            return stage == .held ? .versionMismatch(current: version) : nil
        }
    }

    /// Returns `nil` if nobody needs to know what the write does.
    private func stage(of write: RouteWrite) -> Stage? {
        if RouteScope(write, under: policy) != nil { return .held }
        guard write.isDoubtful else { return isCounting ? .passed : nil }
        guard isCounting || isWatched && !write.isPort else { return nil }
        return write.isInherited ? .held : .passed
    }
}
