/// A validated set of edits of a number's fields, each field at most once.
public struct NumberChanges: Hashable, Sendable {
    /// In the order of `NumberField`.
    public let edits: [FieldEdit]

    /// No change.
    public static let none = NumberChanges()

    private init(edits: [FieldEdit] = []) {
        self.edits = edits
    }

    /// Validates values by the fields' API names; an empty value clears its field.
    ///
    /// - Throws: the first problem by field name, for unknown fields too.
    public init(_ values: [String: String]) throws(FieldError) {
        var edits: [FieldEdit] = []
        for (name, text) in values.sorted(by: { $0.key < $1.key }) {
            guard let field = NumberField(rawValue: name) else {
                throw FieldError(unknownField: name)
            }
            edits.append(try FieldEdit(field, text: text))
        }
        self.edits = Self.inOrder(edits)
    }

    /// Edits of different fields, in the order of `NumberField`.
    private static func inOrder(_ edits: [FieldEdit]) -> [FieldEdit] {
        // Looking for fields among whole edits would copy each of them dozens of times.
        let fields = edits.map(\.field)
        return NumberField.allCases.compactMap { fields.firstIndex(of: $0) }.map { edits[$0] }
    }

    /// The OCN that `alt_spid` is set to; `nil` when it is not set. It has to be in the OCN table.
    public var alternativeProvider: OCN? {
        for edit in edits {
            if case .altSPID(let ocn) = edit.value {
                return ocn
            }
        }
        return nil
    }

    /// What `business_class` is set to; `nil` when it is not set.
    var businessClass: BusinessClass? {
        for case .businessClass(let businessClass) in edits.map(\.value) {
            return businessClass
        }
        return nil
    }

    /// How the changes name the number's customer; `nil` when they name none.
    public var customer: CustomerName? {
        for case .customer(let customer?) in edits.map(\.value) {
            return customer
        }
        return nil
    }

    /// The customer that a number has after the changes.
    func customer(replacing present: CustomerID?) -> CustomerID? {
        guard edits.contains(where: { $0.field == .customer }) else { return present }
        guard case .id(let id) = customer else { return nil }
        return id
    }

    /// The same changes, with the customer by id whom they name somehow.
    public func naming(_ customer: CustomerID) -> NumberChanges {
        guard let edit = edits.first(where: { $0.field == .customer }) else {
            return self
        }
        return adding(FieldEdit(customer, named: edit.text))
    }

    /// Why a number of this carrier can't have the customer among the changes; `nil` when it can.
    func refusalOfCustomer(of ocn: OCN?) -> Refusal? {
        guard let customer else {
            return nil
        }
        if case .id(let id) = customer, id.ocn == ocn {
            return nil
        }
        let rule = "must be a customer of the number's carrier"
        return .field(FieldError(field: NumberField.customer.name, value: customer.text, rule: rule))
    }

    /// The same changes, and this certificate.
    public func setting(_ certificate: CheckedCertificate) -> NumberChanges {
        adding(FieldEdit(certificate))
    }

    /// The postal code whose place belongs into the field `location`: one that is set, while no place is.
    public var postalCodeToLocate: String? {
        for case .locationZIP(let code?) in edits.map(\.value) where !edits.contains(where: { $0.field == .location }) {
            return code
        }
        return nil
    }

    /// The same changes, and the place of their postal code, unless they name a place themselves.
    ///
    /// `place`: `nil` when nobody knows it; the field is empty then.
    public func locating(_ place: Place?) -> NumberChanges {
        guard edits.contains(where: { $0.field == .locationZIP }), !edits.contains(where: { $0.field == .location })
        else {
            return self
        }
        return adding(FieldEdit(locating: place))
    }

    /// What an import of these values for a number of `ocn` means: where an export has shown the caller nothing, because only
    /// the carrier sees the field, an empty value is none.
    public func imported(by caller: Caller, for ocn: OCN) -> NumberChanges {
        guard !caller.isCarrier(ocn) else {
            return self
        }
        return NumberChanges(edits: edits.filter { $0.field.access != .own || !$0.text.isEmpty })
    }

    private func adding(_ edit: FieldEdit) -> NumberChanges {
        NumberChanges(edits: Self.inOrder(edits.filter { $0.field != edit.field } + [edit]))
    }

    /// Why a certificate among the changes proves nothing for a number with this record; `nil` when all is well.
    func refusalOfCertificate(by record: NumberRecord) -> Refusal? {
        for case .certificate(let certificate?) in edits.map(\.value) {
            return certificate.refusal(by: record)
        }
        return nil
    }

    /// The first field that a role may not edit, or `nil`.
    func firstFieldClosed(to role: Role) -> NumberField? {
        edits.first { !$0.field.editors.include(role) }?.field
    }

    /// Carries the edits out.
    func apply(to record: inout NumberRecord) {
        for edit in edits {
            edit.apply(to: &record)
        }
    }

    /// Adds the edits to a request's digest.
    func combine(into digest: inout RequestDigest) {
        for edit in edits where !edit.isDerived {
            digest.combine(edit.field.name)
            digest.combine(edit.text)
        }
    }
}
