/// Caches how an operation can react to the replies in flight, for every combination of replies seen so far.
struct DeliveryTable {
    /// One sequence of replies that causes an operation to take an action.
    struct Delivery {
        /// The operation's resulting state and effect.
        let result: StepTable.Result
        /// The replies that the operation received, in order.
        let path: [(voter: Int, reply: UInt32)]
    }

    private var deliveries: [Delivery] = []
    /// Maps (operation, inboxes) to (first delivery, count).
    private var ranges = StepTable()
    private var inboxes = Interner<[UInt32]>()
    private var inboxSteps = StepTable()

    subscript(place: Int) -> Delivery { deliveries[place] }

    init() {
        _ = inboxes.intern([])
    }

    /// Returns the ID of the list that results from appending one voter's set of replies to the list with ID `number`.
    mutating func inboxes(_ number: UInt32, adding set: UInt32) -> UInt32 {
        if let known = inboxSteps.find(state: number, input: set) { return known.state }
        let result = StepTable.Result(state: inboxes.intern(inboxes[number] + [set]).number, effect: 0)
        inboxSteps.insert(state: number, input: set, result)
        return result.state
    }

    /// Returns each voter's set of replies, in voter order.
    func sets(in inboxes: UInt32) -> [UInt32] { self.inboxes[inboxes] }

    func find(operation: UInt32, inboxes: UInt32) -> Range<Int>? {
        guard let known = ranges.find(state: operation, input: inboxes) else { return nil }
        return Int(known.state)..<Int(known.state) + Int(known.effect)
    }

    mutating func insert(operation: UInt32, inboxes: UInt32, _ found: [Delivery]) -> Range<Int> {
        let first = deliveries.count
        deliveries += found
        let range = StepTable.Result(state: UInt32(first), effect: UInt32(found.count))
        ranges.insert(state: operation, input: inboxes, range)
        return first..<deliveries.count
    }
}
