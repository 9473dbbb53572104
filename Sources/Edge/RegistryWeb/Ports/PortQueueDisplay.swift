import Formats
import Numbering
import Registry

/// The work queue's rows and tiles, which the home page and `/ports` share.
struct PortQueueDisplay {
    let request: PageRequest
    /// The carrier whose queue is shown, or `nil` for all carriers.
    let ocn: OCN?
    var zones: PortZones
    /// The end of a time in the zone that the headings name.
    private let zoneSuffix: String

    private var site: Site { request.site }

    init(_ request: PageRequest, of ocn: OCN?) {
        self.request = request
        self.ocn = ocn
        zones = PortZones(request.records)
        zoneSuffix = " " + request.site.pageZone.longName
    }

    // MARK: - Tiles

    /// One tile for each open part of the queue. `path` returns the address of a part.
    static func tiles(
        _ counts: PortQueueCounts,
        current: PortQueueQuery.View? = nil,
        path: (PortQueueQuery.View) -> String
    ) -> [Display] {
        let tiles: [(PortQueueQuery.View, Int, String)] = [
            (.attention, counts.attention, "Needs attention"),
            (.waiting, counts.waiting, "Awaiting the other carrier"),
            (.scheduled, counts.scheduled, "Scheduled"),
        ]
        return tiles.map { view, count, name in
            [
                "view": view.rawValue, "figure": figure(count, counts), "name": name, "href": path(view),
                "isUrgent": view == .attention && count > 0, "isCurrent": view == current,
            ]
        }
    }

    /// Formats one of the counts. A plus sign shows that the queue was too long to count to its end.
    static func figure(_ count: Int, _ counts: PortQueueCounts) -> String {
        ProgressText.grouped(count) + (counts.isComplete ? "" : "+")
    }

    // MARK: - Rows

    mutating func rows(_ entries: [PortEntry]) -> [Display] { entries.map { row($0) } }

    private mutating func row(_ entry: PortEntry) -> Display {
        let zone = zones.zone(of: entry)
        func shown(_ time: Timestamp) -> Timestamp {
            entry.isOrder && time == entry.dueAt ? time : zone.lastMinute(before: time)
        }
        let first = entry.numbers.first.map { site.configuration.national($0) } ?? ""
        let size = PortWords.count(entry.count, of: entry.numbers.count)
        var row: Display = [
            "href": entry.path, "label": entry.isOrder ? "Order for " + size : first,
            "note": entry.isOrder ? entry.reference ?? first + (entry.numbers.count > 1 ? " and others" : "") : "",
            "hasReference": entry.reference != nil, "direction": direction(of: entry), "other": other(in: entry),
            "customerName": entry.customerName ?? entry.details.name ?? "",
            "stateText": PortWords.state(entry.state), "tag": PortWords.tag(entry.state), "task": task(of: entry),
            "needsAnswer": entry.task == .respond,
            "due": entry.state.isOpen || entry.state == .completed ? clock(shown(entry.dueAt), zone) : "",
            "updated": site.timeDisplay(entry.changedAt), "deadline": "",
        ]
        row["canPortNow"] = ocn == entry.gaining && entry.portNowFrom ?? .latest <= request.now
        row["hasRemark"] =
            ocn != nil && entry.hasNewRemark
            && entry.lastRemarkBy.map { $0 != (ocn == entry.gaining ? .gaining : .losing) } ?? false
        row["verdict"] = entry.verdict.map(PortVerdictDisplay.brief) ?? ""
        row["verdictTag"] = entry.verdict.map { PortVerdictDisplay.tag($0.result) } ?? ""
        if let name = entry.verdict?.groups.first?.customer?.name { row["customerName"] = name }
        if entry.isReversed { row["stateText"] = "Reversed" }
        if case .reversal = entry.subject {
            row["label"] = "Reversal of " + (entry.count == 1 ? first : PortWords.count(entry.count))
            row["due"] = ""
        }
        if let deadline = entry.task == .correct ? entry.failure?.until : entry.deadline {
            row["deadline"] =
                [
                    "what": deadlineName(of: entry), "clock": clock(shown(deadline), zone),
                    "isNear": entry.task != nil && deadline < request.now.adding(days: 1),
                ] as Display
        }
        return row
    }

    /// What follows the headings of the columns with times. A zone without an abbreviation is too long for every cell.
    static func zoneNote(_ site: Site) -> String {
        let zone = site.pageZone
        return site.clock(site.records.now, zone).hasSuffix(zone.longName) ? " (\(zone.longName))" : ""
    }

    private func clock(_ time: Timestamp, _ zone: CivilZone) -> String {
        site.clock(time, zone).replacing(zoneSuffix, with: "")
    }

    func direction(of entry: PortEntry) -> String {
        ocn == nil ? "" : ocn == entry.gaining ? "Port-in" : "Port-out"
    }

    private func other(in entry: PortEntry) -> String {
        func name(_ ocn: OCN?) -> String {
            ocn.map(site.company) ?? "no carrier"
        }
        guard let ocn else { return "\(name(entry.losing)) → \(name(entry.gaining))" }
        return ocn == entry.gaining ? "from " + name(entry.losing) : "to " + name(entry.gaining)
    }

    /// What the reader has to do, or an empty text.
    func task(of entry: PortEntry) -> String {
        switch entry.task {
        case nil: return ""
        case .respond: return "Approve or reject"
        case .answerDate: return "Accept or decline an earlier date"
        case .answerReversal: return "Approve or reject the reversal"
        case .resolveConflict: return entry.cause.map { PortWords.cause($0) } ?? "Resolve the conflict"
        case .followUp: return "Due within a day, with no response yet"
        case .correct:
            guard let failure = entry.failure else { return "" }
            let reason = PortWords.failure(failure.state, entry.cause)
            return entry.isOrder
                ? "\(PortWords.count(failure.count)) to correct: \(reason.lowercasedFirst)" : reason
        }
    }

    /// Why a port was rejected or disputed. For an order, the text says how many numbers each reason applies to.
    func reason(of entry: PortEntry) -> String {
        guard entry.isOrder else { return entry.cause.map { PortWords.cause($0) } ?? "" }
        return entry.rejections.map { rejection in
            let count = PortWords.count(rejection.numbers.count, of: entry.numbers.count)
            return "\(count) rejected" + (rejection.cause.map { ": " + PortWords.cause($0).lowercasedFirst } ?? "")
        }.joined(separator: "; ")
    }

    private func deadlineName(of entry: PortEntry) -> String {
        if entry.task == .correct { return "Resubmit by" }
        if entry.task == .answerDate { return "Response due" }
        return PortWords.deadline(in: entry.state)
    }
}

extension PortEntry {
    /// The path of the port's or the order's page.
    var path: String {
        switch subject {
        case .number(let number): PortAddress.number(number).path
        case .order(let id): PortAddress.order(id).path
        case .reversal(let id): "/port-reversals/" + id.uuid
        }
    }
}

extension PageRequest {
    /// Returns a link to the most urgent port that needs attention, other than the given one, so that a clerk can work
    /// through the queue without returning to the list.
    func nextPort(after address: PortAddress) async -> String {
        guard let caller, portCounts?.attention ?? 0 > 0,
            let page = try? await site.portQueue.list(
                .init(view: .attention, limit: 2),
                withVerdicts: false,
                caller: caller
            )
        else { return "" }
        return page.entries.first { $0.path != address.path }?.path ?? ""
    }
}
