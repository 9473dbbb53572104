import Numbering
import Registry
import RegistryContract

/// The warnings about ported numbers, which the API and the console word alike.
package struct PortWarning: Sendable {
    private let code: String
    package let detail: String

    package var model: Model<API.Warning> { Model(code: code, detail) }

    /// For a pending port that an earlier release accepted without a route. Returns `nil` if there are no numbers.
    package static func waitsForRoute(
        _ numbers: [TelephoneNumber],
        at carrier: String,
        terms: (String) -> String = { $0 }
    ) -> Self? {
        guard !numbers.isEmpty else { return nil }
        return Self(
            code: "no-route",
            detail:
                "Calls to \(name(numbers)) would have no route. The port is postponed, a day at a time, until \(carrier) "
                + terms("sets a default LRN, or gives the port an LRN or a SIP address.")
        )
    }

    /// For a port order's released or unregistered numbers. Returns `nil` if there are none.
    package static func notInService(_ numbers: [TelephoneNumber]) -> Self? {
        guard !numbers.isEmpty else { return nil }
        return Self(
            code: "not-in-service",
            detail: "The registry doesn't list \(name(numbers)) as in service, so this order is never auto-approved."
        )
    }

    /// Returns `nil` unless an earlier date awaits the losing carrier's answer.
    package static func dateProposed(in order: PortRecord, _ zone: CivilZone) -> Self? {
        order.proposedDueAt.map {
            Self(
                code: "date-proposed",
                detail:
                    "The gaining carrier has asked to port on \(zone.words($0)). The port stays due on \(zone.words(order.dueAt)) unless the losing carrier accepts that."
            )
        }
    }

    package static func all(of group: PortInPlan.Group) -> [Self] {
        [losingValues(in: group.ignoredFields), notInService(group.idle)].compactMap(\.self)
    }

    private static func name(_ numbers: [TelephoneNumber]) -> String {
        RouteImpact.naming("\(numbers[0])", of: numbers.count)
    }

    /// Returns `nil` if there are no fields.
    package static func losingValues(in fields: [NumberField]) -> Self? {
        guard !fields.isEmpty else { return nil }
        let names = fields.map {
            $0 == .routingNumber ? "LRNs" : $0 == .customer ? "customers that aren't yours" : "SIP addresses"
        }
        return Self(
            code: "losing-carriers-values",
            detail:
                "The list has the losing carrier's own values, which are not used: \(names.joined(separator: ", "))."
        )
    }
}
