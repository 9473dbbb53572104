import Formats
import Hummingbird
import Numbering
import Registry
import RegistryHTTP

/// `/find`: searches for available numbers, and allocates the selected ones.
struct FindPages: Sendable {
    let freeNumbers: FreeNumbers
    /// The pages that allocate the selected numbers.
    let bulkPages: BulkPages

    static let pageSize = 30
    private static let filters = [
        "areaCode", "place", "zip", "rateCentre", "contains", "startsWith", "endsWith", "near", "like", "consecutive",
        "country", "block", "holder",
    ]

    var handlers: [PageHandler] {
        [
            PageHandler(.get, "/find", .anybody) { request in try await find(request) },
            PageHandler(.post, "/find", Self.allocation, handle: allocate),
            PageHandler(.get, "/map.json", .anybody, handle: map),
        ]
    }

    /// Subscribers can allocate a number too, but only one, so selecting is for those who can place jobs.
    private static let allocation = PageHandler.Access.operation(.importNumbers)

    private func find(_ request: PageRequest, refusal: Explanation? = nil) async throws -> Response {
        let query = request.query
        var display: Display = [
            "tiles": request.site.configuration.tiles?.url ?? "",
            "attribution": request.site.configuration.tiles?.attribution ?? "",
            "canSelect": PageHandler.admits(request.caller, Self.allocation),
            "isAdministrator": request.caller?.role == .systemAdministrator,
            "filters": Self.filters.compactMap { name in query[name].map { ["name": name, "value": $0] as Display } },
        ]
        display["formOCN"] = request.form["ocn"] ?? query["holder"] ?? ""
        for name in Self.filters { display[name] = query[name] ?? "" }
        if let refusal { display["refusal"] = AlertDisplay.make(refusal) }
        do {
            var (search, spelling) = try self.search(request)
            search.cursor = query["cursor"].flatMap { AvailableCursor($0) }
            let page = try await freeNumbers.find(search, caller: request.caller)
            display["runs"] = try await runs(besides: page.items, search, request).map { run -> Display in
                [
                    "start": run.lowerBound.description, "size": CountWords.counted(search.limit, "number"),
                    "range": request.site.words(run),
                ]
            }
            let pressed = search.pattern.contains.map(\.description).joined()
            display["hint"] =
                query["contains"].map { text in
                    text.contains(where: \.isLetter) && text.uppercased() != pressed
                        ? text.uppercased() + " is " + pressed : ""
                } ?? ""
            let origins = await freeNumbers.origins(of: page.items)
            display["numbers"] = page.items.map { result($0, from: origins[$0], spelling, request) }
            display["towns"] = towns(search.place)
            display["focus"] =
                search.place == .everywhere ? "" : page.items.first?.areaCode?.digits ?? ""
            display["isEmpty"] = page.items.isEmpty
            display["asOf"] = request.site.timeDisplay(page.asOf)
            if let next = page.next {
                display["more"] = "/find?" + joined(query.query(without: ["cursor"]), "cursor=" + next.description)
            }
        } catch {
            display["problem"] = Self.display(try request.explanation(of: error))
        }
        return request.page("find", title: "Find a number", display, status: refusal?.status ?? .ok)
    }

    private func search(_ request: PageRequest) throws -> (AvailableQuery, NumberSpelling) {
        let spelling = try Self.spelling(request.query)
        var search = AvailableQuery(place: try place(request), pattern: spelling.pattern, limit: Self.pageSize)
        // Without an open pool, an administrator's search needs a carrier whose blocks it covers.
        if let text = request.query["holder"] { search.ocn = try request.carrier(named: text, field: "holder") }
        if let count = try Self.runLength(request.query) { (search.limit, search.isConsecutive) = (count, true) }
        return (search, spelling)
    }

