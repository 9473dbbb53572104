import Numbering
import Registry

/// Tells a carrier about its mergers. The `merger-news` partial shows the displays, under the name `mergerNews`.
enum MergerNews {
    /// How long a merger is news after it has ended. It stays on the carrier's own page.
    private static let days = 30
    private static let recentLimit = 3

    /// The running and recent mergers of the visitor's carrier.
    static func recent(_ request: PageRequest) async -> [Display] {
        guard let caller = request.caller, let ocn = caller.carrier else { return [] }
        // Mergers are indexed by their start. This allows for one that ran as long as it then stays news.
        return await request.site.mergers.summaries(
            of: ocn,
            caller: caller,
            startedAfter: request.now.adding(days: -2 * days)
        )
        .filter { $0.state == .running || $0.time > request.now.adding(days: -days) }
        .prefix(recentLimit).map { display($0, request.site) }
    }

    /// All mergers of a carrier, if the visitor can see them.
    static func all(of ocn: OCN, _ request: PageRequest) async -> [Display] {
        guard let caller = request.caller else { return [] }
        return await request.site.mergers.summaries(of: ocn, caller: caller).map { display($0, request.site) }
    }

    private static func display(_ merger: MergerSummary, _ site: Site) -> Display {
        [
            "source": merger.source, "target": merger.target, "moved": merger.moved,
            "time": site.timeDisplay(merger.time),
            "isRunning": merger.state == .running, "isStopped": merger.state == .stopped,
            "isCompleted": merger.state == .completed,
        ]
    }
}
