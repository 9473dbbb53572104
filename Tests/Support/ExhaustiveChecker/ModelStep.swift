/// A compact record of a transition between two states. `RegisterSpace.text` turns the record into a description.
enum ModelStep {
    enum OperationEvent {
        case begins
        case timesOut
        case fallsBack
        case retries
        /// Replies arrived but have not triggered an action yet.
        case listens
        case sends(UInt32)
        case answers(UInt32)
    }

    case operation(Int, OperationEvent)
    case voter(Int, VoterInput)

    /// The position that each voter of a sorted state had before sorting.
    typealias Order = SIMD8<UInt8>
}

extension ModelStep.Order {
    /// The identity order.
    static let unsorted = ModelStep.Order(0, 1, 2, 3, 4, 5, 6, 7)
}
