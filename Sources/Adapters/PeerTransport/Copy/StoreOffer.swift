public import Paxos
public import Replication

/// Decides which peers get a copy of this node's store, and provides its bytes.
public protocol StoreOffer: Sendable {
    /// Returns why a peer can't have a copy, or `nil` if it can. This is asked again before each piece is sent.
    func refusal(for node: NodeID, store: StoreID, program: PeerProgram?) -> String?

    /// Makes a copy, and returns a function that returns its next bytes, or none at the end. Both may block.
    func open(for node: NodeID) throws -> () throws -> [UInt8]
}
