import Numbering

/// The endpoints for the companies that share the cluster.
public struct CompanyEndpoints: EndpointGroup {
    public let list = Endpoint<Void, API.PageQuery, API.Page<API.Company>>(
        .get, "/v1/companies", "List the member companies", scope: .needs(.showCluster)
    )
    public let create = Endpoint<Void, API.CompanyDraft, API.Company>(
        .post, "/v1/companies", "Name the first company, which has all present nodes and administrators", .dryRun,
        statuses: [201], problems: [.membership, .ocnUnknown, .upgradeNeeded], scope: .needs(.changeMembership)
    )
    public let update = Endpoint<String, API.CompanyChange, API.Company>(
        .patch, "/v1/companies/{name}", "Replace a company's carriers", [.takesVersion, .preview],
        problems: [.ocnUnknown, .approvalNeeded], scope: .needs(.changeMembership)
    )
    public let remove = Endpoint<String, API.Nothing, API.Told>(
        .delete, "/v1/companies/{name}", "Remove a company, and shut out its administrators",
        [.takesVersion, .preview], problems: [.membership, .approvalNeeded], scope: .needs(.changeMembership)
    )
    public let admit = Endpoint<Void, API.AdmissionDraft, API.Proposal>(
        .post, "/v1/admissions", "Admit the node of a join request, with its company if that is new", .dryRun,
        statuses: [202], problems: [.membership, .ocnUnknown, .exists, .rateLimited], scope: .needs(.changeMembership)
    )
    public let admission = Endpoint<String, API.NoQuery, API.Admission>(
        .get, "/v1/admissions/{key}", "Get the members for an admitted node that has yet to start",
        access: .ignored, problems: [.field, .unknownField, .noSuchResource, .proposalClosed]
    )
}
