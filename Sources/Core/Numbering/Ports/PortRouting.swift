/// The fields that the gaining carrier gives a number at the instant of its port, so that calls reach the right switch
/// without an update in the middle of the night.
///
/// Source: the NPAC, where the new provider gives the LRN when it creates the subscription version. See
/// `docs/reference/PORT-RULES.md`, "Routing".
package struct PortRouting: Hashable, Sendable {
    /// The number's own LRN, or `nil` for the gaining carrier's default.
    package var routingNumber: TelephoneNumber?
    package var reachability: [ReachabilityEntry]
    /// The caller name, or `nil` if the number keeps the one that it has.
    package var cnam: String?
    /// The gaining carrier's customer.
    package var customer: CustomerID?

    /// A port that sets no field.
    package static let none = PortRouting()

    /// Creates a routing without validating its values. `Changes` validates external input.
    package init(
        routingNumber: TelephoneNumber? = nil,
        reachability: [ReachabilityEntry] = [],
        cnam: String? = nil,
        customer: CustomerID? = nil
    ) {
        self.routingNumber = routingNumber
        self.reachability = reachability
        self.cnam = cnam
        self.customer = customer
    }

    /// The routing without personal data, which leaves the LRN.
    var publicFacts: PortRouting { PortRouting(routingNumber: routingNumber) }

    /// Returns this routing with every missing field taken from `other`.
    func completed(from other: PortRouting) -> PortRouting {
        PortRouting(
            routingNumber: routingNumber ?? other.routingNumber,
            reachability: reachability.isEmpty ? other.reachability : reachability,
            cnam: cnam ?? other.cnam,
            customer: customer ?? other.customer
        )
    }
}

extension PortRouting {
    /// Edits to a port's routing, validated like an update of the number. Fields without an edit keep their values.
    package struct Changes: Hashable, Sendable {
        /// The fields that a port can set.
        package static let fields: [NumberField] = [.routingNumber, .reachability, .cnam, .customer]

        package static let none = Changes()

        package private(set) var changes = NumberChanges.none
        /// The changes as they were sent, if some are ignored. A retry sends those again.
        private var asked: NumberChanges?

        private init() {}

        /// - Throws: `FieldError` if a port can't set one of the fields, or a switch could misread a value.
        package init(_ changes: NumberChanges) throws(FieldError) {
            if let edit = changes.edits.first(where: { !Self.fields.contains($0.field) }) {
                throw FieldError(field: edit.name, value: "", rule: "cannot be set by a port")
            }
            if let problem = changes.problemForSwitches(replacing: nil) { throw problem }
            self.changes = changes
        }

        /// Validates texts as they were entered. `nil` keeps a field, and an empty text clears it.
        package init(
            routingNumber: String? = nil,
            reachability: String? = nil,
            cnam: String? = nil,
            customer: String? = nil
        ) throws(FieldError) {
            var values: [String: String] = [:]
            for (field, text) in zip(Self.fields, [routingNumber, reachability, cnam, customer]) {
                values[field.name] = text
            }
            try self.init(try NumberChanges(anywhere: values))
        }

        package var isEmpty: Bool { changes.edits.isEmpty }

        /// The LRN that the changes set, if any.
        package var routingNumber: TelephoneNumber? { applied(to: .none).routingNumber }

        /// Returns the same changes with the customer resolved to its ID. See `NumberChanges.naming`.
        package func naming(_ customer: CustomerID?) -> Changes {
            var named = self
            named.changes = changes.naming(customer)
            return named
        }

        package mutating func ignore(_ field: NumberField) {
            asked = asked ?? changes
            changes = changes.without(field)
        }

        /// Ignores these SIP addresses. If no other remains, the whole field is ignored, so that the order's address applies.
        package mutating func ignore(addresses: [String]) {
            let entries = applied(to: .none).reachability
            guard entries.contains(where: { addresses.contains($0.uri) }) else { return }
            let rest = entries.filter { !$0.isSIP || !addresses.contains($0.uri) }
            guard rest.contains(where: \.isSIP) else { return ignore(.reachability) }
            guard rest != entries else { return }
            ignore(.reachability)
            let kept = try? Changes(reachability: rest.map(\.description).joined(separator: "|"))
            for edit in kept?.changes.edits ?? [] { changes = changes.adding(edit) }
        }

        package func ignores(_ field: NumberField) -> Bool {
            (asked ?? changes).edits.first { $0.field == field }?.text
                != changes.edits.first { $0.field == field }?.text
        }

        /// Returns the reason that the caller can't make these changes to a port to `gaining`.
        func refusal(for caller: Caller, gaining: OCN) -> Refusal? {
            guard !isEmpty else { return nil }
            guard caller.mayRoutePort(to: gaining) else {
                return .invalid("routing", "", "can only be set by the gaining carrier")
            }
            guard let customer = changes.customer, changes.refusalOfCustomer(of: gaining) != nil else { return nil }
            let rule = "must be a customer of the gaining carrier"
            return .invalid(NumberField.customer.name, customer.text, rule)
        }

        package func applied(to former: PortRouting) -> PortRouting {
            var routing = former
            for edit in changes.edits {
                switch edit.value {
                case .routingNumber(let number): routing.routingNumber = number
                case .reachability(let entries): routing.reachability = entries
                case .cnam(let name): routing.cnam = name
                case .customer: routing.customer = changes.customer(replacing: nil)
                default: break
                }
            }
            return routing
        }

        /// Adds the edits to a request's digest. A request without edits has the same digest as in older releases.
        func combine(into digest: inout RequestDigest) { (asked ?? changes).combine(into: &digest) }
    }
}

extension Caller {
    /// Whether the caller decides the routing of a port to `gaining`. A subscriber who requests the port doesn't.
    package func mayRoutePort(to gaining: OCN) -> Bool { isCarrier(gaining) || administers(gaining) }
}

extension NumberRecord {
    /// Gives a number that has just undergone a port the fields that the gaining carrier chose, as an update would.
    ///
    /// - Returns: Whether the caller name was set.
    mutating func take(_ routing: PortRouting, of gaining: OCN) -> Bool {
        routingNumber = routing.routingNumber
        reachability = routing.reachability
        // Calls must work, but a port is no way around a lock on the data that the port would otherwise keep.
        guard !locks.contains(.registryUpdate) else { return false }
        if let customer = routing.customer, customer.ocn == gaining {
            undergo(.subscriberChange)
            self.customer = customer
        }
        cnam = routing.cnam ?? cnam
        return routing.cnam != nil
    }
}
