import Numbering
import Wire

/// An action that depends only on the number's own record. Both single and bulk requests use this type to build their
/// commands.
enum NumberAction: Sendable {
    /// Sets the given locks, or the lock that belongs to the caller's role if the value is `nil`.
    case lock(NumberLocks?)
    case unlock(NumberLocks?)
    case suspend
    case resume

    func command(on number: TelephoneNumber, _ context: CommandContext, isOnHold: Bool = false) -> Command<NumberRecord>
    {
        let key = RegisterKeys.key(number)
        let own = NumberLocks.own(of: context.caller.role)
        switch self {
        case .lock(let locks):
            return Command(key: key, decide: LockNumber(context: context, number: number, locks: locks ?? own).decide)
        case .unlock(let locks):
            var unlock = UnlockNumber(context: context, number: number, locks: locks ?? own)
            unlock.isOnHold = isOnHold
            return Command(key: key, decide: unlock.decide)
        case .suspend: return Command(key: key, decide: SuspendNumber(context: context, number: number).decide)
        case .resume: return Command(key: key, decide: ResumeNumber(context: context, number: number).decide)
        }
    }

    var refereedStep: RefereedAct.NumberStep? {
        switch self {
        case .lock(let locks): .lock(locks ?? .own(of: .systemAdministrator))
        case .unlock(let locks): .unlock(locks ?? .own(of: .systemAdministrator))
        case .resume: .resume
        case .suspend: nil
        }
    }

    /// Returns the `PortOrderExit` that this action uses to remove a number from its port order, or `nil` if the action
    /// never ends a port.
    func exit(_ portOrderBook: PortOrderBook, _ caller: Caller) -> PortOrderExit? {
        switch self {
        case .lock: PortOrderExit(portOrderBook, caller: caller)
        case .unlock, .suspend, .resume: nil
        }
    }
}

extension Numbers {
    /// Returns the numbers whose history shows a hold that the action lifts. If this node has not heard of a hold that the
    /// record doesn't show, the hold stays until the administrator repeats the request.
    func holds(liftedBy action: NumberAction, among list: [TelephoneNumber], _ caller: Caller) async -> Set<
        TelephoneNumber
    > {
        guard case .unlock(let locks?) = action, !locks.isDisjoint(with: .holds), caller.role == .systemAdministrator
        else { return [] }
        var held: Set<TelephoneNumber> = []
        for number in list where await Tenures.read(RegisterKeys.key(number), in: records).isHeldByUpdateLock {
            held.insert(number)
        }
        return held
    }

    func perform(
        _ action: NumberAction,
        on number: TelephoneNumber,
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> Versioned<NumberRecord> {
        let isOnHold = await holds(liftedBy: action, among: [number], request.caller).contains(number)
        let command = {
            action.command(on: number, self.records.context($0), isOnHold: isOnHold)
        }
        return try await records.refereed(request) { request in
            guard let exit = action.exit(portOrderBook, request.caller) else {
                return try await records.run(command(request))
            }
            return try await exit.run(command(request), on: number)
        } orPropose: { request in
            guard let step = action.refereedStep else { return nil }
            return try await records.motion(to: step, command(request))
        }
    }

    /// Runs one command for each number, concurrently, and reports each outcome.
    ///
    /// If a port order blocks a command, `exit` removes the number from that order. Without an `exit`, a blocked
    /// command is reported as rejected.
    func results(
        of commands: [Command<NumberRecord>],
        on numbers: [TelephoneNumber],
        exit: PortOrderExit? = nil
    ) async -> [JobReport.Result] {
        let results = zip(numbers, await records.runInBulk(commands)).map {
            JobReport.Result(number: $0, outcome: Jobs.outcome($1))
        }
        guard let exit else { return results }
        return await exit.rerun(commands, blockedIn: results)
    }
}
