/// Says which job or import wrote a version, so that the log can show the job as one entry and an undo can find it.
package struct JobMark: Hashable, Sendable {
    /// When the job began. A retry of a request that has no job record begins again.
    package let start: Timestamp
    /// A hash of the job's ID and its carrier or customer. It has nothing of an administrator, whose address can be erased.
    package let digest: UInt64

    package init(start: Timestamp, digest: UInt64) { (self.start, self.digest) = (start, digest) }
}
