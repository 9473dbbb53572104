import Numbering

/// The endpoints for the changes that need a majority of the member companies.
public struct ProposalEndpoints: EndpointGroup {
    public let list = Endpoint<Void, API.ProposalQuery, API.Page<API.Proposal>>(
        .get, "/v1/proposals", "List proposals, newest first", scope: .needs(.changeMembership)
    )
    public let show = Endpoint<String, API.NoQuery, API.Proposal>(
        .get, "/v1/proposals/{id}", "Show a proposal with its preview", .returnsVersion,
        scope: .needs(.changeMembership)
    )
    public let approve = Endpoint<String, API.Nothing, API.Proposal>(
        .post, "/v1/proposals/{id}/approve", "Approve a proposal for your company", .versioned,
        problems: [.proposalClosed], scope: .needs(.changeMembership)
    )
    public let reject = Endpoint<String, API.Nothing, API.Proposal>(
        .post, "/v1/proposals/{id}/reject", "Reject a proposal for your company, or cancel your company's own",
        .versioned,
        problems: [.proposalClosed], scope: .needs(.changeMembership)
    )
}
