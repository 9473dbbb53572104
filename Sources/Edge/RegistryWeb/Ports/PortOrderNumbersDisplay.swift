import Formats
import Numbering
import Registry

/// What became of each number of a port order. On the order's page, consecutive numbers that are alike share a row.
struct PortOrderNumbersDisplay {
    let request: PageRequest
    let order: PortRecord

    /// One number of the order, with what became of it.
    struct Line {
        let number: TelephoneNumber
        let state: PortStage
        var reason: String
    }

    private struct Row {
        var run: ClosedRange<TelephoneNumber>
        let line: Line
        let routing: PortRouting
        let customer: CustomerRecord?

        var count: Int { Int(run.upperBound.value - run.lowerBound.value) + 1 }

        func isContinued(by next: Row) -> Bool {
            run.upperBound.advanced(by: 1) == next.line.number && routing == next.routing
                && (line.state, line.reason, customer?.id) == (next.line.state, next.line.reason, next.customer?.id)
        }
    }

    /// The most rows on a page, and the most numbers that are read for it.
    static let rowLimit: Int = 200
    private static let numberLimit: Int = 2_000
    /// An order of up to this many numbers has a row for each.
    private static let unfoldedLimit: Int = 10
    private static let endPrefix: String = "through"

    private var site: Site { request.site }

    /// Returns the lines from the index `first` on. Removed numbers come first, because they need attention.
    func lines(from first: Int = 0, limit: Int = .max) -> [Line] {
        var before = first
        var lines: [Line] = []
        func add(_ numbers: [TelephoneNumber], _ line: (TelephoneNumber) -> Line) {
            lines += numbers.dropFirst(before).prefix(limit - lines.count).map(line)
            before -= min(before, numbers.count)
        }
        for removal in order.removals {
            let reason = PortWords.reason(of: removal)
            add(removal.numbers) { Line(number: $0, state: removal.state, reason: reason) }
        }
        add(order.numbers) { number in
            let isAgreed = order.state == .requested && order.agreed.isSortedAndContains(number)
            return Line(number: number, state: isAgreed ? .approved : order.state, reason: "")
        }
        return lines
    }

    /// The rows whose boxes the form has ticked, in ascending order.
    ///
    /// A box has only its row's first number. A hidden field has the last number in its name, so that a kept form fits only the same rows.
    private var tickedRuns: [ClosedRange<TelephoneNumber>] {
        var ends: [String: TelephoneNumber] = [:]
        for (name, first) in request.form.pairs where name.hasPrefix(Self.endPrefix) {
            ends[first] = TelephoneNumber(e164: "+" + name.dropping(prefix: Self.endPrefix))
        }
        return Set(request.form.all("number").compactMap { TelephoneNumber(e164: $0) }).sorted().map { first in
            first...max(first, ends[first.description] ?? first)
        }
    }

    /// The numbers of the ticked rows. Those that have left the order count too, so that a retry is the same request.
    var tickedNumbers: [TelephoneNumber] {
        var rest = order.allNumbers[...]
        return tickedRuns.flatMap { run -> [TelephoneNumber] in
            guard run.lowerBound < run.upperBound else { return [run.lowerBound] }
            let inside = rest.drop { $0 < run.lowerBound }.prefix { $0 <= run.upperBound }
            rest = rest[inside.endIndex...]
            return Array(inside)
        }
    }

    /// Builds one page of the table. `first` is the index of its first number.
    func page(from first: Int) async throws -> Display {
        let total = order.removals.reduce(order.count) { $0 + $1.numbers.count }
        let rows = try await rows(lines(from: first, limit: Self.numberLimit), isFolded: total > Self.unfoldedLimit)
        let (ticked, path) = (Set(tickedRuns), order.address.path)
        var display: Display = [
            "rows": rows.map { self.display(of: $0, ticked: ticked) },
            "hasCustomers": rows.contains { $0.customer != nil },
            "hasOwnRouting": rows.contains { $0.routing != .none },
            "hasReasons": rows.contains { !$0.line.reason.isEmpty },
            "id": order.id.uuid, "ranges": site.ranges(order.numbers, limit: 10),
            "hasIdleNumbers": order.hasIdleNumbers && order.state == .requested,
            "downloads": ["csv": path + "/export?format=csv", "xlsx": path + "/export?format=xlsx"] as Display,
            "removals": order.removals.map { removal -> Display in
                let (state, reason) = (PortWords.state(removal.state).lowercasedFirst, PortWords.reason(of: removal))
                return [
                    "text": "\(PortWords.count(removal.numbers.count)) \(state)" + (reason.isEmpty ? "" : ": " + reason)
                ]
            },
        ]
        let last = rows.reduce(first) { $0 + $1.count }
        guard first > 0 || last < total else { return display }
        display["range"] =
            "\(ProgressText.grouped(first + 1)) to \(ProgressText.grouped(last)) of \(PortWords.count(total))"
        if first > 0 { display["firstPage"] = path }
        if last < total { display["more"] = path + "?from=\(last)" }
        return display
    }

    private func rows(_ lines: [Line], isFolded: Bool) async throws -> [Row] {
        let customers = await site.portQueue.customers(of: lines.map(\.number), in: order, caller: try request.person())
        var rows: [Row] = []
        for var line in lines {
            let number = line.number
            if order.hasIdleNumbers, line.state.isOpen, site.routes.route(of: number).ocn == nil {
                line.reason = "Not listed as in service"
            }
            let row = Row(
                run: number...number,
                line: line,
                routing: order.routing.own(of: number),
                customer: customers[number]
            )
            if isFolded, let last = rows.last, last.isContinued(by: row) {
                rows[rows.count - 1].run = last.run.lowerBound...number
            } else if rows.count < Self.rowLimit {
                rows.append(row)
            } else {
                break
            }
        }
        return rows
    }

    private func display(of row: Row, ticked: Set<ClosedRange<TelephoneNumber>>) -> Display {
        let (first, isRange) = (row.run.lowerBound.description, row.count > 1)
        var display: Display = [
            "text": site.words(row.run), "href": isRange ? "" : "/numbers/" + first, "firstNumber": first,
            "endField": Self.endPrefix + row.run.upperBound.digits,
            "size": isRange ? PortWords.count(row.count) : "",
            "outcome": PortWords.state(row.line.state).lowercasedFirst,
            "class": PortWords.tag(row.line.state.portState),
            "detail": row.line.reason, "isIn": row.line.state.isOpen, "isTicked": ticked.contains(row.run),
            "ownRouting": PortRoutingForm(request: request).summary(row.routing),
        ]
        if let customer = row.customer { display["ownCustomer"] = PortDetailsDisplay.customer(customer) }
        return display
    }
}
