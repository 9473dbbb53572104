/// The progress of a requested check of the checksums in a node's files.
public struct FileCheckReport: Sendable {
    package var isRunning = true
    package var files = 0
    package var checked = 0
    /// Why the check ended early without finding damage.
    package var problem: String?

    package init() {}
}
