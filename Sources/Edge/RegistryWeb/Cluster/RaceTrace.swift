/// The messages that the nodes exchanged about one number, in the order in which they were sent.
package struct RaceTrace {
    package let messages: [TracedMessage]

    /// Joins the records of the nodes, which are keyed by node ID.
    ///
    /// A message is lost if its sender or its receiver recorded dropping it. `absent` are the nodes that were
    /// disconnected or down all the time. They get nothing, not even what is still on its way.
    package init(_ records: [UInt16: [TracedMessage]], absent: Set<UInt16> = []) {
        var sent = records.flatMap { node, own in own.filter { $0.from == node } }
            .sorted { ($0.microseconds, $0.from, $0.to) < ($1.microseconds, $1.from, $1.to) }
        for dropped in records.flatMap({ node, own in own.filter { $0.from != node } }) {
            let index = sent.firstIndex {
                !$0.isLost
                    && ($0.from, $0.to, $0.kind, $0.ballot) == (dropped.from, dropped.to, dropped.kind, dropped.ballot)
            }
            if let index { sent[index].isLost = true }
        }
        for index in sent.indices where absent.contains(sent[index].to) { sent[index].isLost = true }
        messages = sent
    }

    /// One of the two requests of a race.
    package struct Runner: Sendable {
        package enum Outcome: Sendable {
            case won
            /// Another carrier has the number.
            case taken
            /// The node was disconnected from its peers.
            case disconnected
            case unreachable
            case failed
        }

        var company: String
        var node: UInt16
        var outcome: Outcome

        package init(company: String, node: UInt16, outcome: Outcome) {
            self.company = company
            self.node = node
            self.outcome = outcome
        }
    }

    /// Says why the race ended as it did, in a cluster of `size` nodes.
    package func verdict(on runners: [Runner], size: Int) -> [String] {
        let winner = runners.first { $0.outcome == .won }
        let opening = winner.map { victory(of: $0, majority: size / 2 + 1) } ?? ["Neither carrier won."]
        return opening + runners.filter { $0.outcome != .won }.map { defeat(of: $0, by: winner) }
    }

    private func victory(of winner: Runner, majority: Int) -> [String] {
        let announced = messages.filter { $0.kind == "chosen" }
        guard let chosen = announced.first(where: { $0.from == winner.node }) ?? announced.first else {
            return ["\(winner.company) won because a majority of the nodes accepted its request."]
        }
        var acceptors = Set(
            messages.prefix { $0 != chosen }.filter {
                $0.kind == "accepted" && $0.ballot == chosen.ballot && !$0.isLost
            }
            .map(\.from)
        )
        // A node's own acceptance is no message, so it is known only if the majority needed it.
        if acceptors.count < majority { acceptors.insert(chosen.from) }
        let names = acceptors.sorted().map { "n\($0)" }
        let who =
            names.count < majority || names.count == 1
            ? "" : " (\(names.dropLast().joined(separator: ", ")) and \(names[names.count - 1]))"
        let fact = "\(winner.company) won because a majority of the nodes\(who) accepted its request."
        guard chosen.from != winner.node else { return [fact, "Its ballot was \(chosen.ballot)."] }
        return [
            fact,
            "A node had already accepted it when n\(chosen.from) asked for promises, so n\(chosen.from) had to finish that "
                + "request before its own, with ballot \(chosen.ballot).",
        ]
    }

    private func defeat(of loser: Runner, by winner: Runner?) -> String {
        let (node, asked) = ("n\(loser.node)", "\(loser.company) asked n\(loser.node)")
        switch loser.outcome {
        case .disconnected: return "\(asked), which was disconnected and couldn't reach a majority."
        case .unreachable: return "\(asked), which didn't respond."
        case .failed, .won: return "\(asked), which couldn't allocate the number."
        case .taken: break
        }
        guard let winner else { return "\(asked), which found that the number was already taken." }
        guard winner.node != loser.node else {
            return "\(asked) too, but came second. A node handles the requests for a number one at a time."
        }
        if let refusal = messages.first(where: { $0.to == loser.node && !$0.refused.isEmpty && !$0.isLost }) {
            return "\(asked), whose ballot \(refusal.refused) was refused because n\(refusal.from) had already seen "
                + "ballot \(refusal.ballot). Then \(node) learned that the number was taken."
        }
        let proposals = ["prepare", "prepare-range", "accept"]
        guard let attempt = messages.first(where: { $0.from == loser.node && proposals.contains($0.kind) }) else {
            return "\(asked), which learned that the number was taken before it proposed anything."
        }
        return "\(asked), which tried ballot \(attempt.ballot) and learned that the number was taken. "
            + "Once a majority has accepted a request, not even a higher ballot can replace it."
    }
}
