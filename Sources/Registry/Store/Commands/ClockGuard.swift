import Numbering

/// Keeps a node whose clock is skewed from processing expirations.
struct ClockGuard: WriteGuard {
    func restricting<Record>(_ commands: [Command<Record>], in records: Records) -> [Command<Record>] {
        guard !records.isTimeCertain else { return commands }
        let isShared: Bool = records.knownCharter != nil
        return commands.map { command in
            command.refusing { current, next in
                // An expiration has become due between the record's last version and the time of the decision.
                if current?.isOvertaken(by: next.provenance.time) == true { return .clockOff }
                return isShared && Self.affectsOtherCompanies(next) ? .clockOff : nil
            }
        }
    }

    /// An operator must not use its clock to lock others out for years, to approve an expired proposal, or to move its
    /// administrators' acts out of the log.
    private static func affectsOtherCompanies(_ next: some StoredRecord) -> Bool {
        next.provenance.isByAdministrator || next is AccountRecord || next.provenance.trailingAttempts > 0
    }
}
