import Numbering

extension Records {
    /// Returns why a command would be refused on a record that was just read, or `nil` if it would be accepted. Pass
    /// `nil` as `entry` for a command that creates its record.
    ///
    /// Nothing is read or written, so a page can ask about each of its buttons instead of restating the rules.
    func refusal<Record>(
        for caller: Caller,
        on entry: Versioned<Record>?,
        _ command: (RegistryRequest) -> (Record?, UInt64) -> Decision<Record>
    ) -> Refusal? {
        // Expect the entry's version, as a form does, so that the limit on recent changes does not apply.
        let request = RegistryRequest(id: identifiers.requestID(), caller: caller, expectedVersion: entry?.version)
        guard case .refuse(let refusal) = command(request)(entry?.record, entry?.version ?? 0) else { return nil }
        return refusal
    }
}
