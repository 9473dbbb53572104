public import Paxos
public import Replication

/// Identifies the store in a directory. The identity is written when the directory is formatted and never changes.
public struct StoreIdentity: Hashable, Sendable, CustomStringConvertible {
    /// The layout of directory and rows that this program writes. It converts a store of format 1 on opening it.
    public static let currentFormat: UInt32 = 2

    /// The cluster ID, such as a UUID. The ID has 1 to 64 letters, digits and hyphens.
    public let clusterID: String
    public let node: NodeID
    /// The store's ID, which is generated randomly when the directory is formatted. Paxos votes and replication cursors
    /// are tied to this ID.
    public let store: StoreID

    public init(clusterID: String, node: NodeID, store: StoreID) {
        precondition(StoreIdentity.isValid(clusterID), "a cluster ID is 1 to 64 letters, digits and hyphens")
        self.clusterID = clusterID
        self.node = node
        self.store = store
    }

    public var description: String { "cluster \(clusterID), node \(node.rawValue), store \(store)" }

    private static func isValid(_ clusterID: String) -> Bool {
        (1...64).contains(clusterID.utf8.count)
            && clusterID.utf8.allSatisfy { byte in
                switch byte {
                case UInt8(ascii: "a")...UInt8(ascii: "z"), UInt8(ascii: "A")...UInt8(ascii: "Z"),
                    UInt8(ascii: "0")...UInt8(ascii: "9"), UInt8(ascii: "-"):
                    true
                default: false
                }
            }
    }
}

// MARK: - As text

extension StoreIdentity {
    private static let title = "e164.space store"

    var text: String { text(format: Self.currentFormat) }

    /// The five lines of the `identity` file. The format version comes before any line that a later format might
    /// change.
    func text(format: UInt32) -> String {
        """
        \(StoreIdentity.title)
        format \(format)
        cluster \(clusterID)
        node \(node.rawValue)
        store \(store)

        """
    }

    /// The result of parsing an identity file.
    enum Parsed {
        case identity(StoreIdentity)
        /// The file was written by a later version of this program.
        case newer(UInt32)
        case unreadable
    }

    static func parse(_ text: String) -> Parsed {
        let lines = text.split(separator: "\n")
        guard lines.count >= 2, lines[0] == title, let format = field("format", in: lines[1]).flatMap({ UInt32($0) })
        else { return .unreadable }
        guard format <= currentFormat else { return .newer(format) }
        guard
            lines.count == 5,
            let clusterID = field("cluster", in: lines[2]).map(String.init), isValid(clusterID),
            let node = field("node", in: lines[3]).flatMap({ UInt64($0) }).flatMap(NodeID.init(checking:)),
            let store = field("store", in: lines[4]).flatMap({ UInt64($0, radix: 16) })
        else { return .unreadable }
        return .identity(StoreIdentity(clusterID: clusterID, node: node, store: StoreID(store)))
    }

    private static func field(_ name: String, in line: Substring) -> Substring? {
        guard line.hasPrefix(name + " ") else { return nil }
        return line.dropFirst(name.utf8.count + 1)
    }
}
