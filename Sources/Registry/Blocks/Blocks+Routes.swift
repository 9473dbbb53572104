import Numbering
import Replication

/// Guards the numbers that have no LRN to keep when their block changes hands. Their digits then lead to the new holder.
extension Blocks {
    /// Tries changes, and returns them with what they do to calls. If the policy requires routes, a change that would take
    /// one away comes back as a refusal. `entailed` returns the other writes that some of the changes bring along.
    func guardingRoutes(
        _ commands: [Command<BlockRecord>],
        _ caller: Caller,
        entailing entailed: ([Command<BlockRecord>]) -> [Command<BlockRecord>] = { _ in [] }
    ) async throws(RequestFailure) -> (
        commands: [Command<BlockRecord>], impact: RouteImpact
    ) {
        let isRequired = records.tables.policy.porting.requiresRoute
        let (preview, all) = (ChangePreview(for: caller), commands + entailed(commands))
        if isRequired || commands.count == 1 || records.isBehind {
            for answer in await preview.observing({ await records.dryRun(all) }) {
                switch answer {
                case .done, .rejected, .unreadable: break
                case .unavailable(let reason): throw .unavailable(reason)
                case .unknown: throw .unavailable(.noQuorum)
                }
            }
        } else {
            // The result is only a warning, and a quorum read for each row would double the time of an import.
            await preview.observing {
                for command in all {
                    _ = command.observed.dryRun(.unchanged(records.registers.local(command.key)))
                }
            }
        }
        let impact = await routes.impact(of: preview)
        guard isRequired, impact.lost > 0 || !impact.isExact && commands.count > 1
        else { return (commands, impact) }
        guard commands.count > 1 else {
            let rule =
                "has \(RouteImpact.numbers(impact.lost)) that would be left without a route; give the block or the carrier an LRN first"
            return ([commands[0].refusing { _, _ in .notYet("block", rule) }], RouteImpact())
        }
        // Halving finds the few rows of a long list that are to blame.
        let half = commands.count / 2
        var first = try await guardingRoutes(Array(commands[..<half]), caller, entailing: entailed)
        let second = try await guardingRoutes(Array(commands[half...]), caller, entailing: entailed)
        first.impact.add(second.impact)
        return (first.commands + second.commands, first.impact)
    }
}
