import Replication

extension Store {
    /// Gives another node's new store all that this one holds, at the same positions and in no time: on one file system the two
    /// share their table files. For measurements, before either node has run.
    ///
    /// `twin`: Is closed by this. It must never have held anything, for what it promised would be gone (safety rule 14).
    package func copy(into twin: Store) throws(StoreError) {
        let held = twin.recover()
        guard held.feedSequence == 0, held.roundBound == 0 else { throw .notEmpty(twin.path, found: "records") }
        twin.close()
        do {
            try database.open.copy(over: twin.layout.database)
            let copy = try OpenDatabase(path: twin.layout.database, options: twin.options, creating: false)
            try copy.write(twin.identity)
        } catch {
            throw OpenedStore.refusal(error, twin.layout)
        }
    }
}
