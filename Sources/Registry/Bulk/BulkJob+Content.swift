import Numbering
import Replication
import Wire

/// Encodes a job as the content of a version. Each line has a name and percent-encoded values, such as `range
/// 12122200000`.
extension BulkJob {
    private static let tag = "order-job 1"
    /// The tag that earlier releases gave to a job with `carriers`.
    private static let limitedTag: String = "order-job 2"

    /// Returns the key of a job. `owner` is a `Caller.principal`.
    static func key(_ id: RequestID, owner: String) -> RegisterKey {
        RegisterKey(RegisterKeys.jobPrefix + Hexadecimal.hash("job \(owner) \(id)", bytes: 16))
    }

    var content: [UInt8] {
        var lines = JobLines()
        lines.add("request", requestID.text)
        lines.add("caller", caller.role.rawValue, caller.ocn?.description ?? "", caller.actor)
        if let number = caller.number { lines.add("caller-number", number.digits) }
        if let customer = caller.customer { lines.add("caller-customer", customer.description) }
        if let scopes = caller.scopes { lines.add("scopes", scopes.map(\.rawValue).joined(separator: ",")) }
        lines.add("operation", operation.rawValue)
        switch selection {
        case .range(let first): lines.add("range", first.digits)
        case .matching(let query):
            lines.add("matching", Self.text(query.place), Self.text(query.pattern))
            if case .all(let filters) = query.place { lines.add("places", filters.map(Self.text)) }
        case .job(let id):
            lines.add("undoes", id.text, Hexadecimal.encode(lastRow), "\(customers.done)", "\(customers.left)")
        case .holdings(let query): for filter in query.filters { lines.add("where", filter.name, filter.value) }
        }
        if let ocn { lines.add("ocn", ocn.description) }
        if let company { lines.add("company", company) }
        if let carriers { lines.add("carriers", carriers.sorted().map(\.description)) }
        if !changedCarriers.isEmpty { lines.add("changed-carriers", changedCarriers.sorted().map(\.description)) }
        for edit in changes.edits { lines.add("field", edit.name, edit.text) }
        if changes.keepsReachability { lines.add("field", NumberChanges.keepingName, "yes") }
        if changes.correctsCustomer { lines.add("field", NumberChanges.correctingName, "yes") }
        for value in changes.custom {
            lines.add(
                "custom",
                value.name,
                value.handling.privacy.rawValue,
                "\(value.handling.survivesPort)",
                value.text
            )
        }
        if let days { lines.add("days", "\(days)") }
        if let locks { lines.add("locks", "\(locks.rawValue)") }
        if isDryRun { lines.add("dry-run") }
        if isAllOrNothing { lines.add("all-or-nothing") }
        lines.add("created", "\(createdAt)")
        lines.add("step", step.rawValue, "\(position)", "\(total)")
        let numbers = [
            counts.possible, counts.done, counts.rejected, counts.released, counts.unknown, counts.unavailable,
        ]
        lines.add("counts", numbers.map { "\($0)" }.joined(separator: ","))
        if isCancelled { lines.add("cancelled") }
        if let problem { lines.add("problem", problem) }
        if routes != RouteImpact() { lines.add("routes", "\(routes.changed)", "\(routes.lost)") }
        for warning in routeWarnings { lines.add(warning.kind.rawValue, "\(warning.count)") }
        if partlyRestored > 0 { lines.add("partly-restored", "\(partlyRestored)") }
        if quota > 0 { lines.add("quota", "\(quota)") }
        if let selectedCustomer { lines.add("selected-customer", selectedCustomer.description) }
        if let newCustomer { lines.add("new-customer", newCustomer.description) }
        lines.add("node", "\(node)", "\(updatedAt)")
        return Array((Self.tag + "\n" + lines.text).utf8)
    }

