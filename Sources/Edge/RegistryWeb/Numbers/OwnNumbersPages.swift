import Formats
import HTTPTypes
import Hummingbird
import Numbering
import Registry
import RegistryHTTP

/// `/my-numbers`: the home page of a customer's users, with the customer's numbers and bulk actions.
struct OwnNumbersPages: Sendable {
    let numbers: Numbers
    let ports: Ports
    let bulkPages: BulkPages

    private static let operations: [JobSpec.Operation] = [.lock, .unlock]

    var handlers: [PageHandler] {
        [
            PageHandler(.get, "/my-numbers", .operation(.listOwnNumbers)) { request in try await list(request) },
            PageHandler(.get, "/my-numbers/export", .operation(.listOwnNumbers), handle: export),
            PageHandler(.post, "/my-numbers/pin", .operation(.listOwnNumbers), handle: setPIN),
            PageHandler(.post, "/my-numbers/actions", .operation(.listOwnNumbers), handle: act),
            PageHandler(.post, "/my-numbers/stop", .operation(.listOwnNumbers), handle: stop),
            PageHandler(.post, "/my-numbers/lock", .operation(.listOwnNumbers)) { try await setLocks($0, to: true) },
            PageHandler(.post, "/my-numbers/unlock", .operation(.listOwnNumbers)) { try await setLocks($0, to: false) },
        ]
    }

    // MARK: - The list

    private func list(_ request: PageRequest, problem: Explanation? = nil, results: Display? = nil) async throws
        -> Response
    {
        let values = request.query
        let reviewed = values["port"]
        // Filtering as the user types replaces only the list, so skip the overview, which requires a scan of all
        // numbers.
        let isLiveFilter = reviewed == nil && request.http.headers[.known("X-Requested-With")] == "fetch"
        let overview =
            isLiveFilter
            ? nil
            : try await ports.overview(of: try Self.customer(request), caller: request.person())
        let (entries, list) =
            if let reviewed {
                try await page(of: overview?.ports.first { $0.id == reviewed }?.numbers ?? [], request)
            } else {
                try await filteredPage(request)
            }
        let ticked = Set(request.form.all("number"))
        var display: Display = [
            "q": values["q"] ?? "", "isFiltered": values["q"] != nil,
            "isReview": reviewed != nil,
            "rows": entries.map { entry -> Display in
                var row = request.site.rowDisplay(entry, now: request.now, caller: request.caller)
                row["isTicked"] = ticked.contains(entry.record.number.description)
                row["isLocked"] = !entry.record.locks.isDisjoint(with: NumberRecord.portLocks)
                return row
            },
            "operations": JobSpec.Operation.menu(Self.operations, chosen: nil),
            "pinDays": "\(ports.policy.following(request.country.plan, for: nil).pinDays)", "back": "/my-numbers",
        ]
        display["list"] = list.merging([
            "csv": "/my-numbers/export?format=csv", "xlsx": "/my-numbers/export?format=xlsx",
        ]) { $1 }
        if let ocn = request.caller?.ocn { display["carrier"] = request.site.carrierDisplay(ocn) }
        if let overview {
            display.merge(CustomerOverviewDisplay.make(overview, only: reviewed, request.site)) { _, new in new }
        }
        if let results { display["results"] = results }
        return request.page("my-numbers", title: "My numbers", display, problem: problem)
    }

    private typealias Table = SortedList<Versioned<NumberRecord>>

    private static func table(_ request: PageRequest) -> Table {
        Table(
            path: "/my-numbers",
            noun: "number",
            // A word search is sorted by the word that matched.
            natural: request.query["q"]?.contains(where: \.isLetter) ?? false ? "" : "number",
            columns: [
                .init(key: "number", title: "Number") { $0.record.number.digits },
                .init(key: "state", title: "Status") { $0.record.state.rawValue },
                .init(key: "cnam", title: "Caller name") { $0.record.cnam ?? "" },
                .init(key: "location", title: "Location") { $0.record.location?.orPlaceholder ?? "" },
                .init(key: "lock", title: "Port lock") {
                    $0.record.locks.isDisjoint(with: NumberRecord.portLocks) ? "off" : "on"
                },
            ]
        )
    }

    /// One page of the numbers that match the filter.
    private func filteredPage(_ request: PageRequest) async throws -> (
        items: [Versioned<NumberRecord>], display: Display
    ) {
        var query = HoldingsQuery(limit: 1)
        query.text = try request.query.read("q", "must be at most 100 characters, with a letter or digit") {
            SearchText($0)
        }
        let caller = try request.person()
        return try await Self.table(request).page(
            request,
            isReversible: query.text == nil,
            read: HoldingsPages(numbers: numbers).reader(query, caller),
            count: { try await numbers.count(query, caller: caller) }
        )
    }

    /// One page of the numbers of a pending port.
    private func page(of all: [TelephoneNumber], _ request: PageRequest) async throws -> (
        items: [Versioned<NumberRecord>], display: Display
    ) {
        let read: Table.Reader = { cursor, limit, _ in
            let rest = all.drop { number in cursor.map { number.digits <= $0 } ?? false }
            let shown = rest.prefix(limit)
            var entries: [Versioned<NumberRecord>] = []
            for number in shown {
                let status = try await numbers.show(number, consistency: .local, caller: request.caller)
                if case .held(let entry) = status { entries.append(entry) }
            }
            return (entries, rest.count > shown.count ? shown.last?.digits : nil)
        }
        return try await Self.table(request).page(request, read: read) { ListTotal(count: all.count) }
    }