    /// The run that was found and up to two more, with those that start at a round number first.
    private func runs(besides found: [TelephoneNumber], _ search: AvailableQuery, _ request: PageRequest) async throws
        -> [ClosedRange<TelephoneNumber>]
    {
        guard search.isConsecutive, !found.isEmpty else { return [] }
        var (round, runs) = (search, [ClosedRange<TelephoneNumber>]())
        if search.pattern.endsWith.isEmpty { round.pattern = search.pattern.ending(in: search.limit > 10 ? "00" : "0") }
        for _ in 0..<2 {
            let page = try await freeNumbers.find(round, caller: request.caller)
            (runs, round.cursor) = (runs + page.items.runs, page.next)
            if page.next == nil { break }
        }
        return runs + found.runs.filter { !runs.contains($0) }
    }

    private func result(
        _ number: TelephoneNumber,
        from origin: NumberOrigin?,
        _ spelling: NumberSpelling,
        _ request: PageRequest
    ) -> Display {
        var display = request.site.numberDisplay(number)
        display["parts"] =
            request.country.hasFixedNotation(number)
            ? Self.parts(number, marking: spelling.matchedPositions(in: number))
            : [["text": request.site.configuration.national(number), "mark": false] as Display]
        display["word"] = spelling.text(of: number) ?? ""
        display["town"] = origin?.place ?? ""
        display["center"] = origin?.rateCenter?.text ?? ""
        display["isSelected"] = request.form.all("number").contains(number.description)
        return display
    }

    /// Says which town a name or postal code was taken for, and which area codes it has.
    private func towns(_ place: AvailableQuery.Place) -> [Display] {
        place.filters.compactMap { filter in
            guard case .town(let town) = filter else { return nil }
            let codes = freeNumbers.areaCodes(of: town).map { "\($0)" }
            return [
                "name": town.shortText, "codes": codes.joined(separator: ", "), "hasSeveral": codes.count > 1,
                "looksBeyond": place.filters.count == 1,
            ]
        }
    }

    private static func display(_ explanation: Explanation) -> Display {
        var explanation = explanation
        if let field = explanation.field.map({ $0.dropping(prefix: "matching.") }) { explanation.field = field }
        return ["title": explanation.title, "detail": explanation.detail, "field": explanation.field ?? ""]
    }

    private func joined(_ one: String, _ other: String) -> String {
        one.isEmpty ? other : one + "&" + other
    }

    private func place(_ request: PageRequest) throws -> AvailableQuery.Place {
        let query = request.query
        var plan = try request.chooseCountry(query)
        var block = try query.read("block", PageCountry.current.blockRule) { PageCountry.current.block($0) }
        if let text = query["like"], let number = try? request.site.configuration.api.number(text) {
            // If another request allocated the visitor's chosen number first, suggest similar numbers.
            (plan, block) = (request.country.policy.plan(of: number), request.records.tables.block(of: number))
        }
        let areaCode = try request.areaCode(query)
        // The menu always has a value, so an area code or a block takes precedence.
        let named = areaCode?.countryCode ?? block?.numbers.lowerBound.callingCode
        let isLocal = ["near", "zip", "place", "rateCentre"].contains { query[$0] != nil }
        request.country.follow(named ?? plan?.code ?? (isLocal ? 1 : nil))
        return try SearchPlace(
            country: named == nil ? plan?.country : nil,
            areaCode: areaCode,
            block: block,
            near: try query.read("near", "must be coordinates such as 40.71,-74.01", GeographicPosition.parse),
            zip: query["zip"],
            place: query["place"],
            rateCenter: query["rateCentre"]
        ).resolved(freeNumbers)
    }

    private static func runLength(_ values: FormValues) throws -> Int? {
        try values.read("consecutive", "must be 1 to \(AvailableQuery.longestRun) numbers") { text in
            Int(text).flatMap { (1...AvailableQuery.longestRun).contains($0) ? $0 : nil }
        }
    }