    /// Decodes a job, or returns `nil` if this node cannot read it.
    init?(content: [UInt8]) {
        guard let text = String(validating: content, as: UTF8.self),
            let tag = [Self.tag, Self.limitedTag].first(where: { text.hasPrefix($0 + "\n") }),
            let lines = JobLines(text.dropFirst(tag.utf8.count + 1)),
            let requestID = lines["request"]?.first.flatMap({ RequestID($0) }), let caller = Self.caller(lines),
            let operation = lines["operation"]?.first.flatMap(JobSpec.Operation.init),
            let selection = Self.selection(lines), let changes = Self.changes(lines),
            let createdAt = lines["created"]?.first.flatMap({ Timestamp($0) }),
            let step = lines["step"], step.count == 3, let name = Step(rawValue: step[0]), let position = Int(step[1]),
            let total = Int(step[2]), let node = lines["node"], node.count == 2, let number = UInt16(node[0]),
            let updatedAt = Timestamp(node[1]),
            let counts = lines["counts"]?.first?.split(separator: ",").compactMap({ Int($0) }), counts.count == 6
        else { return nil }
        self.init(
            requestID: requestID,
            caller: caller,
            operation: operation,
            selection: selection,
            ocn: lines["ocn"]?.first.flatMap { OCN($0) },
            changes: changes,
            locks: lines["locks"]?.first.flatMap { UInt8($0) }.map { NumberLocks(rawValue: $0) },
            days: lines["days"]?.first.flatMap { Int($0) },
            isDryRun: lines["dry-run"] != nil,
            isAllOrNothing: lines["all-or-nothing"] != nil,
            createdAt: createdAt,
            step: name,
            total: total,
            node: number,
            updatedAt: updatedAt
        )
        self.position = position
        self.counts = Counts(
            possible: counts[0],
            done: counts[1],
            rejected: counts[2],
            released: counts[3],
            unknown: counts[4],
            unavailable: counts[5]
        )
        carriers = lines["carriers"].map { Set($0.compactMap { OCN($0) }) }
        changedCarriers = Set(lines["changed-carriers"]?.compactMap { OCN($0) } ?? [])
        company = lines["company"]?.first
        isCancelled = lines["cancelled"] != nil
        problem = lines["problem"]?.first
        if let found = lines["routes"]?.compactMap({ Int($0) }), found.count >= 2 {
            routes = RouteImpact(changed: found[0], lost: found[1])
        }
        for kind in RouteWarning.Kind.allCases { warned[kind] = lines[kind.rawValue]?.first.flatMap { Int($0) } }
        partlyRestored = lines["partly-restored"]?.first.flatMap { Int($0) } ?? 0
        if let undo = lines["undoes"], undo.count >= 4 {
            lastRow = Hexadecimal.decode(undo[1]) ?? []
            customers = CustomerCounts(done: Int(undo[2]) ?? 0, left: Int(undo[3]) ?? 0)
        }
        quota = lines["quota"]?.first.flatMap { Int($0) } ?? 0
        selectedCustomer = lines["selected-customer"]?.first.flatMap { CustomerID($0) }
        newCustomer = lines["new-customer"]?.first.flatMap { CustomerID($0) }
    }

    private static func caller(_ lines: JobLines) -> Caller? {
        guard let values = lines["caller"], values.count == 3, let role = Role(rawValue: values[0]) else { return nil }
        return Caller(
            role: role,
            ocn: OCN(values[1]),
            actor: values[2],
            number: lines["caller-number"]?.first.flatMap { TelephoneNumber(digits: $0) },
            scopes: lines["scopes"]?.first?.split(separator: ",").compactMap {
                Numbering.Operation(rawValue: String($0))
            },
            customer: lines["caller-customer"]?.first.flatMap { CustomerID($0) }
        )
    }

