import Dispatch
import Foundation
import Replication
import Storage

/// A copy of the latest membership in a node's data directory, for `e164 doctor` and `cluster backup --from`.
///
/// `node.yaml` lists the members at the time when the node was created, and only the running node can open the store.
/// The node itself never reads this file.
package struct MembershipFile: Sendable {
    private let path: String
    private let queue = DispatchQueue(label: "space.e164.membership-file")

    package init(_ configuration: NodeConfiguration, beside path: String) {
        self.init(in: configuration.resolve(configuration.data, beside: path))
    }

    init(in dataDirectory: String) { path = dataDirectory + "/membership" }

    /// Returns `nil` if the node has not run yet, or if this user can't read its data directory.
    package func read() -> Membership? {
        FileManager.default.contents(atPath: path).flatMap { Membership(content: Array($0)) }
    }

    /// Writes the file in the background. If the write fails, the next start of the node repeats it.
    package func write(_ membership: Membership) {
        queue.async { [self] in
            guard read() != membership else { return }
            try? DurableFile.write(String(decoding: membership.content, as: UTF8.self), to: path)
        }
    }
}
