import Paxos

/// The members of the cluster in one epoch: voters, and learners that replicate all data but do not vote.
///
/// The membership of epoch e+1 is the value of an ordinary register, chosen by the voters of epoch e
/// (`docs/internals/PROTOCOL.md`, "Membership"). A node ID is permanently bound to one store.
public struct Membership: Hashable, Sendable {
    public struct Member: Hashable, Sendable {
        public let node: NodeID
        public let store: StoreID
        public var isVoter: Bool
        /// The `host:port` address that peers connect to. This module does not interpret the address, but the address
        /// must not contain spaces.
        public fileprivate(set) var peer: String
        /// The URL that clients use. This module does not interpret the URL, but the URL must not contain spaces.
        public fileprivate(set) var api: String
        /// `nil` unless the cluster is shared.
        package var owner: Owner?

        public init(node: NodeID, store: StoreID, isVoter: Bool = true, peer: String = "-", api: String = "-") {
            self.node = node
            self.store = store
            self.isVoter = isVoter
            self.peer = peer
            self.api = api
        }
    }

    /// The company that runs a node, and the fingerprint of the node's public key. This module does not interpret either,
    /// but they must not contain spaces.
    public struct Owner: Hashable, Sendable {
        package let company: String
        package let key: String

        package init(company: String, key: String) {
            self.company = company
            self.key = key
        }
    }

    /// The most members at a time. Every node connects to every other, and tells it about all of them.
    public static let memberLimit = 63

    public let epoch: UInt32
    /// The voters and learners, sorted by node ID.
    public let members: [Member]
    /// The previous epoch's voters, whose acceptances must be carried over into this epoch. The list is sorted by node
    /// ID, and is empty in the first epoch.
    public let previous: [Member]
    /// The largest node ID ever assigned. A new node must use a larger ID.
    public let largestNode: NodeID
    public let quorum: Quorum

    /// Creates the membership of one epoch.
    ///
    /// - Parameters:
    ///   - epoch: The epoch number, starting at 1.
    ///   - members: The nodes, including at least one voter. No node or store may appear twice.
    ///   - previous: The previous epoch's voters.
    ///   - largestNode: The largest node ID in any earlier epoch, or `nil` in the first epoch.
    public init(epoch: UInt32, members: [Member], previous: [Member] = [], largestNode: NodeID? = nil) {
        precondition(epoch > 0, "epochs count from 1")
        self.epoch = epoch
        self.members = members.sorted { $0.node < $1.node }
        self.previous = previous.sorted { $0.node < $1.node }
        let largest = (members + previous).map(\.node).max() ?? NodeID(1)
        self.largestNode = max(largest, largestNode ?? largest)
        quorum = Quorum(voters: members.filter(\.isVoter).map(\.node))
    }

    public func member(_ node: NodeID) -> Member? { members.first { $0.node == node } }

    /// Whether the nodes belong to companies. Either every member has an owner, which never changes, or none has.
    package var isShared: Bool { members.contains { $0.owner != nil } }

    /// Every node that a member may need to contact: the current members and the previous epoch's voters.
    public var everybody: [Member] {
        members + previous.filter { member($0.node) == nil }
    }

    /// New addresses for some nodes.
    package typealias Moves = [NodeID: (peer: String, api: String)]

    /// Returns this membership with other addresses. A node is identified by its store, so they never affect safety.
    package func moving(_ moves: Moves) -> Membership {
        func moved(_ member: Member) -> Member {
            var member = member
            if let move = moves[member.node] { (member.peer, member.api) = move }
            return member
        }
        return Membership(
            epoch: epoch,
            members: members.map(moved),
            previous: previous.map(moved),
            largestNode: largestNode
        )
    }

    // MARK: - Register encoding

    private static let keyPrefix = "e"

    /// Returns the key of the register that holds the membership of `epoch`.
    public static func key(_ epoch: UInt32) -> RegisterKey { RegisterKey(keyPrefix + String(epoch)) }

    static func isKey(_ key: RegisterKey) -> Bool { key.kindByte == UInt8(ascii: "e") }

    /// A change that writes this membership to its epoch's register, unless that register already has a value.
    public var change: Change {
        let content = content
        return Change(remembered: nil) { base in base == nil ? content : nil }
    }

    /// The encoded register content: lines of space-separated fields.
    public var content: [UInt8] {
        var lines = ["epoch \(epoch)", "largest \(largestNode.rawValue)"]
        for member in members { lines.append("\(member.isVoter ? "voter" : "learner") \(member.words)") }
        for member in previous { lines.append("previous \(member.words)") }
        return Array((lines.joined(separator: "\n") + "\n").utf8)
    }

    /// Decodes the output of `content`. Returns `nil` if the bytes are not a valid membership.
    public init?(content: [UInt8]) {
        var epoch: UInt32?
        var largest: NodeID?
        var members: [Member] = []
        var previous: [Member] = []
        for line in String(decoding: content, as: UTF8.self).split(separator: "\n") {
            let words = line.split(separator: " ")
            switch words.first {
            case "epoch" where words.count == 2: epoch = UInt32(words[1])
            case "largest" where words.count == 2: largest = UInt64(words[1]).flatMap(NodeID.init(checking:))
            case "voter", "learner":
                guard let member = Member(words.dropFirst(), isVoter: words[0] == "voter") else { return nil }
                members.append(member)
            case "previous":
                guard let member = Member(words.dropFirst(), isVoter: true) else { return nil }
                previous.append(member)
            default: return nil
            }
        }
        guard let epoch, epoch > 0, let largest, members.contains(where: \.isVoter),
            Set(members.map(\.node)).count == members.count, Set(members.map(\.store)).count == members.count
        else { return nil }
        self.init(epoch: epoch, members: members, previous: previous, largestNode: largest)
    }
}

extension Membership.Member {
    fileprivate var words: String {
        "\(node.rawValue) \(store) \(peer) \(api)" + (owner.map { " \($0.company) \($0.key)" } ?? "")
    }

    fileprivate init?(_ words: ArraySlice<Substring>, isVoter: Bool) {
        let words = Array(words)
        guard words.count == 4 || words.count == 6, let number = UInt64(words[0]), let node = NodeID(checking: number),
            let store = UInt64(words[1], radix: 16)
        else { return nil }
        self.init(node: node, store: StoreID(store), isVoter: isVoter, peer: String(words[2]), api: String(words[3]))
        if words.count == 6 { owner = Membership.Owner(company: String(words[4]), key: String(words[5])) }
    }
}
