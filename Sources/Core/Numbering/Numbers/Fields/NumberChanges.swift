/// A validated set of edits to a number's fields, with at most one edit per field. The exception is that tags can be
/// both added and removed.
package struct NumberChanges: Hashable, Sendable {
    /// The edits, in `NumberField` order, followed by those that add or remove tags.
    package private(set) var edits: [FieldEdit]
    /// The new values of custom fields, sorted by name. An empty text clears its field.
    package var custom: [CustomValue] = []
    /// Whether a number that changes its customer keeps its reachability entries.
    package var keepsReachability: Bool = false
    /// Whether a change of customer corrects the record, so that no subscriber loses the number.
    package var correctsCustomer: Bool = false
    /// A field that has no edit because its text was the `SealedPlaceholder`.
    private(set) var placeholderField: String?

    /// The names under which `keepsReachability` and `correctsCustomer` are given along with the fields.
    package static let keepingName: String = "keepReachability"
    package static let correctingName: String = "correctCustomer"

    package static let none = NumberChanges()

    private init() {
        edits = []
    }

    private func with(edits: [FieldEdit], custom: [CustomValue]) -> NumberChanges {
        var changes = self
        (changes.edits, changes.custom) = (edits, custom)
        return changes
    }

    /// The edits' names and texts, with custom fields under their keys.
    package var texts: [(name: String, text: String)] {
        edits.map { ($0.name, $0.text) } + custom.map { ($0.key, $0.text) }
    }

    /// Validates values keyed by API field name, or by the name of a `TagEdit`. An empty value clears its field.
    /// `plan` is that of the number's country, if it has one, and decides the forms of postal codes and LRNs.
    ///
    /// - Throws: `FieldError` for the first invalid value or unknown field, in order of field name.
    package init(_ values: [String: String], plan: NumberingPlan?, fields: [CustomField] = []) throws(FieldError) {
        self.init()
        for (name, text) in values.sorted(by: { $0.key < $1.key }) where TagEdit(rawValue: name) == nil {
            if let field = NumberField(rawValue: name) {
                try set(field, to: text, plan: plan)
            } else if name == Self.keepingName || name == Self.correctingName {
                let isOn = ["yes", "true"].contains(text)
                guard isOn || ["no", "false", ""].contains(text) else {
                    throw FieldError(field: name, value: text, rule: "must be true or false")
                }
                if name == Self.keepingName { keepsReachability = isOn } else { correctsCustomer = isOn }
            } else {
                guard let defined = fields.named(name) else { throw FieldError(unknownField: name) }
                try set(defined, to: text)
            }
        }
        edits += try Self.tagEdits(values)
    }

    /// Validates a field's value and adds it. If `earlier` changes under the same plan have that text, it is valid.
    package mutating func set(
        _ field: NumberField,
        to text: String,
        plan: NumberingPlan?,
        after earlier: NumberChanges = .none
    ) throws(FieldError) {
        if let same = earlier.edits.first(where: { $0.field == field && $0.text == text }) {
            Self.set(same, in: &edits)
        } else if try SealedPlaceholder.matches(text, in: field.name) {
            guard NumberField.sealable.contains(field) else { throw SealedPlaceholder.error(in: field.name) }
            placeholderField = field.name
        } else {
            Self.set(try FieldEdit(field, text: text, plan: plan), in: &edits)
        }
    }

    package mutating func set(_ field: CustomField, to text: String) throws(FieldError) {
        guard !custom.contains(where: { $0.name == field.name }) else {
            throw FieldError(field: field.key, value: "", rule: "must be given only once")
        }
        if try SealedPlaceholder.matches(text, in: field.key) {
            placeholderField = field.key
        } else {
            custom.insert(try field.value(text), at: custom.count { $0.name < field.name })
        }
    }

    /// Validates values whose country is checked elsewhere. `plan` is that of the likeliest country.
    package init(anywhere values: [String: String], preferring plan: NumberingPlan? = nil) throws(FieldError) {
        let plans = [plan].compactMap(\.self) + NumberingPlan.builtIn
        let valid = plans.compactMap { try? NumberChanges(values, plan: $0) }.first
        if let valid { self = valid } else { try self.init(values, plan: plan) }
    }

    private static func tagEdits(_ values: [String: String]) throws(FieldError) -> [FieldEdit] {
        var edits: [FieldEdit] = []
        for kind in TagEdit.allCases {
            guard let text = values[kind.rawValue] else { continue }
            guard values[NumberField.tags.name] == nil else {
                throw FieldError(field: kind.rawValue, value: text, rule: "cannot be combined with replacing all tags")
            }
            edits.append(try FieldEdit(kind, text: text))
        }
        if case .someTags(.add, let added)? = edits.first?.value,
            case .someTags(.remove, let removed)? = edits.last?.value, let tag = removed.first(where: added.contains)
        {
            throw FieldError(field: TagEdit.remove.rawValue, value: tag, rule: "must not name a tag that is also added")
        }
        return edits
    }

    /// Adds an edit at its place in `NumberField` order, or replaces the existing edit for the same field.
    private static func set(_ edit: FieldEdit, in edits: inout [FieldEdit]) {
        let place: Int = PlainField.position(of: edit.field)
        let index: Int = edits.count { !$0.isTagEdit && PlainField.position(of: $0.field) < place }
        if index < edits.count, edits[index].field == edit.field, !edits[index].isTagEdit {
            edits[index] = edit
        } else {
            if edits.isEmpty { edits.reserveCapacity(6) }
            edits.insert(edit, at: index)
        }
    }

    private var newValues: some Sequence<FieldEdit.Value> { edits.lazy.map { $0.value } }

    /// The new `alt_spid`, or `nil` if the changes do not set that field. The OCN must be in the OCN table.
    package var alternativeProvider: OCN? {
        for edit in edits {
            if case .altSPID(let ocn) = edit.value {
                return ocn
            }
        }
        return nil
    }

    /// The new LRN, or `nil` if the changes do not set one.
    package var routingNumber: TelephoneNumber? {
        for case .routingNumber(let lrn) in newValues { return lrn }
        return nil
    }

    /// The new `business_class`, or `nil` if the changes do not set it.
    var businessClass: BusinessClass? {
        for case .businessClass(let businessClass) in newValues {
            return businessClass
        }
        return nil
    }

    /// The customer that the changes set, or `nil` if the changes do not set a customer.
    package var customer: CustomerName? {
        for case .customer(let customer?) in newValues {
            return customer
        }
        return nil
    }

    /// Returns the number's customer after the changes are applied.
    func customer(replacing present: CustomerID?) -> CustomerID? {
        guard edits.contains(where: { $0.field == .customer }) else { return present }
        guard case .id(let id) = customer else { return nil }
        return id
    }

    /// Returns the same changes with the customer resolved to its ID. With `nil`, commands refuse the customer, unless
    /// the request is a retry.
    package func naming(_ customer: CustomerID?) -> NumberChanges {
        guard let edit = edits.first(where: { $0.field == .customer }) else {
            return self
        }
        return adding(FieldEdit(customer, named: edit.text))
    }

    package func without(_ field: NumberField) -> NumberChanges {
        with(edits: edits.filter { $0.field != field }, custom: custom)
    }

    /// Returns a refusal if the changes set a customer that does not belong to the carrier `ocn`.
    func refusalOfCustomer(of ocn: OCN?) -> Refusal? {
        guard let customer else {
            return nil
        }
        if case .id(let id) = customer, id.ocn == ocn {
            return nil
        }
        let rule = "must be a customer of the number's carrier"
        return .invalid(NumberField.customer.name, customer.text, rule)
    }

    /// Returns the same changes plus the given certificate.
    package func setting(_ certificate: CheckedCertificate) -> NumberChanges {
        adding(FieldEdit(certificate))
    }

    /// The postal code to geocode for `location`, if the changes set a postal code but no location.
    package var postalCodeToLocate: String? {
        for case .locationZIP(let code?) in newValues where !edits.contains(where: { $0.field == .location }) {
            return code
        }
        return nil
    }

    /// Returns the same changes plus the location of the postal code that they set. If the changes already set a
    /// location, they are returned unmodified.
    ///
    /// Pass `nil` if the place is unknown, which clears the `location` field.
    package func locating(_ place: Place?) -> NumberChanges {
        guard edits.contains(where: { $0.field == .locationZIP }), !edits.contains(where: { $0.field == .location })
        else {
            return self
        }
        return adding(FieldEdit(locating: place))
    }

    /// Returns the changes to apply when these values are imported into a number that `ocn` holds.
    ///
    /// Carrier-only fields are empty in exports by anyone other than the carrier. An empty value therefore does not
    /// clear a carrier-only field unless the carrier itself imports the data.
    package func imported(by caller: Caller, for ocn: OCN) -> NumberChanges {
        guard !caller.isCarrier(ocn) else {
            return self
        }
        return with(
            edits: edits.filter { $0.field.access != .own || !$0.text.isEmpty },
            custom: custom.filter { $0.handling.privacy != .private || !$0.text.isEmpty }
        )
    }

    /// Returns the changes without those that only repeat a value of `record` as a spreadsheet would save it, such as
    /// `471` for `000471`.
    package func keepingDigits(of record: NumberRecord) -> NumberChanges {
        with(
            edits: edits.filter { edit in
                guard edit.text.utf8.first.map(FieldText.isDigit) == true, let present = record.text(of: edit.field)
                else { return true }
                return !SpreadsheetDigits.isAltered(edit.text, from: present)
            },
            custom: custom.filter { !SpreadsheetDigits.isAltered($0.text, from: record.custom($0.name)?.text ?? "") }
        )
    }

    func adding(_ edit: FieldEdit) -> NumberChanges {
        var edits = edits
        Self.set(edit, in: &edits)
        return with(edits: edits, custom: custom)
    }

    /// Returns a refusal if the changes set a certificate that is not valid for the number in `record`.
    func refusalOfCertificate(by record: NumberRecord) -> Refusal? {
        for case .certificate(let certificate?) in newValues {
            return certificate.refusal(by: record)
        }
        return nil
    }

    /// Returns the first field that the role is not allowed to edit, or `nil` if the role can edit all of the changed
    /// fields.
    func firstFieldClosed(to role: Role) -> String? {
        edits.first { !$0.field.editors.include(role) }?.field.name
            ?? (FieldEditors.carrier.include(role) ? nil : custom.first?.key)
    }

    /// Applies the edits to a record.
    func apply(to record: inout NumberRecord) {
        for edit in edits {
            edit.apply(to: &record)
        }
        for value in custom { record.set(value) }
    }

    /// Whether the changes set, clear or name a value that a shared cluster seals.
    package var touchesPrivateData: Bool {
        edits.contains { $0.isPrivate } || custom.contains { $0.handling.isSealable }
    }

    /// Adds the edits to a request's digest.
    func combine(into digest: inout RequestDigest) {
        if keepsReachability { digest.combine(Self.keepingName) }
        if correctsCustomer { digest.combine(Self.correctingName) }
        for edit in edits where !edit.isDerived {
            digest.combine(edit.name)
            if edit.isPrivate { digest.combine(private: edit.text) } else { digest.combine(edit.text) }
        }
        for value in custom {
            digest.combine(value.key)
            if value.handling.isSealable { digest.combine(private: value.text) } else { digest.combine(value.text) }
        }
    }
}
