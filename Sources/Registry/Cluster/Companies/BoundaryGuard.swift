import Numbering

/// Keeps the administrators of one member company from changing what is another's, or what needs a vote.
struct BoundaryGuard: WriteGuard {
    func restricting<Record>(_ commands: [Command<Record>], in records: Records) -> [Command<Record>] {
        records.mayHaveSealedValues ? commands.map(\.withinBoundary) : commands
    }
}

extension Command {
    /// A variant of this command that writes only what its author's company may decide alone.
    var withinBoundary: Command {
        refusing { current, next in
            switch next.provenance.boundary.map({ AuthorizationTable.clearance(from: current, to: next, within: $0) }) {
            case nil, .alone?: nil
            case .vote?: .denied(.needsVote)
            case .refused?: .denied(.otherOCN)
            }
        }.cleared
    }

    /// A variant of this command for a write that has been judged.
    var cleared: Command {
        Command(key: key, routeRule: routeRule) { [decide] current, version in
            let decision = decide(current, version)
            guard case .write(var next) = decision, next.provenance.boundary != nil else { return decision }
            next.provenance.boundary = nil
            return .write(next)
        }
    }
}
