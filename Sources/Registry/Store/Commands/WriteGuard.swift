/// A check that every command must pass, whichever service runs it. `Registry.guards` lists them all, in order.
protocol WriteGuard: Sendable {
    /// Returns variants of the commands that refuse what this guard forbids. They run on the replica's thread.
    func restricting<Record>(_ commands: [Command<Record>], in records: Records) -> [Command<Record>]

    /// Calls `attempt`, with whatever must be read or claimed around it. A trial writes nothing.
    func run<Record, Result: CommandResult>(
        _ commands: [Command<Record>],
        in records: Records,
        isTrial: Bool,
        _ attempt: ([Command<Record>]) async -> [Result]
    ) async -> [Result]
}

extension WriteGuard {
    func restricting<Record>(_ commands: [Command<Record>], in records: Records) -> [Command<Record>] { commands }

    func run<Record, Result: CommandResult>(
        _ commands: [Command<Record>],
        in records: Records,
        isTrial: Bool,
        _ attempt: ([Command<Record>]) async -> [Result]
    ) async -> [Result] {
        await attempt(commands)
    }
}

extension Records {
    /// Passes commands through the `run` of each guard, from the one at `position` on, and then to `attempt`.
    func guarding<Record, Result: CommandResult>(
        _ commands: [Command<Record>],
        isTrial: Bool = false,
        from position: Int = 0,
        _ attempt: ([Command<Record>]) async -> [Result]
    ) async -> [Result] {
        guard position < guards.count else { return await attempt(commands) }
        return await guards[position].run(commands, in: self, isTrial: isTrial) {
            await guarding($0, isTrial: isTrial, from: position + 1, attempt)
        }
    }

    /// Returns the commands as this node can run them now. If several guards refuse, the first one gives the reason.
    func restricted<Record>(_ commands: [Command<Record>]) -> [Command<Record>] {
        guards.reduce(commands) { $1.restricting($0, in: self) }
    }
}
