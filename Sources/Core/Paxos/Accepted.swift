/// The last version that an acceptor accepted for a register, and the ballot it was accepted under.
///
/// This is not proof that the version is chosen. That requires a quorum that holds the same ballot.
public struct Accepted: Hashable, Sendable {
    public let ballot: Ballot
    public let version: Version

    public init(ballot: Ballot, version: Version) {
        self.ballot = ballot
        self.version = version
    }
}
