import Formats
import Numbering
import Registry
import RegistryHTTP

/// Finds the ports, customers, carriers, places, blocks and numbers that match the text of the search box.
///
/// Each kind is read through its own service, which leaves out what the visitor may not see.
struct SiteSearch: Sendable {
    let freeNumbers: FreeNumbers
    let numbers: Numbers
    let portQueue: PortQueue

    /// The most results shown of each kind.
    private static let shown = 8

    private struct Result {
        let text: String
        let detail: String
        let path: String
    }

    /// The results of one kind. `all` is the path of their complete list, if there is one.
    private struct Group {
        let title: String
        let results: [Result]
        var all: String?
        var isComplete = true
    }

    /// Returns the display of the results page, or `nil` if the text matches nothing, or only numbers.
    ///
    /// Unless the text `isName`, the number's own page or error says more than a search that stopped early.
    func results(for text: String, isName: Bool, _ request: PageRequest) async -> Display? {
        guard (2...100).contains(text.count), text.contains(where: { $0.isLetter || $0.isNumber }) else { return nil }
        let query = "?q=" + text.percentEncoded
        let carriers = carriers(text, request)
        let (customers, isComplete) = await customers(text, request).outcome
        let (ports, areAllPorts) = await ports(text, isName: isName, request).outcome
        var groups = [
            Group(title: "Customers", results: customers, all: "/customers" + query, isComplete: isComplete),
            Group(title: "Places", results: request.country.home.has(.places) ? await places(text) : []),
            Group(title: "Carriers", results: carriers, all: "/ocns" + query),
            Group(title: "Blocks", results: blocks(text, request)),
            Group(title: "Ports", results: ports, all: "/ports" + query + "&view=all", isComplete: areAllPorts),
        ]
        guard groups.contains(where: { !$0.results.isEmpty || isName && !$0.isComplete }) else { return nil }
        let (numbers, areAll) = await holdings(text, request).outcome
        groups.append(Group(title: "Numbers", results: numbers, all: "/numbers" + query, isComplete: areAll))
        return [
            "available": (try? NumberPattern(contains: text)) == nil ? "" : "/find?contains=" + text.percentEncoded,
            "groups": groups.filter { !$0.results.isEmpty || !$0.isComplete }.map { group -> Display in
                [
                    "heading": group.title, "isPartial": !group.isComplete,
                    "all": group.results.count > Self.shown || !group.isComplete ? group.all ?? "" : "",
                    "results": group.results.prefix(Self.shown).map {
                        ["text": $0.text, "detail": $0.detail, "path": $0.path] as Display
                    },
                ]
            },
        ]
    }

    private func carriers(_ text: String, _ request: PageRequest) -> [Result] {
        request.site.carriers(containing: text).prefix(Self.shown + 1).map { record in
            let facts = ["\(FieldWords.label("ocn")) \(record.ocn)", record.state, record.isActive ? nil : "inactive"]
            return Result(text: record.company, detail: Self.joined(facts), path: "/ocns/\(record.ocn)")
        }
    }

    private func customers(_ text: String, _ request: PageRequest) async -> Scanned<[Result]> {
        guard let caller = request.caller, caller.carrier != nil else { return .complete([]) }
        var found = await request.site.customers(containing: text, caller: caller)
        if let record = CustomerID(text).flatMap({ request.site.customers.known($0, caller: caller) }) {
            found = .complete([record])
        }
        return found.map { $0.map { Result(text: $0.name, detail: $0.reference ?? "", path: "/customers/\($0.id)") } }
    }

    /// Only a name gets a first look, because digits that match nothing lead to a page that can't say so.
    private func ports(_ text: String, isName: Bool, _ request: PageRequest) async -> Scanned<[Result]> {
        var query = PortQueueQuery(view: .all, text: text, limit: Self.shown + 1)
        query.isFirstLook = isName
        guard let caller = request.caller,
            let page = try? await portQueue.list(query, withVerdicts: false, caller: caller)
        else {
            return .complete([])
        }
        let site = request.site
        let results: [Result] = page.entries.map { entry in
            let carriers =
                (entry.losing.map { "from \(site.carrier($0)) " } ?? "") + "to " + site.carrier(entry.gaining)
            let day = site.ports.calendar(of: entry.numbers.first).zone.day(entry.requestedAt, showsYear: true)
            let detail = Self.joined([entry.reference, carriers, "requested " + day])
            let text =
                switch entry.subject {
                case .number(let number): "Port of " + site.configuration.national(number)
                case .order:
                    "Port order for \(ProgressText.grouped(entry.count)) number" + (entry.count == 1 ? "" : "s")
                case .reversal: "Request to reverse a port"
                }
            return Result(text: text, detail: detail, path: entry.path)
        }
        return Scanned(results, isComplete: page.isComplete)
    }

    /// States, postal codes, towns and rate centers, each leading to its available numbers.
    private func places(_ text: String) async -> [Result] {
        func result(_ name: String, _ detail: String, _ field: String, _ value: String) -> Result {
            Result(text: name, detail: detail, path: "/find?\(field)=" + value.percentEncoded)
        }
        func codes(_ town: Place) -> String {
            let codes = freeNumbers.areaCodes(of: town).map { "\($0)" }
            return codes.isEmpty
                ? "" : (codes.count == 1 ? "Area code " : "Area codes ") + codes.joined(separator: ", ")
        }
        if let town = SearchPlace.town(postalCode: text, freeNumbers) {
            return [result(town.shortText, codes(town), "zip", town.postalCode)]
        }
        var found: [Result] = []
        if let region = Region(text), freeNumbers.region(named: region.code) != nil {
            found.append(result(region.name, "State or province", "place", region.code))
        }
        for town in freeNumbers.places.places(named: text, limit: 5) where town.position != nil {
            found.append(result(town.shortText, codes(town), "place", town.shortText))
        }
        for (center, block) in await freeNumbers.rateCenters(startingWith: text, limit: 3) {
            found.append(result(center.text, "Rate center in area code \(block.areaCode)", "rateCentre", center.text))
        }
        return found
    }

    private func blocks(_ text: String, _ request: PageRequest) -> [Result] {
        guard let block = BlockPrefix(written: text),
            request.records.tables.areaCode(of: block.numbers.lowerBound) != nil
        else { return [] }
        let place = freeNumbers.place(of: block.numbers.upperBound) ?? ""
        return [Result(text: block.written, detail: place, path: "/blocks/\(block)")]
    }

    private func holdings(_ text: String, _ request: PageRequest) async -> Scanned<[Result]> {
        var query = HoldingsQuery(limit: Self.shown + 1)
        query.text = SearchText(text)
        guard query.text != nil, let caller = request.caller, PageHandler.admits(caller, .operation(.listHoldings)),
            let page = try? await numbers.list(query, caller: caller)
        else { return .complete([]) }
        let results = page.items.map(\.record).map { record in
            Result(
                text: request.site.configuration.national(record.number),
                detail: Self.joined([record.deliveredCNAM(for: caller), record.effectiveState(at: page.asOf).rawValue]),
                path: "/numbers/\(record.number)"
            )
        }
        return page.next == nil || results.count == query.limit ? .complete(results) : .partial(results)
    }

    private static func joined(_ facts: [String?]) -> String { facts.compactMap(\.self).joined(separator: " · ") }
}
