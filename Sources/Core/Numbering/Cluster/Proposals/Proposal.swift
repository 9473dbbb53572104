/// A change that waits for a majority of the member companies. See `docs/operating/APPROVALS.md`.
package struct Proposal: RegistryRecord {
    /// What is asked for.
    package struct Request: Equatable, Sendable {
        /// The argument that differs between attempts of one request, such as the hash of a new API key.
        package static let secret = "secret"

        /// The kind of change, which only the registry interprets.
        package var action: String
        package var arguments: [String: String]
        /// One sentence for the companies that decide.
        package var summary: String
        /// What the change would have done when it was proposed.
        package var preview: [Difference]

        package init(action: String, arguments: [String: String], summary: String, preview: [Difference]) {
            self.action = action
            self.arguments = arguments
            self.summary = summary
            self.preview = preview
        }
    }

    package struct Difference: Equatable, Sendable {
        package var field: String
        package var old: String?
        package var new: String?

        package init(_ field: String, old: String? = nil, new: String?) {
            self.field = field
            self.old = old
            self.new = new
        }
    }

    package static let lifetimeDays = 7
    /// How many open proposals a company can have.
    package static let openLimit = 50

    package var id: String
    package var request: Request
    /// The actor who asked. The change is made in that name, and with the ID of that request.
    package var author: String
    package var company: String
    package var requestID: RequestID
    package var createdAt: Timestamp
    /// The names of the companies, in the order in which they answered.
    package var approvals: [String] = []
    package var rejections: [String] = []
    /// The stored state. Use `state(at:)`, because an expiration is never written.
    package var state = ProposalState.open
    /// Why an approved change could not be made.
    package var failure: String?
    package var provenance: Provenance
    package var requests: RequestRing

    package init(
        id: String,
        request: Request,
        author: String,
        company: String,
        requestID: RequestID,
        createdAt: Timestamp,
        provenance: Provenance,
        requests: RequestRing = RequestRing()
    ) {
        self.id = id
        self.request = request
        self.author = author
        self.company = company
        self.requestID = requestID
        self.createdAt = createdAt
        self.provenance = provenance
        self.requests = requests
    }

    package var expiresAt: Timestamp { createdAt.adding(days: Self.lifetimeDays) }

    package func state(at now: Timestamp) -> ProposalState { state == .open && expiresAt <= now ? .expired : state }
}

@nonexhaustive(warn)
public enum ProposalState: String, CaseIterable, Sendable {
    case open
    /// A majority has approved, and the change is being made.
    case approved
    case done
    /// A majority approved, but the change was no longer possible.
    case failed
    /// So many companies have rejected the proposal that no majority can approve it.
    case rejected
    /// The company that made the proposal has withdrawn it.
    case canceled
    case expired
}

extension Proposal: ErasableRecord {
    package mutating func eraseFields(by rule: ErasureRule) {
        if rule.removes(address: author) { author = MailAddress.erased.text }
        let owner = request.preview.first { $0.field == "owner" }?.new
        guard [request.arguments["mail"], owner].contains(where: { $0.map(rule.removes) ?? false }) else { return }
        // Without its arguments, a proposal that is still open fails.
        request = Request(action: request.action, arguments: [:], summary: "(erased with an account)", preview: [])
    }
}