    private static func changes(_ lines: JobLines) -> NumberChanges? {
        var values: [String: String] = [:]
        for field in lines.all("field") where field.count == 2 { values[field[0]] = field[1] }
        // The values were checked for their country when the job was placed.
        var changes = try? NumberChanges(anywhere: values)
        for line in lines.all("custom") {
            guard line.count == 4, let privacy = FieldPrivacy(rawValue: line[1]) else { return nil }
            changes?.custom.append(
                CustomValue(
                    name: line[0],
                    text: line[3],
                    handling: FieldHandling(privacy, survivesPort: line[2] == "true")
                )
            )
        }
        return changes
    }

    // MARK: - Selections

    private static func selection(_ lines: JobLines) -> Selection? {
        if let first = lines["range"]?.first { return TelephoneNumber(digits: first).map { .range(first: $0) } }
        if let id = lines["undoes"]?.first { return RequestID(id).map { .job($0) } }
        let filters = lines.all("where")
        if !filters.isEmpty {
            return HoldingsQuery(filters: filters, limit: partSize).map { .holdings($0) }
        }
        guard let values = lines["matching"], values.count == 2, let pattern = pattern(values[1]) else { return nil }
        let texts = lines["places"] ?? [values[0]]
        let places = texts.compactMap(place)
        guard let first = places.first, places.count == texts.count else { return nil }
        let place = places.count == 1 ? first : .all(places)
        return .matching(AvailableQuery(place: place, pattern: pattern, limit: partSize))
    }

    private static func text(_ place: AvailableQuery.Place) -> String {
        switch place {
        case .everywhere: "everywhere"
        case .areaCode(let code): "area:\(code)"
        case .prefix(let start): "abroad:\(start.digits)"
        case .block(let block): "block:\(block)"
        case .near(let point): "near:\(point.latitudeMicrodegrees):\(point.longitudeMicrodegrees)"
        case .region(let name): "region:\(name)"
        case .rateCenter(let center): "centre:\(center)"
        case .town(let town):
            "town:"
                + [
                    town.postalCode, town.city, town.region, town.country,
                    town.areaCodes.map { "\($0)" }.joined(separator: ","), town.position.map { text(.near($0)) } ?? "",
                ].joined(separator: "|")
        // The filters are on a line of their own.
        case .all: "all"
        }
    }

    private static func place(_ text: String) -> AvailableQuery.Place? {
        let parts = text.split(separator: ":", maxSplits: 1).map(String.init)
        guard let kind = parts.first else { return nil }
        let rest = parts.count == 2 ? parts[1] : ""
        switch kind {
        case "everywhere": return .everywhere
        case "area": return UInt16(rest).map { .areaCode($0) }
        case "abroad": return TelephoneNumber(digits: rest).map { .prefix($0) }
        case "block": return BlockPrefix(rest).map { .block($0) }
        case "region": return .region(rest)
        case "centre": return RateCenter(rest).map { .rateCenter($0) }
        case "town":
            let fields = rest.split(separator: "|", omittingEmptySubsequences: false).map(String.init)
            guard fields.count == 6, case .near(let position) = place(fields[5]) else { return nil }
            return .town(
                Place(
                    postalCode: fields[0],
                    city: fields[1],
                    region: fields[2],
                    country: fields[3],
                    position: position,
                    areaCodes: fields[4].split(separator: ",").compactMap { UInt16($0) }
                )
            )
        case "near":
            let degrees = rest.split(separator: ":").compactMap { Int32($0) }
            guard degrees.count == 2 else { return nil }
            return GeographicPosition(latitudeMicrodegrees: degrees[0], longitudeMicrodegrees: degrees[1]).map {
                .near($0)
            }
        default: return nil
        }
    }

    private static func text(_ pattern: NumberPattern) -> String {
        [pattern.startsWith, pattern.endsWith, pattern.contains]
            .map { $0.map { "\($0)" }.joined() }.joined(separator: ",")
    }

    private static func pattern(_ text: String) -> NumberPattern? {
        let parts = text.split(separator: ",", omittingEmptySubsequences: false).map(String.init)
        guard parts.count == 3 else { return nil }
        return try? NumberPattern(startsWith: parts[0], endsWith: parts[1], contains: parts[2])
    }
}
