/// Notes are keys without values, in which a node's background work keeps its progress. They are local, and are not
/// derived from the log. A note is never on disk before the writes that had been stored when it was added.
extension Store {
    /// Returns up to `limit` notes that begin with `prefix`, in byte order, from the first one at or after `first`.
    public func notes(prefix: [UInt8], from first: [UInt8], limit: Int) -> [[UInt8]] {
        reading { try $0.keys(of: .notes, prefix: prefix, from: first, limit: limit) }
    }

    /// Removes and adds notes in one write, which is not synced. Blocks on disk I/O.
    public func replaceNotes(_ old: [[UInt8]], with new: [[UInt8]]) {
        let open: OpenDatabase = database.open
        let batch = WriteBatch(open)
        for note in old { batch.delete(.notes, note) }
        for note in new { batch.put(.notes, note, []) }
        do throws(DatabaseError) {
            if !batch.isEmpty { try open.write(batch, synced: false) }
        } catch {
            failWriting(error)
        }
    }
}

extension OpenDatabase {
    /// Returns up to `limit` keys that begin with `prefix`, from the first one at or after `first`.
    func keys(of family: ColumnFamily, prefix: [UInt8], from first: [UInt8], limit: Int) throws(DatabaseError)
        -> [[UInt8]]
    {
        let range = KeyRange(first: first.precedes(prefix) ? prefix : first, end: KeyRange.successor(ofPrefix: prefix))
        guard !range.isEmpty else { return [] }
        let rows = RowIterator(self, family, from: range.first, to: range.end)
        var keys: [[UInt8]] = []
        while keys.count < limit, rows.isValid {
            keys.append([UInt8](rows.key))
            rows.next()
        }
        try rows.check()
        return keys
    }
}
