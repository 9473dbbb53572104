import HTTPTypes
import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// Builds the one response about a port.
struct PortReply {
    let registry: Registry

    /// Only a read compares a whole order with the losing carrier's customers, and names the other carrier's contacts.
    func reply(_ shown: ShownPort, to caller: Caller, isRead: Bool = false, warning: PortWarning? = nil) async -> Reply<
        API.PortStatus
    > {
        var head = Model<API.PortStatus> { $0.completesAt = nil }
        var warnings: [PortWarning?] = []
        if let port = shown.port {
            let zone: CivilZone = registry.ports.calendar(of: port).zone
            let verdict = isRead || port.isInNumber ? await registry.portQueue.verdict(on: shown, for: caller) : nil
            let reversed: Set<TelephoneNumber> =
                isRead && shown.number == nil
                ? await registry.portReversals.reversedNumbers(of: port, checksNumbers: true)
                : Set(port.isReversed ? port.allNumbers : [])
            head = Model(port, zone, verdict: verdict, reversed: reversed)
            if isRead, let desk = [Model<API.CarrierContact>](registry.ports.otherDesk(of: port, for: caller)) {
                head.otherDesk = desk
            }
            warnings = [
                .dateProposed(in: port, zone),
                .waitsForRoute(registry.ports.unrouted(shown), at: "the gaining carrier"),
                shown.number == nil ? .notInService(registry.routes.idle(in: port)) : nil,
            ]
        }
        let models = (warnings + [warning]).compactMap { $0?.model }
        if !models.isEmpty { head.warnings = models }
        guard let entry = shown.number else { return Reply(head, version: shown.version, isReplay: shown.isReplay) }

        let (summary, records) = (API.PortSummary(entry.record.portState), registry.records)
        head.state = summary.rawValue
        if summary == .pending { head.completesAt = entry.record.port?.dueAt }
        return Reply(
            head,
            status: summary == .pending && !isRead ? .accepted : .ok,
            version: entry.version,
            isReplay: entry.isReplay && !isRead,
            ending: "number"
        ) {
            $0.number(
                entry,
                assignee: entry.record.ocn.flatMap(records.tables.company),
                orderReference: registry.portOrderBook.reference(of: entry.record, for: caller),
                caller: caller,
                now: records.now,
                isForPortDesk: true
            )
        }
    }
}
