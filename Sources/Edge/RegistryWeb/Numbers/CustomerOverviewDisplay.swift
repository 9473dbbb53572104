import Formats
import Numbering
import Registry

/// The top of `/my-numbers`: totals, the buttons for all numbers, and a banner for each pending port.
enum CustomerOverviewDisplay {
    /// Builds the overview. If `only` is a port's ID, just that port is shown.
    static func make(_ overview: CustomerOverview, only id: String?, _ site: Site) -> Display {
        var display: Display = [
            "pendingPorts": overview.ports.filter { id == nil || $0.id == id }.map { banner($0, site) }
        ]
        if overview.numberCount > 0 {
            display["totals"] =
                "\(numbers(overview.numberCount)), \(ProgressText.grouped(overview.lockedCount)) locked by you."
        }
        guard overview.isComplete else {
            display["limit"] = ProgressText.grouped(site.records.limits.customerNumbersPerRequest)
            return display
        }
        if overview.lockedCount < overview.numberCount { display["lockAll"] = numbers(overview.numberCount) }
        if overview.lockedCount > 0 { display["unlockAll"] = numbers(overview.lockedCount) }
        return display
    }

    /// Formats a count of phone numbers, such as `1 number` or `20,000 numbers`.
    static func numbers(_ count: Int) -> String {
        ProgressText.grouped(count) + (count == 1 ? " number" : " numbers")
    }

    private static func banner(_ port: PendingPort, _ site: Site) -> Display {
        let count = port.numbers.count
        let gaining = site.company(port.gaining)
        let zone = port.numbers.first.map { site.ports.calendar(of: $0).zone } ?? .utc
        let words = port.isOrder ? site.clock : site.deadline
        let (first, last) = (words(port.dueAt, zone), words(port.lastDueAt, zone))
        let when = first == last ? "on \(first)" : "between \(first) and \(last)"
        let subject = "\(ProgressText.grouped(count)) of your numbers"
        var text =
            switch port.approvedCount {
            case count: "\(subject) will be ported to \(gaining) \(when)."
            case 0: "\(gaining) has asked to port \(subject) \(when)."
            default: "\(gaining) has asked to port \(subject) \(when). Approved: \(numbers(port.approvedCount))."
            }
        if port.earliestAt < port.dueAt {
            text += " The port can take place as early as \(site.clock(port.earliestAt, zone))."
        }
        if !port.canStop { text += " It is too late to stop this port." }
        return [
            "id": port.id, "text": text, "canStop": port.canStop, "count": numbers(count),
            "question": "\(count == 1 ? "The number stays" : "The numbers stay") with your current carrier. "
                + "\(gaining) can request the port again unless you lock \(count == 1 ? "it" : "them").",
        ]
    }
}
