import Numbering
import Registry

/// Resolves what a user typed or chose in a picker. A field becomes a picker with the `pick-carrier` or `pick-customer`
/// partial among its attributes.
///
/// Only an identifier, a whole name, or the first words of exactly one name select a record. Anything else is an error
/// that lists the closest names, so the pickers work without JavaScript and never guess.
extension PageRequest {
    /// The carrier in a field of the form or the query, given by name or OCN.
    func ocn(_ field: String) throws(Explanation) -> OCN? {
        guard let text = form[field] ?? query[field] else { return nil }
        return try carrier(named: text, field: field)
    }

    func carrier(named text: String, field: String) throws(Explanation) -> OCN {
        if let chosen = PickerText.identifier(in: text).flatMap({ OCN($0) }), records.tables.ocn(chosen) != nil {
            return chosen
        }
        let code = OCN(written: text)
        if let code, records.tables.ocn(code) != nil { return code }
        let similar = site.carriers(containing: text)
        let matches = PickerText.matches(of: text, in: similar, name: \.company)
        if matches.count == 1 { return matches[0].ocn }
        // This node may not know a new carrier yet, so the registry decides whether the OCN exists.
        if let code, similar.isEmpty { return code }
        let choices = offered(matches.isEmpty ? similar : matches).map { site.carrier($0.ocn) }
        throw .unpicked("carrier", text, field: field, choices: choices, isAmbiguous: !matches.isEmpty)
    }

    /// Subscribers and customers pick a carrier only to port to it.
    func offered(_ carriers: [OCNRecord]) -> [OCNRecord] {
        caller?.role.isServed == true ? carriers.filter { $0.isActive && $0.takesSubscriberPorts } : carriers
    }

    /// One of the caller's customers, given by name, reference or ID.
    func customer(named text: String, field: String = "customer") async throws(Explanation) -> CustomerName {
        if let id = CustomerID(text) ?? PickerText.identifier(in: text).flatMap({ CustomerID($0) }) { return .id(id) }
        guard let caller, caller.carrier != nil else { return .reference(text) }
        try requireKey(toFind: .reference(text))
        if let id = await site.customers.find(.reference(text), caller: caller, isPatient: false) { return .id(id) }
        let starting = await site.customers.named(startingWith: text, caller: caller)
        let matches = PickerText.matches(of: text, in: starting, name: \.name)
        if matches.count == 1 { return .id(matches[0].id) }
        // The index has settled that nobody has this name, and the others are only suggestions.
        let choices = matches.isEmpty ? await site.customers(containing: text, caller: caller).outcome.found : matches
        throw .unpicked("customer", text, field: field, choices: choices.map(\.choice), isAmbiguous: !matches.isEmpty)
    }

    /// Keeps a node that can't read the caller's customers from saying that there is no such customer.
    func requireKey(toFind customer: CustomerName) throws(Explanation) {
        if let refusal = records.refusal(ofFinding: customer, at: caller?.carrier) {
            throw Explanation(refusal, site: site)
        }
    }

    /// Validates the number fields of a form, in which the customer and the alternative provider may be names.
    func numberChanges(_ values: [String: String], plan: NumberingPlan?) async throws -> NumberChanges {
        try NumberChanges(
            await resolvingNames(in: values),
            plan: plan,
            fields: await records.customFields.fields(for: values, caller)
        )
    }

    /// The fields that a form gives the numbers that it allocates.
    func allocationChanges(
        only fields: [NumberField] = [.customer, .tags, .cnam, .type, .locationZIP],
        plan: NumberingPlan?
    ) async throws -> NumberChanges {
        var values: [String: String] = [:]
        for field in fields { values[field.name] = form[field.name] }
        return try await numberChanges(values, plan: plan)
    }

    /// Replaces the names of a customer and an alternative provider with their IDs.
    func resolvingNames(in values: [String: String]) async throws(Explanation) -> [String: String] {
        var values = values
        let (customerField, providerField) = (NumberField.customer.name, NumberField.altSPID.name)
        if let text = values[customerField].map(FormValues.trimmed), !text.isEmpty {
            values[customerField] = try await customer(named: text).text
        }
        if let text = values[providerField].map(FormValues.trimmed), !text.isEmpty, OCN(written: text) == nil {
            values[providerField] = try carrier(named: text, field: providerField).description
        }
        return values
    }
}

extension Site {
    /// The carriers whose name or OCN contains the text, ignoring case and punctuation, in order of name.
    func carriers(containing text: String) -> [OCNRecord] {
        let wanted = PickerText.words(text).joined()
        return records.tables.ocns.map(\.record)
            .filter {
                wanted.isEmpty
                    || PickerText.words("\($0.company) \($0.ocn) \($0.listedAs.joined())").joined().contains(wanted)
            }
            .sorted { ($0.company, $0.ocn) < ($1.company, $1.ocn) }
    }

    /// The caller's first customers whose name or reference contains the text.
    func customers(containing text: String, caller: Caller) async -> Scanned<[CustomerRecord]> {
        await customers.search(for: text, limit: PickerText.suggestions, caller: caller)
    }
}

extension CustomerRecord {
    /// How a picker shows the customer, such as `Acme Inc., A-1077 (9104-7Q4MK2XD)`.
    var choice: String { name + (reference.map { ", " + $0 } ?? "") + " (\(id))" }
}

extension Explanation {
    fileprivate static func unpicked(
        _ kind: String,
        _ text: String,
        field: String,
        choices: [String],
        isAmbiguous: Bool
    ) -> Explanation {
        var explanation = Explanation.field(field, "")
        let typed = "“\(text.prefix(100))”"
        explanation.title = isAmbiguous ? "Several \(kind)s match \(typed)." : "No \(kind) is named \(typed)."
        let shown = choices.prefix(5).joined(separator: "; ") + (choices.count > 5 ? "; and others" : "")
        explanation.detail =
            if choices.isEmpty {
                kind == "carrier"
                    ? PageCountry.terms("Enter a carrier's name or its four-character OCN.")
                    : "Enter a customer's name or account number. Add new customers on the Customers page, or with the checkbox in Port in."
            } else {
                "Enter \(kind == "carrier" ? PageCountry.terms("the OCN") : "the ID") or full name of the one you mean: \(shown)."
            }
        return explanation
    }
}
