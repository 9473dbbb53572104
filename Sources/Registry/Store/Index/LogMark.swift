import Replication

/// How far some work has come in this node's replication log. It is a note, so it survives a restart.
struct LogMark {
    let records: Records
    /// What precedes the position in the note.
    let prefix: [UInt8]

    private static func note(_ prefix: [UInt8], _ position: UInt64) -> [UInt8] { prefix + "\(position)".utf8 }

    /// Returns the stored position, and removes the other notes that start with `scope`, or else with the prefix.
    ///
    /// Callers remember the result, because the scan has to step over all the deleted marks.
    func load(clearing scope: [UInt8]? = nil) async -> UInt64? {
        let notes = await records.stored.scan(notes: scope ?? prefix).first(16)
        let position = notes.filter { $0.starts(with: prefix) }
            .compactMap { UInt64(String(decoding: $0.dropFirst(prefix.count), as: UTF8.self)) }.max()
        let others = notes.filter { $0 != position.map { Self.note(prefix, $0) } }
        if !others.isEmpty, records.hasRoom { await records.stored.replaceNotes(others, with: []) }
        return position
    }

    /// Moves the mark forward, unless the store can't take writes. Returns where it is now.
    func advance(from old: UInt64?, to position: UInt64) async -> UInt64? {
        guard old.map({ position > $0 }) ?? true, records.hasRoom else { return old }
        await records.stored.replaceNotes(
            old.map { [Self.note(prefix, $0)] } ?? [],
            with: [Self.note(prefix, position)]
        )
        return position
    }
}

extension Records {
    /// Whether the store takes writes. A failed one would disable it.
    var hasRoom: Bool { status.storeTrouble == nil }
}
