import Numbering
import Paxos
import Replication
import Wire

/// Reduces records to the items of a page of the route feed.
struct RoutePageBuilder {
    private(set) var page = RoutePage()
    private let view: any LocalView
    private let newerData: NewerData
    /// The owner of the route server that reads the page.
    private let reader: Caller
    private var profileIndexes: [RouteProfile: Int] = [:]
    /// The orders that were read for this page. They are never cached for longer: a number that is delivered without
    /// its order's latest state must be followed by that order in the feed.
    private var orders: [Identifier: PortRecord?] = [:]

    init(_ view: any LocalView, _ newerData: NewerData, reader: Caller) {
        self.view = view
        self.reader = reader
        self.newerData = newerData
    }

    /// Adds up to `limit` records of a snapshot's section, and returns what is left of it.
    mutating func add(_ section: RouteSnapshot.Rest, limit: Int) -> RouteSnapshot.Rest? {
        let (view, kind) = (view, RegisterKeys.kind(of: section.key))
        let last = view.skim(prefix: section.prefix, after: section.key, limit: limit) { add(kind, version: $0, $1) }
        return last.map { RouteSnapshot.Rest(prefix: section.prefix, key: $0) }
    }

    /// Adds a changed record, unless routing does not depend on it.
    mutating func add(_ register: ScannedRegister) {
        let version = register.accepted.version
        guard RegisterKeys.portOrder(register.key) == nil else {
            if let order = newerData.read(version, as: PortRecord.self) { add(order) }
            return
        }
        version.content.withUnsafeBytes { add(RegisterKeys.kind(of: register.key), version: version.number, $0) }
    }

    private mutating func add(_ kind: RegisterKind?, version: UInt64, _ content: UnsafeRawBufferPointer) {
        switch kind {
        case .number: addNumber(version: version, content)
        case .block:
            guard let block = read(content, as: BlockRecord.self) else { return }
            page.blocks.append(
                .init(
                    block.prefix,
                    version: version,
                    route: BlockRoute(block),
                    keptLRNs: block.keptLRNs,
                    succession: block.succession
                )
            )
        case .areaCode:
            guard let area = read(content, as: AreaCodeRecord.self) else { return }
            page.areas.append(.init(area.areaCode, version: version, isOpen: area.status == .open, place: area.place))
        case .country:
            guard let plan = read(content, as: CountryRecord.self)?.plan else { return }
            var country = RoutePage.Country(plan.code, version: version, routingForms: plan.routingForms)
            country.plan = try? NumberingPlan(plan.routeServerPart)
            page.countries.append(country)
        case .ocn:
            guard let carrier = read(content, as: OCNRecord.self) else { return }
            page.carriers.append(
                .init(carrier.ocn, version: version, company: carrier.company, routing: carrier.routing)
            )
        default: break
        }
    }

    /// Delivers an order's numbers again once they are certain to be ported, because their own records don't change
    /// until after the due time.
    private mutating func add(_ order: PortRecord) {
        let numbers = order.numbers
        guard let first = numbers.first, case .moves = order.fate(of: first) else { return }
        orders[order.id] = order
        for case let accepted? in view.registers(numbers.map { RegisterKeys.key($0) }) {
            accepted.version.content.withUnsafeBytes { addNumber(version: accepted.version.number, $0) }
        }
    }

    private mutating func addNumber(version: UInt64, _ content: UnsafeRawBufferPointer) {
        guard let routing = newerData.noting(try? RecordCodec.decodeRouting(content)) else { return }
        guard routing.hasOpenPort else {
            return add(routing.number, version: version * 2, RouteProfile(routing.destination))
        }
        guard var record = read(content, as: NumberRecord.self) else { return }
        // A carrier that can still reject the port must not learn where its calls would go.
        let isLosing =
            record.ocn == reader.ocn || reader.oversees(record.ocn) && reader.isBarred(from: record.port?.gaining)
        if record.portState == .requested, isLosing { record.port?.routing.reachability = [] }
        let order = record.boundOrder.flatMap { self.order($0) }
        let profile = RouteProfile(record, order: order)
        let isDecided = order != nil && profile.port != nil
        add(record.number, version: version * 2 + (isDecided ? 1 : 0), profile)
    }

    private mutating func add(_ number: TelephoneNumber, version: UInt64, _ profile: RouteProfile) {
        // Neighbors often have the same profile.
        let previous = page.numbers.last.flatMap { page.profiles[$0.profile] == profile ? $0.profile : nil }
        let index = previous ?? profileIndexes[profile] ?? page.profiles.count
        if index == page.profiles.count {
            profileIndexes[profile] = index
            page.profiles.append(profile)
        }
        page.numbers.append(.init(number, version: version, profile: index))
    }

    private func read<Record: StoredRecord>(_ content: UnsafeRawBufferPointer, as type: Record.Type) -> Record? {
        newerData.noting(Record(content: Array(content)))
    }

    private mutating func order(_ id: Identifier) -> PortRecord? {
        if let known = orders[id] { return known }
        let version = view.registers([RegisterKeys.key(portOrder: id)])[0]?.version
        let order = newerData.read(version, as: PortRecord.self)
        orders[id] = .some(order)
        return order
    }
}

extension RoutePage {
    /// Adds the items of another page.
    mutating func append(_ other: RoutePage) {
        let offset = profiles.count
        countries += other.countries
        areas += other.areas
        carriers += other.carriers
        blocks += other.blocks
        profiles += other.profiles
        numbers += other.numbers.lazy.map { Number($0.number, version: $0.version, profile: $0.profile + offset) }
    }
}
