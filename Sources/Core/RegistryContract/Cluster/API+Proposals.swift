import Numbering

extension API {
    /// A change that needs a majority of the member companies.
    public struct Proposal: ResponseBody {
        public static let shape = Shape(Self())
        public let id = Member("id", .text)
        public let summary = Member("summary", .text)
        public let state = Member("state", .openChoice(ProposalState.self))
        public let failure = Member("failure", nullable: .text, "Why an approved change could not be made.")
        public let progress = Member(
            "progress", nullable: .text, "What an approved admission of a new company is waiting for.")
        public let company = Member("company", .text, "The company that made the proposal.")
        public let author = Member("author", .text)
        public let approvals = Member("approvals", .list(.text), "The companies that have approved.")
        public let rejections = Member("rejections", .list(.text), "The companies that have rejected.")
        public let majority = Member("majority", .count, "How many companies must approve.")
        public let preview = Member(
            "preview", .list(.object(HistoryChange.self)), "What the change would have done when it was proposed."
        )
        public let createdAt = Member("createdAt", .time)
        public let expiresAt = Member("expiresAt", .time, "When the proposal ends if it is still open.")
        public let version = Member("version", .version)
        public let warnings = Member.warnings
    }

    public struct ProposalQuery: RequestQuery {
        public static let shape = Shape(Self())
        public let open = Member("open", .boolean, default: false, "Return only proposals that await answers.")
        public let page = PageQuery()
    }
}
