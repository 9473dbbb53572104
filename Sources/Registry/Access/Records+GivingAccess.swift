import Numbering

extension Records {
    /// Returns a command that gives no access to a carrier that no company lists. No key would seal what is stored with
    /// it, and any company could have made it. A caller that is about to end gives no access at all, or it would outlive
    /// that. `givesAccess` tells such a write from others, and `carrier` says whose the record is.
    func guardingAccess<Record>(
        _ command: Command<Record>,
        by caller: Caller,
        carrier: @escaping @Sendable (Record) -> OCN?,
        givesAccess: @escaping @Sendable (Record?, Record) -> Bool = { _, _ in true }
    ) async throws(RequestFailure) -> Command<Record> {
        guard isShared, let charter = try await charter() else { return command }
        let isEnding: Bool = SharedCredentials(self)?.all.names.contains(caller.actor) == true
        return command.refusing { [tables] old, new in
            guard givesAccess(old, new) else { return nil }
            if isEnding {
                let rule: String = "ends once every node is upgraded, because another company may have it. Use another"
                return .invalid("credential", "", rule)
            }
            guard let ocn = carrier(new), charter.company(of: ocn) == nil else { return nil }
            guard tables.ocn(ocn) != nil else { return .ocnUnknown(ocn) }
            let rule: String =
                "must belong to a member company first. List it with all the company's other carriers (`e164 company update`)"
            return .invalid("ocn", ocn.description, rule)
        }
    }
}
