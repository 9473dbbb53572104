import Numbering
import Registry

/// What Home says about the other companies of a shared cluster.
struct CompanyNews: Sendable {
    private struct Reader: Hashable {
        let company: String
        let role: Role
        let ocn: OCN?
    }

    private static let days: Int = 7

    private let cluster: Cluster
    private let searches: CountCache<Reader, Log.Interventions> = CountCache()

    init(cluster: Cluster) { self.cluster = cluster }

    /// What is wrong with the sealing of an administrator's company, or `nil` if nothing is.
    func sealingAlert(_ caller: Caller, _ request: PageRequest) -> String? {
        guard caller.role == .systemAdministrator, let charter = request.records.knownCharter,
            let company = charter.company(of: caller)
        else { return nil }
        let state = cluster.sealingState(of: company, under: charter)
        return state.problem == nil ? nil : "Your company's private data: " + state.text
    }

    /// The proposals that wait for the answer of the caller's company, or `nil` if there are none.
    func votes(_ caller: Caller, _ request: PageRequest, limit: Int) -> Display? {
        let waiting = request.records.proposals(awaiting: caller)
        guard !waiting.isEmpty else { return nil }
        return [
            "figure": "\(waiting.count)",
            "proposals": waiting.prefix(limit).map { proposal -> Display in
                [
                    "id": proposal.id, "summary": proposal.request.summary, "company": proposal.company,
                    "author": HistoryDisplay.name(ofActor: proposal.author),
                    "expires": request.site.timeDisplay(proposal.expiresAt),
                ]
            },
        ]
    }

    /// The companies whose administrators have recently changed the caller's records, latest first.
    func interventions(_ caller: Caller, _ request: PageRequest) async throws -> Display {
        guard let company = request.records.knownCharter?.company(of: caller) else {
            return ["intervening": [Display](), "isPartlyChecked": false]
        }
        let start = request.now.adding(days: -Self.days)
        let found = try await searches.value(
            Reader(company: company, role: caller.role, ocn: caller.ocn),
            now: request.now
        ) {
            await request.site.log.interventions(since: start, for: caller)
        }
        let companies = found.latest.sorted { ($1.value, $0.key) < ($0.value, $1.key) }.map {
            company,
            time -> Display in
            ["company": company, "latest": request.site.timeDisplay(time)]
        }
        return ["intervening": companies, "isPartlyChecked": found.isPartial, "href": ActivityPages.administration]
    }
}