    /// The job for the run that the page showed, for any of its matches, or else for the selected numbers.
    private func spec(_ request: PageRequest) throws -> JobSpec {
        let (form, limit) = (request.form, request.records.limits.jobSize)
        let operation: JobSpec.Operation = form["reserve"] == nil ? .allocate : .reserve
        let start: TelephoneNumber? = (form["runStart"] ?? form["reserve"]).flatMap { TelephoneNumber(e164: $0) }
        if let first = start, let count = try Self.runLength(form) {
            return JobSpec(operation: operation, selection: .range(first: first, count: count), isAllOrNothing: true)
        }
        if operation == .allocate, form["run"] == "dry" || form["count"] != nil {
            guard let count = form["count"].flatMap({ Int($0) }), (1...limit).contains(count) else {
                throw Explanation.field("count", "must be 1 to \(limit)")
            }
            return JobSpec(
                operation: .allocate,
                selection: .matching(try search(request).0, count: count),
                isDryRun: true
            )
        }
        return JobSpec(operation: operation, selection: .numbers(Set(try form.tickedNumbers()).sorted()))
    }

    private static func spelling(_ query: FormValues) throws -> NumberSpelling {
        try NumberSpelling(
            startsWith: query["startsWith"] ?? "",
            endsWith: query["endsWith"] ?? "",
            contains: query["contains"] ?? ""
        )
    }

    /// Allocates or reserves the selected numbers, and shows the outcome for each.
    private func allocate(_ request: PageRequest) async throws -> Response {
        let search = request.ofPage(with: Set(Self.filters))
        return try await request.failing(on: { try await find(search, refusal: $1) }) {
            var spec = try spec(search)
            spec.ocn = try request.ocn("ocn")
            spec.changes = try await request.allocationChanges(
                plan: spec.selection.plan(under: request.country.policy)
            )
            if spec.operation == .reserve, spec.changes.without(.customer) != .none {
                throw Explanation.field("tags", "must be empty, because a reservation saves only the customer")
            }
            if case .matching(_, 1_001...) = spec.selection { return try await bulkPages.submit(spec, request) }
            return try await bulkPages.page(for: spec, back: "/find?" + search.query.query(), request)
        }
    }

    /// Splits a number's national digits into parts and marks those at the `wanted` positions after the area code.
    private static func parts(_ number: TelephoneNumber, marking wanted: Set<Int>) -> [Display] {
        let digits = Array(number.digits.utf8.dropFirst())
        guard digits.count == 10 else { return [["text": number.digits, "mark": false]] }
        var parts: [(text: String, isMarked: Bool)] = [("(", false)]
        for (index, digit) in digits.enumerated() {
            if index == 3 { parts.append((") ", false)) }
            if index == 6 { parts.append(("-", false)) }
            parts.append((String(UnicodeScalar(digit)), wanted.contains(index - 3)))
        }
        var merged: [(text: String, isMarked: Bool)] = []
        for part in parts {
            if let last = merged.last, last.isMarked == part.isMarked {
                merged[merged.count - 1].text += part.text
            } else {
                merged.append(part)
            }
        }
        return merged.map { ["text": $0.text, "mark": $0.isMarked] }
    }

    /// The locations of area codes, for the map.
    private func map(_ request: PageRequest) async throws -> Response {
        let areas = request.records.tables.areaCodes
        return request.json { writer in
            writer.beginObject()
            writer.name("areaCodes")
            writer.beginArray()
            for entry in areas {
                guard let position = entry.record.position, entry.record.status == .open else { continue }
                writer.beginArray()
                writer.string(entry.record.areaCode.written)
                writer.string(entry.record.place ?? "")
                writer.value(.number("\(Double(position.latitudeMicrodegrees) / 1e6)"))
                writer.value(.number("\(Double(position.longitudeMicrodegrees) / 1e6)"))
                writer.endArray()
            }
            writer.endArray()
            writer.endObject()
        }
    }
}
