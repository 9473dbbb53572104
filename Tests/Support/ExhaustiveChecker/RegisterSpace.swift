import Paxos
import Simulation

/// The reachable states of a `RegisterModel`, generated on demand.
///
///     state  --(an operation begins, retries, or acts on replies)-->
///            --(a voter takes a request, adopts, syncs, crashes)  -->  state'
///
/// A state is a few numbers, each of which identifies an interned value built from production types. Steps are
/// memoized: the production function runs only once for each (value, input) pair.
struct RegisterSpace {
    /// Cached facts about a voter state.
    struct VoterFacts {
        /// The voter will never vote for a ballot lower than this one, even after a crash.
        let promised: ModelCatalog.Rank
        /// The voter will never newly accept this ballot or a lower one, even after a crash.
        let accepted: ModelCatalog.Rank
        let acceptedProposal: UInt32
        let residents: UInt32
        let isUnsynced: Bool
        let hasVotes: Bool
        /// An ID that is the same for voter states that differ only in the replies they have sent.
        let core: UInt32
        /// The operations for which the voter has sent or is holding a reply, one bit each.
        let addressees: UInt32
    }

    /// Cached facts about an operation state.
    struct OperationFacts {
        enum Stage: UInt8 {
            case waiting, reading, preparing, accepting, idle, ended
        }

        let stage: Stage
        let rank: ModelCatalog.Rank
        let hasAttempts: Bool
        let isBegun: Bool
        let known: UInt32
    }

    let model: RegisterModel
    let layout: ModelLayout
    var catalog = ModelCatalog()

    var voters = Interner<ModelVoter>()
    var voterFacts: [VoterFacts] = []
    /// For each voter state and operation, the set of replies in the network.
    var voterInboxes: [UInt32] = []
    var deliveryTable = DeliveryTable()
    var voterEffects = Interner<VoterEffect>()
    private var voterCores = Interner<ModelVoter>()
    private var voterSteps = StepTable()
    /// Maps (voter, set of inputs) to the voter's state after it has sent every reply that doesn't change its state.
    private var answerSteps = StepTable()

    var operations = Interner<ModelOperation>()
    var operationFacts: [OperationFacts] = []
    var operationEffects = Interner<OperationEffect>()
    private var operationSteps = StepTable()

    /// The interned sets of requests in the network and of chosen proposals.
    var sets = Interner<NumberSet>()
    private var setSteps = StepTable()

    /// The first violation found in the current step.
    var finding: Finding?
    /// The result of `expand`.
    var expansion = Expansion()
    /// The `names` argument of the current `expand` call.
    var names: [Int]?
    /// The replies that an operation has just acted on. Used only for descriptions.
    var heard: [(voter: Int, reply: UInt32)] = []

    init(model: RegisterModel) {
        self.model = model
        self.layout = ModelLayout(voters: model.voters, operations: model.operations.count)
        // Reserve ID 0 for "no effect" and for the empty set.
        _ = voterEffects.intern(VoterEffect())
        _ = operationEffects.intern(.none)
        _ = sets.intern(NumberSet())
    }

    /// Returns the initial state.
    mutating func firstState() -> ModelState {
        var state = ModelState()
        for voter in 0..<layout.voters {
            var residents: UInt32 = 0
            if model.placement == .together {
                for operation in model.operations.indices where operation % model.voters == voter {
                    residents |= 1 << UInt32(operation)
                }
            }
            state[voter] = number(of: ModelVoter(residents: residents))
        }
        for operation in model.operations.indices {
            state[layout.operation(operation)] = number(of: ModelOperation(index: operation, model: model))
        }
        state[layout.crashesLeft] = UInt32(model.crashes)
        return state
    }

    // MARK: - Steps by number

    /// Returns the result of applying `input` to voter state `number`.
    mutating func voterStep(_ number: UInt32, _ input: VoterInput) -> StepTable.Result {
        let code = input.code
        if let known = voterSteps.find(state: number, input: code) { return known }
        var voter = voters[number]
        let effect = voter.step(input, model: model, catalog: &catalog)
        let result = StepTable.Result(state: self.number(of: voter), effect: voterEffects.intern(effect).number)
        voterSteps.insert(state: number, input: code, result)
        return result
    }

