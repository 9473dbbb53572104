/// What lets an import accept a row whose values may be right as they are.
@nonexhaustive(warn)
public enum RowRemedy: String, CaseIterable, Sendable {
    /// Allocate the number from the open pool first.
    case allocateFirst
    case addCustomers
    case keepReachability
}
