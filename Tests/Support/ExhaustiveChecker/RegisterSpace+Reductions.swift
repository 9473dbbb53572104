extension RegisterSpace {
    /// Whether replies to a request can still affect its operation.
    func isActive(_ request: UInt32, in state: ModelState) -> Bool {
        let request = catalog.requestFacts[Int(request)]
        let operation = facts(of: Int(request.operation), in: state)
        return operation.rank == request.rank && operation.stage == (request.isAccept ? .accepting : .preparing)
    }

    /// Drops the replies to an operation that has moved to another phase. Production code ignores replies to an earlier
    /// phase.
    mutating func forgetReplies(to operation: Int, in state: inout ModelState) {
        guard model.reductions.contains(.deadMessages) else { return }
        let bit: UInt32 = 1 << UInt32(operation)
        for voter in 0..<layout.voters where voterFacts[Int(state[voter])].addressees & bit != 0 {
            apply(.forgetReplies(operation: UInt32(operation)), to: voter, of: &state)
        }
    }

    /// Drops requests that can no longer affect any voter or operation.
    ///
    /// Promised and accepted ballots never decrease (`Invariant.monotone`). If every voter would now refuse a request
    /// or treat it as a duplicate, the request can never have an effect again. Once a proposal's ACCEPT message is
    /// dropped, the proposal can gain no more votes.
    mutating func dropDeadRequests(from state: inout ModelState) {
        guard model.reductions.contains(.deadMessages) else { return }
        for request in sets[state[layout.wire]].numbers where !isActive(request, in: state) {
            let facts = catalog.requestFacts[Int(request)]
            var isDead = true
            for voter in 0..<layout.voters where isDead {
                isDead = isSettled(facts, at: voterFacts[Int(state[voter])])
            }
            guard isDead else { continue }
            state[layout.wire] = set(state[layout.wire], false, request)
            if facts.isAccept { forgetVotes(for: facts.proposal, in: &state) }
        }
    }

    private func isSettled(_ request: ModelCatalog.RequestFacts, at voter: VoterFacts) -> Bool {
        guard request.isAccept else { return request.rank <= voter.promised }
        // A vote that is not durable yet may still be counted.
        return !voter.isUnsynced && (request.rank < voter.promised || request.rank <= voter.accepted)
    }

    /// Makes every voter send the replies that don't change its state.
    mutating func answerEagerly(in state: inout ModelState) {
        guard model.reductions.contains(.eagerAnswers) else { return }
        var inputs: UInt32 = 0
        for request in sets[state[layout.wire]].numbers {
            let awaited = awaited(request, in: state)
            if awaited != .nothing { inputs = set(inputs, true, VoterInput.request(request, awaited: awaited).code) }
        }
        for operation in 0..<layout.operations where facts(of: operation, in: state).stage == .reading {
            inputs = set(inputs, true, VoterInput.read(operation: UInt32(operation)).code)
        }
        guard inputs != 0 else { return }
        for voter in 0..<layout.voters { state[voter] = answerStep(state[voter], inputs: inputs) }
    }

    /// Sorts the voters. The voters' identities don't matter as long as no other part of the state refers to a specific
    /// voter.
    ///
    /// - Returns: The previous position of each voter.
    mutating func sortVoters(of state: inout ModelState) -> ModelStep.Order {
        var order = ModelStep.Order.unsorted
        guard model.reductions.contains(.symmetricVoters) else { return order }
        for end in 1..<max(model.voters, 1) {
            var place = end
            while place > 0, state[place - 1] > state[place] {
                (state[place - 1], state[place]) = (state[place], state[place - 1])
                (order[place - 1], order[place]) = (order[place], order[place - 1])
                place -= 1
            }
        }
        return order
    }
}
