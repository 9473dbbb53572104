import Hummingbird
import Numbering
import Paxos
import Registry
import Replication

/// `/companies`: the companies that share the cluster, and the proposals that they decide.
struct CompanyPages: Sendable {
    let companies: Companies
    let proposals: Proposals

    private static let closedLimit = 20

    var handlers: [PageHandler] {
        [
            PageHandler(.get, "/companies", .operation(.showCluster)) { try show($0) },
            PageHandler(.post, "/proposals/{id}/approve", .operation(.changeMembership)) {
                try await answer($0, approves: true)
            },
            PageHandler(.post, "/proposals/{id}/reject", .operation(.changeMembership)) {
                try await answer($0, approves: false)
            },
        ]
    }

    /// How many proposals await the visitor's company, for the sidebar.
    static func badge(_ request: PageRequest) -> String {
        let count = request.caller.map(request.records.unansweredProposals) ?? 0
        return count == 0 ? "" : "\(count)"
    }

    private func show(_ request: PageRequest, problem: Explanation? = nil) throws -> Response {
        let (site, caller, charter) = (request.site, try request.person(), request.records.knownCharter)
        let own = charter?.company(of: caller)
        let mayAnswer = request.may(.changeMembership, .common)
        let all = mayAnswer ? try proposals.list(for: caller).map(\.record) : []
        let isPending = { (proposal: Proposal) in [.open, .approved].contains(proposal.state(at: request.now)) }
        let (pending, closed) = (all.filter(isPending), all.filter { !isPending($0) }.prefix(Self.closedLimit))
        let display: Display = [
            "isShared": charter != nil, "mayAnswer": mayAnswer,
            "majority": charter.flatMap { $0.majority > 1 ? "\($0.majority) of the \($0.companies.count)" : nil } ?? "",
            "pending": pending.map { self.display($0, own: own, request) },
            "closed": closed.map { self.display($0, own: own, request) }, "hasClosed": !closed.isEmpty,
            "companies": try companies.list(for: caller).map { overview -> Display in
                [
                    "name": overview.company.name, "isOwn": overview.company.name == own,
                    "privateData": overview.sealing.text,
                    "carriers": overview.company.carriers.map { ["text": site.carrier($0)] as Display },
                    "nodes": overview.nodes.map { member -> Display in
                        [
                            "text": "Node \(member.node.rawValue)\(member.isVoter ? "" : " (joining)")",
                            "api": member.api,
                        ]
                    },
                    "administrators": (overview.administrators ?? []).map {
                        ["text": HistoryDisplay.name(ofActor: $0)] as Display
                    },
                ]
            },
        ]
        return request.page("companies", title: "Member companies", display, problem: problem)
    }

    private func display(_ proposal: Proposal, own: String?, _ request: PageRequest) -> Display {
        let state = proposal.state(at: request.now)
        let answers = [("Approved", proposal.approvals), ("Rejected", proposal.rejections)].filter { !$1.isEmpty }
        return [
            "id": proposal.id, "summary": proposal.request.summary, "company": proposal.company,
            "author": HistoryDisplay.name(ofActor: proposal.author), "state": Self.words(state),
            "class": state == .done ? "tag-ok" : state == .failed ? "tag-bad" : "", "failure": proposal.failure ?? "",
            "progress": request.records.news(of: proposal) ?? "",
            "answers": answers.map { "\($0) by \($1.joined(separator: ", "))." }.joined(separator: " "),
            "created": request.site.timeDisplay(proposal.createdAt),
            "expires": request.site.timeDisplay(proposal.expiresAt),
            "isOpen": state == .open, "isOwn": proposal.company == own,
            "mayApprove": own.map { !proposal.approvals.contains($0) } ?? false,
            "mayReject": own.map { !proposal.rejections.contains($0) } ?? false,
            "hasPreview": !proposal.request.preview.isEmpty,
            "preview": proposal.request.preview.map { difference -> Display in
                [
                    "label": (try? PolicySetting.named(difference.field))?.label ?? FieldWords.label(difference.field),
                    "old": difference.old ?? "", "new": difference.new?.replacing(/,\s*/, with: ", ") ?? "none",
                ]
            },
        ]
    }

    private static func words(_ state: ProposalState) -> String {
        state == .approved ? "approved, in progress" : state.rawValue
    }

    private func answer(_ request: PageRequest, approves: Bool) async throws -> Response {
        try await request.failing(on: show) {
            let id = try request.parameter("id")
            let proposal = try await proposals.answer(id, approves: approves, request.command()).record
            let outcome =
                switch proposal.state {
                case .open: "Your company's answer is saved. The proposal still awaits the others."
                case .done: "The proposal is approved, and the change has been made."
                case .failed: "The proposal is approved, but the change failed. \(proposal.failure ?? "")"
                default: "The proposal is \(Self.words(proposal.state))."
                }
            return request.redirect("/companies", notice: outcome)
        }
    }
}
