import Testing

/// Something that changes who has a number, or what is known about its owners. `Stage+Operations.swift` performs them.
enum OwnershipOperation: String, CaseIterable {
    /// Another carrier requests the number, and its carrier approves.
    case port
    /// Another carrier requests the number, and its carrier rejects.
    case failedPort
    /// The rejected port is resubmitted, and nobody answers for eight days.
    case resubmit
    /// A port order is placed, approved and completed.
    case order
    /// Both carriers reverse the latest port or order.
    case reversal
    /// The number's carrier is merged into another.
    case merger
    /// The same, but only the number's block.
    case partialMerger
    /// The rest of a carrier follows its block.
    case restMerger
    /// The other carrier of the latest port is merged into the third. Without a port, this is the opposite of `merger`.
    case rivalMerger
    /// The number goes to another customer.
    case customer
    /// The number is taken from its customer. If it has none, it gets one first.
    case customerLeaves
    /// The carrier changes the name of the first customer.
    case rename
    /// A subscriber accepts a new invitation and sets the caller name.
    case subscriber
    /// The subscriber replaces the email contact.
    case contact
    case release
    /// The number is quarantined, or its quarantine is lifted.
    case quarantine
    /// A legal hold is placed or lifted.
    case hold
    /// Each carrier erases what it can. So does an administrator, who overrides no legal hold.
    case erasure
    /// A day passes, and then a retention period of one day is applied.
    case retention
    /// The policy changes so that silence refuses a port and a port can be reversed for one day.
    case policy
    /// More time passes than any deadline allows, including the aging period.
    case wait

    // The remaining operations leave something open or are halves of the above. They are not part of the triples.

    /// Another carrier requests the number, and nobody answers yet.
    case request
    /// A port order is placed and approved, and is due in an hour.
    case openOrder
    /// Like `port`, `request` and `openOrder`, with an LRN, a caller name and one of the gaining carrier's customers.
    case routedPort, routedRequest, routedOrder
    /// The losing carrier asks for a reversal.
    case askBack
    /// The gaining carrier asks for a reversal.
    case offerBack
    /// The number's carrier is merged into the carrier that `port` would choose.
    case buyout
    /// An administrator stops the merger that is running.
    case stop
    /// The block's first holder allocates another number in it.
    case allocate

    static let main = Array(allCases.prefix { $0 != .request })

    /// How many seconds pass before the operation.
    var delay: Int { self == .wait ? 50 * 86_400 : self == .retention ? 86_400 + 60 : 0 }

    /// Whether the clock jumps in the middle of the operation, which no concurrent request would live through.
    var takesHours: Bool { self == .order || self == .resubmit }
}

/// An operation and the circumstances in which it runs. The description, such as `merger@dies3`, can be parsed again.
struct Step: CustomStringConvertible {
    enum Trouble {
        /// `@lagging`: on a node that has missed the previous step.
        case lagging
        /// `@hurried`: the next step follows before any background work is done or any notice is sent.
        case hurried
        /// `@dies3`: the node dies after that many writes, and the next step follows before another node takes over.
        case dies(afterWrites: Int)
        /// `@with:erasure:7`: at the same time as another operation on another node, interleaved by the seed.
        case with(OwnershipOperation, seed: UInt64)
    }

    let operation: OwnershipOperation
    let trouble: Trouble?

    init(_ operation: OwnershipOperation, _ trouble: Trouble? = nil) {
        self.operation = operation
        self.trouble = trouble
    }

    var description: String {
        switch trouble {
        case nil: "\(operation.rawValue)"
        case .lagging: "\(operation.rawValue)@lagging"
        case .hurried: "\(operation.rawValue)@hurried"
        case .dies(let writes): "\(operation.rawValue)@dies\(writes)"
        case .with(let other, let seed): "\(operation.rawValue)@with:\(other.rawValue):\(seed)"
        }
    }

    /// Parses steps that are separated by spaces.
    static func sequence(_ text: String) throws -> [Step] {
        func operation(_ name: Substring) throws -> OwnershipOperation {
            try #require(OwnershipOperation(rawValue: String(name)), "There is no operation named \(name).")
        }
        return try text.split(separator: " ").map { word in
            let parts = word.split { $0 == "@" || $0 == ":" }
            let first = try operation(parts[0])
            if parts.count == 1 { return Step(first) }
            if parts[1] == "lagging" { return Step(first, .lagging) }
            if parts[1] == "hurried" { return Step(first, .hurried) }
            if parts.count == 4, let seed = UInt64(parts[3]) {
                return Step(first, .with(try operation(parts[2]), seed: seed))
            }
            let writes = try #require(Int(parts[1].dropFirst("dies".count)), "\(word) is not a step.")
            return Step(first, .dies(afterWrites: writes))
        }
    }
}
