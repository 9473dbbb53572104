import Numbering
import Wire

extension AccountRecord {
    /// Commands treat an erased account as missing: the account cannot be enabled again, and its email address is
    /// available for a new account.
    static func guarding(_ command: Command<Self>, at now: Timestamp) -> Command<Self> {
        Command(key: command.key) { command.decide($0?.isErased == true ? nil : $0, $1) }
    }
}

extension Accounts {
    /// Returns the history of an erased account if the caller is allowed to erase that account. Returns `nil` in every
    /// other case.
    package func history(ofErased mail: MailAddress, _ window: HistoryWindow, caller: Caller)
        async throws(RequestFailure) -> RecordHistory?
    {
        guard let account = records.tables.account(mail)?.record, account.isErased,
            caller.role.mayAdminister(account.role),
            records.denial(of: account.administration, caller: caller, resource: account.resource) == nil
        else { return nil }
        return try await records.history(at: RegisterKeys.key(mail), window, caller) { (stored: AccountRecord?) in
            .init(ocn: stored?.ocn)
        }
    }
}