    /// Downloads all of the customer's numbers.
    private func export(_ request: PageRequest) async throws -> Response {
        let (site, caller) = (request.site, try request.person())
        let columns = ["number", "state", "cnam", "location", "port_lock", "porting_to"]
        let first = HoldingsQuery(limit: site.records.limits.pageSize)
        return TableDownload("my-numbers", columns: columns, request).response(from: first) { query in
            let page = try await numbers.list(query, caller: caller)
            let now = site.records.now
            let rows = page.items.map { entry -> [String] in
                let record = entry.record.settled(at: now)
                return [
                    record.number.description, record.effectiveState(at: now).rawValue,
                    record.deliveredCNAM(for: caller) ?? "", record.location?.orPlaceholder ?? "",
                    record.locks.isDisjoint(with: NumberRecord.portLocks) ? "off" : "on",
                    record.port.flatMap { $0.isOpen ? site.carrier($0.gaining) : nil } ?? "",
                ]
            }
            var next = query
            next.after = page.next
            return (rows, page.next == nil ? nil : next)
        }
    }

    private static func customer(_ request: PageRequest) throws -> CustomerID {
        guard let id = request.caller?.customer else { throw Explanation.notFound }
        return id
    }

    // MARK: - All numbers at once

    private func stop(_ request: PageRequest) async throws -> Response {
        try await request.failing(on: { try await list($0, problem: $1) }) {
            guard let port = request.form["port"] else { throw Self.portNotFound }
            let results: [JobReport.Result]
            do {
                results = try await ports.stopPorts(of: Self.customer(request), portID: port, request.command())
            } catch RequestFailure.rejected(.notFound) {
                throw Self.portNotFound
            }
            return try await report(results, request) { count in
                count == 0
                    ? "This port had already ended. Your numbers stay with your carrier."
                    : "Stopped the port of \(CustomerOverviewDisplay.numbers(count))."
            }
        }
    }

    private static let portNotFound = Explanation(
        .notFound,
        "not-found",
        "This port is no longer pending.",
        detail: "The port may have completed. If numbers are missing from the list, contact your carrier.",
        advice: "Nothing was changed."
    )

    private func setLocks(_ request: PageRequest, to isLocked: Bool) async throws -> Response {
        try await request.failing(on: { try await list($0, problem: $1) }) {
            let results = try await ports.setLocks(of: Self.customer(request), isLocked: isLocked, request.command())
            return try await report(results, request) { count in
                "Your port lock is now \(isLocked ? "on" : "off") for \(CustomerOverviewDisplay.numbers(count))."
            }
        }
    }

    /// Returns to the list with a notice if the action succeeded for every number. If the action failed for some
    /// numbers, shows the failures.
    private func report(
        _ results: [JobReport.Result],
        _ request: PageRequest,
        notice: (_ count: Int) -> String
    ) async throws -> Response {
        let failures = results.filter { !$0.isDone }
        guard !failures.isEmpty else { return request.redirect("/my-numbers", notice: notice(results.count)) }
        let counts = [("done", results.count - failures.count), ("not done", failures.count)]
        let display: Display = [
            "counts": counts.map { ["name": $0.0, "count": ProgressText.grouped($0.1)] as Display },
            "rows": request.site.folded(failures.prefix(100).map { BulkPages.row($0, isDryRun: false, request.site) }),
        ]
        return try await list(request, results: display)
    }

    // MARK: - Selected numbers

    /// The selected numbers, or `nil` for all numbers.
    private static func picked(_ request: PageRequest) throws -> [TelephoneNumber]? {
        request.form.flag("all") ? nil : try request.form.tickedNumbers()
    }

    private func setPIN(_ request: PageRequest) async throws -> Response {
        let id = try Self.customer(request)
        return try await request.failing(on: { try await list($0, problem: $1) }) {
            let issued = try await ports.setPIN(ofCustomer: id, try Self.picked(request), request.command())
            return CustomerPINPage.make(issued, request, back: "/my-numbers")
        }
    }

    private func act(_ request: PageRequest) async throws -> Response {
        try await request.failing(on: { try await list($0, problem: $1) }) {
            let operation = try request.form.choice("operation", among: Self.operations)
            guard let picked = try Self.picked(request) else {
                throw Explanation.field("number", "must be selected in the list")
            }
            let spec = JobSpec(
                operation: operation,
                selection: .numbers(picked),
                isDryRun: request.form["run"] != "real"
            )
            return try await list(request, results: try await bulkPages.results(of: spec, request))
        }
    }
}

/// The response to a bulk PIN request. This page is the only place where the PIN appears.
enum CustomerPINPage {
    static func make(_ issued: IssuedCustomerPIN, _ request: PageRequest, back: String) -> Response {
        let without = issued.results.filter { !$0.isDone }
        return request.page(
            "customer-pin",
            title: "Porting \(PageCountry.pin)",
            [
                "pin": issued.pin?.text ?? "", "isShown": issued.pin != nil, "back": back,
                "count": "\(issued.results.count - without.count)", "hasNone": issued.results.count == without.count,
                "expires": request.site.timeDisplay(issued.expiresAt), "hasWithout": !without.isEmpty,
                "withoutCount": "\(without.count)",
                "rows": request.site.folded(
                    without.prefix(100).map { BulkPages.row($0, isDryRun: false, request.site) }
                ),
            ]
        )
    }
}
