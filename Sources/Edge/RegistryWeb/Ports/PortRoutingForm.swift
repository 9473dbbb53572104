import Numbering
import NumberingLists
import Registry
import RegistryHTTP

/// The routing that a port's numbers get at the instant of the port, as facts and as the `port-routing` partial.
///
/// The form carries the values that the port or order already has, and only the edited fields are sent. So a field that
/// the visitor can't see, or that a colleague has changed since, keeps its value.
struct PortRoutingForm {
    let request: PageRequest

    /// The fields of `PortRouting.Changes`, with their names in a sentence.
    private static let fields: [(field: NumberField, words: String)] = [
        (.routingNumber, "LRN"), (.reachability, "SIP addresses"), (.cnam, "caller name"), (.customer, "customer"),
    ]

    // MARK: - Showing

    /// The display of the `port-facts` partial. The visitor must be allowed to see all of `routing`.
    func facts(_ routing: PortOrderRouting, of numbers: [TelephoneNumber]) -> Display {
        var facts = values(routing.common).map { value -> Display in
            ["name": "New " + value.words, "value": value.text]
        }
        let count = numbers.count { routing.own(of: $0) != PortRouting.none }
        if count > 0 { facts.append(["name": "With their own routing", "value": PortWords.count(count)]) }
        return ["facts": facts, "documents": ""]
    }

    /// The values in one line, for a table cell.
    func summary(_ routing: PortRouting) -> String {
        values(routing).map { "\($0.words): \($0.text)" }.joined(separator: "; ").capitalizedFirst
    }

    /// The values as an order's file gives them.
    static func cells(_ routing: PortRouting) -> [String] { fields.map { cell(of: $0.field, in: routing) } }

    private func values(_ routing: PortRouting) -> [(words: String, text: String)] {
        Self.fields.map { field, words in
            let text: String =
                switch field {
                case .reachability: routing.reachability.map(\.uri).joined(separator: ", ")
                case .customer: customer(in: routing)?.name ?? Self.cell(of: field, in: routing)
                default: self.text(of: field, in: routing)
                }
            return (words: request.country.reworded(words), text: text)
        }.filter { !$0.text.isEmpty }
    }

    private func text(of field: NumberField, in routing: PortRouting) -> String {
        if field == .routingNumber { return request.country.written(lrn: routing.routingNumber) }
        return (field == .customer ? customer(in: routing)?.choice : nil) ?? Self.cell(of: field, in: routing)
    }

    private func customer(in routing: PortRouting) -> CustomerRecord? {
        guard let id = routing.customer, let caller = request.caller else { return nil }
        return request.site.customers.known(id, caller: caller)
    }

    private static func cell(of field: NumberField, in routing: PortRouting) -> String {
        switch field {
        case .routingNumber: routing.routingNumber?.description ?? ""
        case .reachability: routing.reachability.map(\.description).joined(separator: " | ")
        case .cnam: routing.cnam ?? ""
        default: routing.customer?.description ?? ""
        }
    }

    // MARK: - The form

    /// The partial's display, or `nil` if the visitor doesn't decide the routing.
    ///
    /// `gaining` is `nil` for a new port. The values in `form` take precedence over `routing`. `action` is the path of a form that has only
    /// the routing, and is empty for a section of another form.
    func display(
        to gaining: OCN? = nil,
        _ form: FormValues,
        otherwise routing: PortRouting = .none,
        action: String = ""
    ) -> Display? {
        guard let caller = request.caller else { return nil }
        let ocn = gaining ?? caller.carrier
        // An administrator has yet to choose the carrier of a new port.
        let mayRoute = ocn.map { caller.mayRoutePort(to: $0) } ?? (caller.role == .systemAdministrator)
        guard mayRoute else { return nil }
        let picksCustomer = ocn.map { caller.isCarrier($0) } ?? false
        var display: Display = ["action": action, "prefix": action.isEmpty ? "port" : "change", "isUnfolded": false]
        var originals: [Display] = []
        for (field, _) in Self.fields {
            let stored = text(of: field, in: routing)
            let value = form.raw(field.name) ?? stored
            let original = form.raw("old." + field.name) ?? stored
            display[field.name] = value
            originals.append(["name": field.name, "value": original])
            if value != original { display["isUnfolded"] = true }
        }
        display["originals"] = originals
        display["picksCustomer"] = picksCustomer
        return display
    }

    /// Reads the fields that the visitor edited. Without a `plan`, they are about the page's country.
    func changes(in plan: NumberingPlan? = nil) async throws -> PortRouting.Changes {
        var edited: [String: String] = [:]
        for (field, _) in Self.fields where request.form.raw(field.name) != nil {
            let text = request.form[field.name] ?? ""
            let original = request.form["old." + field.name] ?? ""
            if text != original { edited[field.name] = text }
        }
        let values = request.form.flag("addCustomer") ? edited : try await request.resolvingNames(in: edited)
        return try PortRouting.Changes(NumberChanges(anywhere: values, preferring: plan ?? request.country.plan))
    }

    // MARK: - An order's list

    /// Reads the edited fields, and the values that the list gives its valid numbers.
    func orderChanges(with list: RoutedNumbers?, in known: NumberingPlan? = nil) async throws
        -> PortOrderRouting.Changes
    {
        let plan = known ?? list?.texts.first.flatMap(request.site.configuration.api.reader.plan)
        var all = PortOrderRouting.Changes(common: try await changes(in: plan))
        for group in list?.groups ?? [] {
            for text in group.numbers {
                if let number = try? request.site.configuration.api.number(text) { all.numbers[number] = group.changes }
            }
        }
        return all
    }

    /// Explains a refusal that is about a value from the list, so that the error appears at the list and not at the
    /// order's own field. Returns `nil` for any other failure.
    static func rowProblem(_ failure: RequestFailure, _ sent: PortOrderRouting.Changes, _ site: Site) -> Explanation? {
        guard !sent.numbers.isEmpty, case .rejected(.field(let error)) = failure else { return nil }
        if error.field == "numberRouting" {
            let value = error.value.isEmpty ? "" : " (\(error.value))"
            return .field("csv", "can't be used: their routing \(error.rule)\(value)")
        }
        if error.field == NumberField.customer.name, error.value != sent.common.changes.customer?.text {
            return .field("csv", "can't be used: the customer “\(error.value)” \(site.readable(error.rule))")
        }
        if error.field == NumberField.routingNumber.name, error.value != sent.common.routingNumber?.description {
            return .field(
                "csv",
                "can't be used: \(site.readable(PageCountry.terms("each LRN " + error.rule))); correct or delete that column"
            )
        }
        return nil
    }

    /// A sentence, after a space, that names the columns that were not read. It is empty if there are none.
    static func unusedColumns(of list: RoutedNumbers?) -> String {
        let names = list?.unusedColumns ?? []
        guard !names.isEmpty else { return "" }
        let rest = names.count > 3 ? " and \(names.count - 3) more" : ""
        return " Columns that were not read: \(names.prefix(3).joined(separator: ", "))\(rest)."
    }
}
