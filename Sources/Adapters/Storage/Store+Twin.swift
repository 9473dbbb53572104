import Replication

extension Store {
    /// Copies this store into another node's new store at the same positions. On one file system this is instant,
    /// because the two share their table files. For benchmarks, before either node has run.
    ///
    /// This closes `twin`, which must never have held anything, because its promises would be lost (safety rule 14).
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
