import Numbering
import Registry
import RegistryContract
import RegistryHTTP

extension Model<API.ServiceRecord> {
    init(_ details: PortDetails) {
        self.init {
            $0.name = details.name
            $0.accountNumber = details.accountNumber
            $0.postalCode = details.postalCode
            $0.authorizedOn = details.authorizedOn
            $0.documentsURL = details.documentsURL
        }
    }
}

extension Model<API.PortStatus> {
    /// Describes a port: first the numbers that are still in it, then those that have left. The caller must be allowed to see all of it.
    init(_ port: PortRecord, _ zone: CivilZone, verdict: PortVerdict?, reversed: Set<TelephoneNumber>) {
        let results = Dictionary(
            uniqueKeysWithValues: (verdict?.groups ?? []).flatMap { group in group.numbers.map { ($0, group.result) } }
        )
        func item(_ number: TelephoneNumber, _ state: PortStage, _ removal: PortRemoval? = nil) -> Model<
            API.PortOrderNumber
        > {
            var item = Model<API.PortOrderNumber>(number.description, state.rawValue, removal?.problems ?? [])
            if let cause = removal?.cause { item.cause = cause }
            if let result = results[number] { item.verdict = result }
            if let own = Model<API.PlannedRouting>(port.routing.own(of: number)) { item.routing = own }
            if reversed.contains(number) { item.reversed = true }
            return item
        }
        // A PIN or a handover needs no response.
        let respondBy: Timestamp? = port.pin == nil && port.respondBy > port.placedAt ? port.respondBy : nil
        self.init {
            ($0.id, $0.status, $0.state) = (port.isInNumber ? nil : port.id.uuid, port.status, port.state.rawValue)
            ($0.gaining, $0.losing, $0.dueAt, $0.dueAtLocal) = (
                port.gaining, port.losing, port.dueAt, zone.clock(port.dueAt)
            )
            $0.completesAt = port.state.isOpen ? port.dueAt : nil
            if let proposed = port.proposedDueAt { $0.proposedDueAt = proposed }
            if let earliest = port.portNowFrom { $0.portNowFrom = earliest }
            ($0.hasPIN, $0.respondBy, $0.respondByLocal) = (port.pin != nil, respondBy, respondBy.map(zone.clock))
            $0.silence = respondBy == nil ? nil : port.silence
            if port.state == .conflict { ($0.cause, $0.conflictUntil) = (port.conflictCause, port.conflictUntil) }
            ($0.reference, $0.details) = (port.reference, Model<API.ServiceRecord>(port.details))
            $0.routing = Model<API.PlannedRouting>(port.routing.common)
            ($0.remarks, $0.answer, $0.corrects) = (port.remarks, port.answer, port.corrects?.uuid)
            ($0.placedAt, $0.changedAt, $0.changedBy) = (port.placedAt, port.changedAt, port.changedBy)
            $0.counts = Model<API.PortOrderCounts> {
                ($0.numbers, $0.unanswered) = (port.count, port.state == .placing ? 0 : port.asked.count)
                $0.takenOut = port.removals.reduce(0) { $0 + $1.numbers.count }
            }
            if !reversed.isEmpty, port.numbers.allSatisfy(reversed.contains) { $0.reversed = true }
            if let verdict { ($0.verdict, $0.verdictDetail) = (verdict.result, verdict.summary) }
            if let remarks = port.details.conversationModel { $0.conversation = remarks }
            $0.numbers =
                port.numbers.map {
                    item($0, port.state == .requested && port.agreed.isSortedAndContains($0) ? .approved : port.state)
                }
                + port.removals.flatMap { removal in removal.numbers.map { item($0, removal.state, removal) } }
        }
    }
}

extension Model<API.PortOrderNumber> {
    init(_ number: String, _ state: String, _ problems: [Problem]) {
        self.init { ($0.number, $0.state, $0.obstacles) = (number, state, problems.map(\.obstacle)) }
    }
}

extension PortRemoval {
    fileprivate var problems: [Problem] {
        if isByMerger { return [Problem(.otherCarrier, "Canceled because the two carriers merged.")] }
        if obstacle == Self.noRoute { return [.field("routing", "is required, and the gaining carrier has none")] }
        return obstacle.flatMap(ProblemCode.init(rawValue:)).map { [Problem($0)] } ?? []
    }
}
