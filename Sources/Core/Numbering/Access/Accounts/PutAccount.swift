/// Creates an account, or updates its name, role, OCN and status.
///
/// System administrators manage all accounts, OCN managers manage their OCN's administrators, and each carrier manages
/// its customers' accounts. See `docs/concepts/ACCOUNTS.md`.
package struct PutAccount: Sendable {
    package var context: CommandContext
    package var mail: MailAddress
    package var name: String
    package var role: Role
    package var ocn: OCN?
    /// The carrier's entry in the OCN table, or `nil` if it has none.
    package var ocnRecord: OCNRecord?
    /// The customer that the account belongs to, if the role is `customer`.
    package var customer: CustomerID?
    package var isDisabled: Bool
    /// `nil` leaves it as it is, unless the account gets another role.
    package var isReadOnly: Bool?
    /// The values that the client originally sent, or `nil` if this command was not built by merging the client's
    /// values with the current record.
    ///
    /// Retries are recognized by the client's original values, because the merged values can differ if the record
    /// changes between retries.
    package var edit: [String?]?

    package init(
        context: CommandContext,
        mail: MailAddress,
        name: String,
        role: Role,
        ocn: OCN?,
        ocnRecord: OCNRecord?,
        customer: CustomerID? = nil,
        isDisabled: Bool = false
    ) {
        self.context = context
        self.mail = mail
        self.name = name
        self.role = role
        self.ocn = ocn
        self.ocnRecord = ocnRecord
        self.customer = customer
        self.isDisabled = isDisabled
    }

    /// Decides the outcome from the account's current record and version (`nil` and 0 if it has no record).
    package func decide(current: AccountRecord?, version: UInt64) -> Decision<AccountRecord> {
        context.decideOnce(operation, digest, in: current, version: version) { () throws(Refusal) in
            try refuse(
                refusal(replacing: current?.name) ?? refusal(by: current) ?? refusalOfGranting(current)
                    ?? context.mismatch(with: version, of: current?.provenance)
            )
            let provenance = context.provenance(of: operation, after: current?.provenance)
            var record =
                current
                ?? AccountRecord(
                    mail: mail,
                    name: name,
                    role: role,
                    ocn: ocn,
                    customer: customer,
                    createdAt: provenance.time,
                    provenance: provenance
                )
            if current?.role.isForAllCarriers != role.isForAllCarriers {
                record.company = role.isForAllCarriers ? context.caller.credential.company : nil
            }
            record.name = name
            record.role = role
            record.ocn = ocn
            record.customer = customer
            if isDisabled, !record.isDisabled {
                // Existing sessions must stay invalid if the account is enabled again.
                record.sessionGeneration &+= 1
                record.accessCode = nil
            }
            (record.isDisabled, record.isReadOnly) = (isDisabled, isReadOnly ?? (record.isReadOnly && role == .carrier))
            return .write(record)
        }
    }

    private var operation: Operation { AccountRecord.administration(of: role) }

    private var digest: RequestDigest {
        var digest = context.digest(of: operation)
        if let edit {
            for value in edit { digest.combine(private: value) }
            return digest
        }
        digest.combine(private: name)
        digest.combine(role.rawValue)
        digest.combine(ocn?.description)
        digest.combine(isDisabled ? "disabled" : "enabled")
        // Add the customer only when it is set, so that requests without a customer have the same digest as in older
        // releases.
        if let customer { digest.combine(customer.description) }
        if isReadOnly == true { digest.combine("read-only") }
        return digest
    }

    // MARK: - Refusals

    private func refusal(replacing formerName: String?) -> Refusal? {
        let caller = context.caller
        if let denial = context.denial(of: operation, resource: .init(ocn: ocn, account: mail)) {
            return denial
        }
        guard formerName != nil || !mail.isPseudonym else { return .invalid("mail", mail.text, MailAddress.rule) }
        guard role != .subscriber else {
            return .invalid("role", role.rawValue, "applies only to numbers, not to accounts")
        }
        guard caller.role.mayAdminister(role) else {
            return .invalid("role", role.rawValue, "cannot be granted by this caller")
        }
        guard isReadOnly != true || role == .carrier else {
            return .invalid("readOnly", "true", "applies only to the role carrier")
        }
        guard (ocn == nil) == role.isForAllCarriers else {
            return .invalid(
                "ocn",
                ocn?.description ?? "",
                "must identify a carrier; omit it for administrators and auditors"
            )
        }
        guard customer?.ocn == (role == .customer ? ocn : nil) else {
            return .invalid(
                "customer",
                customer?.description ?? "",
                "must be one of the carrier's customers, and applies only to the customer role"
            )
        }
        // An inactive OCN keeps its numbers, so it still needs accounts to manage them.
        if let ocn, ocnRecord?.ocn != ocn || !ocn.isAllocatable {
            return .ocnUnknown(ocn)
        }
        if !name.isSealedText(keptFrom: formerName), let problem = FieldText.problem(in: name, length: 1...100) {
            return .invalid("name", name, problem)
        }
        return nil
    }

    private func refusal(by current: AccountRecord?) -> Refusal? {
        guard let current else {
            return nil
        }
        if let denial = context.denial(of: operation, resource: current.resource) {
            return denial
        }
        guard context.caller.role.mayAdminister(current.role) else {
            return .denied(.roleNotPermitted(context.caller.role, operation))
        }
        // Customer accounts and staff accounts are managed by different roles.
        guard (role == .customer) == (current.role == .customer) else {
            return .invalid("role", role.rawValue, "cannot be changed to or from customer; create another account")
        }
        // Users cannot disable their own account or change its role, because the last administrator could be locked
        // out.
        // Two administrators can still disable each other concurrently. The CA key then recovers access.
        if context.caller.account == mail, isDisabled || role != current.role {
            return .invalid("mail", mail.text, "is your own account; you cannot change your own role or status")
        }
        return nil
    }

    /// Checks that the caller may grant the account's role. Renaming or disabling an account skips this check, but
    /// every other change can give a person new access and is therefore checked.
    private func refusalOfGranting(_ current: AccountRecord?) -> Refusal? {
        if let current, current.role == role, current.ocn == ocn, current.customer == customer,
            isDisabled || !current.isDisabled, isReadOnly != false || !current.isReadOnly
        {
            return nil
        }
        return context.caller.refusalOfGranting(role)
    }
}
