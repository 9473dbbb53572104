import Numbering
import Paxos

/// Tells which program this node and its connected peers run.
package protocol NodePrograms: Sendable {
    var own: NodeProgram { get }

    /// The fingerprint of the key that this node presents to its peers.
    var publicKey: String? { get }
    /// The public key of the CA that issued this node's certificate.
    var authorityKey: [UInt8]? { get }

    /// Returns the program of a peer, or `nil` if the peer is neither connected nor refused for its release.
    func program(of peer: NodeID) -> NodeProgram?
}

extension NodePrograms {
    public var publicKey: String? { nil }
    public var authorityKey: [UInt8]? { nil }
}

/// A cluster in which every node runs this program.
public struct SameProgram: NodePrograms {
    package let own = NodeProgram(level: .current)

    public init() {}

    package func program(of peer: NodeID) -> NodeProgram? { own }
}
