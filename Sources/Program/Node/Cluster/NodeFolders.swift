import Foundation

/// The node folders in a directory that `ClusterFiles.create` wrote.
///
/// A removed node's folder may hold its store, so it is marked with a file instead of being deleted.
public struct NodeFolders {
    private static let mark = "/removed"

    private let directory: String

    public init(in directory: String) {
        self.directory = directory
    }

    func folder(of node: Int) -> String { "\(directory)/node-\(node)" }

    private var nodes: [Int] {
        let names = (try? FileManager.default.contentsOfDirectory(atPath: directory)) ?? []
        return names.filter { $0.hasPrefix("node-") }.compactMap { Int($0.dropFirst("node-".count)) }.sorted()
    }

    /// All folders, sorted by node number.
    var all: [String] { nodes.map(folder) }

    /// The folders of the nodes that are not known to be removed, sorted by node number.
    var present: [String] { all.filter { !FileManager.default.fileExists(atPath: $0 + Self.mark) } }

    /// Moves every node's folder into another directory.
    func move(to other: String) throws {
        for node in nodes {
            try FileManager.default.moveItem(atPath: folder(of: node), toPath: NodeFolders(in: other).folder(of: node))
        }
    }

    /// Marks the folders of the nodes that `isRemoved` selects.
    public func markRemoved(where isRemoved: (_ node: Int) -> Bool) {
        for node in nodes where isRemoved(node) {
            let note = "Node \(node) was removed from the cluster. You can delete this directory.\n"
            // Without the mark, the node's certificate is merely listed and renewed for nothing.
            try? note.write(toFile: folder(of: node) + Self.mark, atomically: false, encoding: .utf8)
        }
    }
}
