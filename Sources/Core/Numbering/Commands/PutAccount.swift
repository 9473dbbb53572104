/// Makes an account, or changes the name, role, OCN and standing of one.
///
/// System administrators look after all accounts, OCN managers after the OCN administrators of their OCN, and each carrier
/// after the accounts of its customers.
/// See `docs/ACCOUNTS.md`.
public struct PutAccount: Sendable {
    public var context: CommandContext
    public var mail: MailAddress
    public var name: String
    public var role: Role
    public var ocn: OCN?
    /// The OCN's entry in the OCN table; `nil` when it has none.
    public var ocnRecord: OCNRecord?
    /// For the role of that name.
    public var customer: CustomerID?
    public var isDisabled: Bool
    /// What the request itself said, when the values above were merged with the present record's; `nil` when they were not.
    ///
    /// A retry is recognized by this, because merged values change with whatever happened in between.
    public var edit: [String?]?

    public init(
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

    /// Decides from the account's present record and its version; without a record they are `nil` and 0.
    public func decide(current: AccountRecord?, version: UInt64) -> Decision<AccountRecord> {
        let digest = digest
        if let answer = context.repetition(of: operation, digest: digest, in: current) {
            return answer
        }
        if let refusal = refusal ?? refusal(by: current) ?? refusalOfGranting(current)
            ?? context.mismatch(with: version, of: current?.provenance)
        {
            return .refuse(refusal)
        }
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
        record.name = name
        record.role = role
        record.ocn = ocn
        record.customer = customer
        if isDisabled, !record.isDisabled {
            // Nothing that was open before opens again when the account is enabled.
            record.sessionGeneration &+= 1
            record.accessCode = nil
        }
        record.isDisabled = isDisabled
        context.sign(
            &record,
            operation: operation,
            digest: digest,
            version: version,
            previous: current?.provenance
        )
        return .write(record)
    }

    private var operation: Operation { AccountRecord.administration(of: role) }

    private var digest: RequestDigest {
        var digest = context.digest(of: operation)
        if let edit {
            for value in edit { digest.combine(value) }
            return digest
        }
        digest.combine(name)
        digest.combine(role.rawValue)
        digest.combine(ocn?.description)
        digest.combine(isDisabled ? "disabled" : "enabled")
        // Only where it is said: the others keep the digests that older nodes gave them.
        if let customer { digest.combine(customer.description) }
        return digest
    }

    // MARK: - Refusals

    private var refusal: Refusal? {
        let caller = context.caller
        if let denial = context.denial(of: operation, resource: .init(ocn: ocn, account: mail)) {
            return denial
        }
        guard role != .subscriber else {
            return field("role", role.rawValue, "is a number's, not an account's")
        }
        guard caller.role.mayAdminister(role) else {
            return field("role", role.rawValue, "cannot be given by this caller")
        }
        guard (ocn == nil) == role.isForAllCarriers else {
            return field("ocn", ocn?.description ?? "", "must be a company's; administrators and auditors have none")
        }
        guard customer?.ocn == (role == .customer ? ocn : nil) else {
            return field("customer", customer?.description ?? "", "must be the carrier's, for the role customer alone")
        }
        // An inactive OCN keeps its numbers, so somebody must be able to look after them.
        if let ocn, ocnRecord?.ocn != ocn || !ocn.isAllocatable {
            return .ocnUnknown(ocn)
        }
        if let problem = FieldText.problem(in: name, length: 1...100) {
            return field("name", name, problem)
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
        // Each kind is looked after by others.
        guard (role == .customer) == (current.role == .customer) else {
            return field("role", role.rawValue, "cannot become or cease to be a customer's; make another account")
        }
        // Otherwise the last administrator could lock the door from outside.
        if context.caller.account == mail, isDisabled || role != current.role {
            return field("mail", mail.text, "is the caller's own: its role and standing are for others to change")
        }
        return nil
    }

    /// Any caller who manages the account may rename or disable it. Everything else lets a person in.
    private func refusalOfGranting(_ current: AccountRecord?) -> Refusal? {
        if let current, current.role == role, current.ocn == ocn, current.customer == customer,
            isDisabled || !current.isDisabled
        {
            return nil
        }
        return context.caller.refusalOfGranting(role)
    }

    private func field(_ name: String, _ value: String, _ rule: String) -> Refusal {
        .field(FieldError(field: name, value: value, rule: rule))
    }
}
