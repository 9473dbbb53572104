extension Hooks {
    private var finished: LogMark { LogMark(records: records, prefix: NotePrefix.finishedEvents.bytes) }

    /// Returns the stored position in this node's replication log through which no event remains to be sent.
    package func finishedPosition() async -> UInt64? { await finished.load() }

    /// Advances the stored position, unless the store can't take writes, and returns the one that is stored now.
    package func finish(through position: UInt64, after old: UInt64?) async -> UInt64? {
        await finished.advance(from: old, to: position)
    }
}
