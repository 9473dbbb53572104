import Numbering

/// One row of a list of numbers.
public struct NumberImportRow: Sendable {
    public var line: Int
    public var number: TelephoneNumber
    /// The carrier, or `nil` for the caller's carrier.
    public var ocn: OCN?
    package var changes: NumberChanges
    /// The fields whose values were too short and were padded with zeros, each with the error for the short value. The
    /// row is accepted only if the number already has the padded values.
    package var padded: [NumberField: FieldError] = [:]
    /// Cells that an import can't set, such as a certificate or a retired choice. A number that has the value can keep it.
    package var unsettable: [(name: String, text: String, error: FieldError)] = []

    /// The customer, if it is to be added unless the carrier has it.
    package var customer: ListedCustomer?
    /// Whether the row names a customer, but its cell for the account number is blank.
    package var lacksAccount = false
    package var hasCustomerColumn = false
    /// Whether a stored customer keeps its name and contact, whatever the row says.
    package var keepsCustomer = false
    package var state: NumberState?
    package var disconnectedAt: Timestamp?
    /// The version of the number that the row was exported from.
    package var version: UInt64?
    /// When the preview began that the user has confirmed. The row must not overwrite what that could not show.
    package var previewedAt: Timestamp?

    static func notPreviewed(_ field: NumberField) -> Refusal {
        .field(FieldError(field: field.name, value: "", rule: "has changed since the preview; import the row again"))
    }

    /// Whether the row has a private value, or says more about its customer than the ID.
    var needsCompanyKey: Bool {
        changes.needsCompanyKey || customer.map { CustomerID($0.name) == nil || $0.mail != nil } ?? false
    }

    /// Whether the report says if the number has a customer. Only its carrier may know that.
    func showsCustomers(of ocn: OCN, to caller: Caller) -> Bool { hasCustomerColumn && caller.isCarrier(ocn) }

    package init(line: Int, number: TelephoneNumber, ocn: OCN?, changes: NumberChanges) {
        self.line = line
        self.number = number
        self.ocn = ocn
        self.changes = changes
    }
}