    /// Returns the state that the voter in state `number` reaches by replying to each of `inputs` (a set of input
    /// codes). Inputs that would do more than produce a reply are skipped.
    mutating func answerStep(_ number: UInt32, inputs: UInt32) -> UInt32 {
        if let known = answerSteps.find(state: number, input: inputs) { return known.state }
        var answered = number
        for code in sets[inputs].numbers {
            let result = voterStep(answered, VoterInput(answerable: code))
            let isAnswerOnly = voterFacts[Int(result.state)].core == voterFacts[Int(answered)].core
            // If replying to this input has a side effect, that effect is an invariant violation. Skip the input here,
            // so that an explicit step reports the violation.
            if isAnswerOnly, result.effect == 0 { answered = result.state }
        }
        answerSteps.insert(state: number, input: inputs, StepTable.Result(state: answered, effect: 0))
        return answered
    }

    /// Returns the result of applying `input` to operation state `number`.
    mutating func operationStep(_ number: UInt32, _ input: OperationInput) -> StepTable.Result {
        let code = input.code
        if let known = operationSteps.find(state: number, input: code) { return known }
        var operation = operations[number]
        let effect = operation.step(input, model: model, catalog: &catalog)
        let result = StepTable.Result(
            state: self.number(of: operation),
            effect: operationEffects.intern(effect).number
        )
        operationSteps.insert(state: number, input: code, result)
        return result
    }

    /// Returns the ID of the set that results from adding `member` to, or removing it from, the set with ID `number`.
    mutating func set(_ number: UInt32, _ isMember: Bool, _ member: UInt32) -> UInt32 {
        let code = member << 1 | (isMember ? 1 : 0)
        if let known = setSteps.find(state: number, input: code) { return known.state }
        var changed = sets[number]
        if isMember { changed.insert(member) } else { changed.remove(member) }
        let result = StepTable.Result(state: sets.intern(changed).number, effect: 0)
        setSteps.insert(state: number, input: code, result)
        return result.state
    }

    // MARK: - Facts

    private mutating func number(of voter: ModelVoter) -> UInt32 {
        let (number, isNew) = voters.intern(voter)
        guard isNew else { return number }
        var promised = voter.acceptor.promised
        var accepted = voter.acceptor.accepted?.ballot ?? .zero
        let proposal = catalog.number(of: voter.acceptor.accepted)
        if model.crashes > 0 {
            promised = min(promised, voter.restartedAcceptor(bug: model.bug).promised)
            accepted = min(accepted, voter.disk.accepted?.ballot ?? .zero)
        }
        var addressees: UInt32 = 0
        for reply in voter.replies.numbers + voter.held.replies.numbers {
            addressees |= 1 << catalog.replyOperations[Int(reply)]
        }
        var core = voter
        core.replies = NumberSet()
        core.held.replies = NumberSet()
        voterFacts.append(
            VoterFacts(
                promised: ModelCatalog.rank(promised),
                accepted: ModelCatalog.rank(accepted),
                acceptedProposal: proposal,
                residents: voter.residents,
                isUnsynced: voter.isUnsynced,
                hasVotes: !voter.votes.isEmpty,
                core: voterCores.intern(core).number,
                addressees: addressees
            )
        )
        for operation in 0..<layout.operations {
            var inbox = NumberSet()
            for reply in voter.replies.numbers where catalog.replyOperations[Int(reply)] == UInt32(operation) {
                inbox.insert(reply)
            }
            voterInboxes.append(sets.intern(inbox).number)
        }
        return number
    }

    private mutating func number(of operation: ModelOperation) -> UInt32 {
        let (number, isNew) = operations.intern(operation)
        guard isNew else { return number }
        let stage: OperationFacts.Stage =
            switch (operation.stage, operation.proposer.phase) {
            case (.waiting, _): .waiting
            case (.reading, _): .reading
            case (.proposing, .preparing): .preparing
            case (.proposing, .accepting): .accepting
            case (.proposing, .idle): .idle
            case (.ended, _): .ended
            }
        operationFacts.append(
            OperationFacts(
                stage: stage,
                rank: ModelCatalog.rank(operation.proposer.ballot ?? .zero),
                hasAttempts: operation.attemptsLeft > 0,
                isBegun: operation.isBegun,
                known: operation.known
            )
        )
        return number
    }
}
