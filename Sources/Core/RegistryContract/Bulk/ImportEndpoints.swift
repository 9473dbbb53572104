import Numbering

/// The endpoints for imports that run as jobs. A job's file, report and lists are only at the node that took the file.
public struct ImportEndpoints: EndpointGroup {
    public let start = Endpoint<Void, API.ImportQuery, API.Import>(
        .post, "/v1/imports", "Upload a file, and import or preview it as a job", [.bulk, .takesCSV], statuses: [202],
        responseHeaders: ["Location": "The path of the job."], problems: [.malformedCSV], scope: scope
    )
    public let show = Endpoint<String, API.ImportWaitQuery, API.Import>(
        .get, "/v1/imports/{id}", "Show an import's progress and report", scope: scope
    )
    public let confirm = Endpoint<String, API.Unparsed, API.Import>(
        .post, "/v1/imports/{id}/confirm", "Import the file of a preview", statuses: [202], scope: scope
    )
    public let cancel = Endpoint<String, API.Unparsed, API.Import>(
        .delete, "/v1/imports/{id}", "Stop an import, or delete the file and lists of one that has ended", scope: scope
    )
    public let rejected = Endpoint<String, API.NoQuery, API.Unparsed>(
        .get, "/v1/imports/{id}/rejected", "Download an import's rejected rows", media: ["text/csv"], scope: scope
    )
    public let absent = Endpoint<String, API.NoQuery, API.Unparsed>(
        .get, "/v1/imports/{id}/absent", "Download your numbers in service that a file lacks", media: ["text/csv"],
        scope: scope.and(.listHoldings, "for numbers")
    )

    private static let scope: ScopeRule = .depends(.importNumbers, "for numbers")
        .and(.takeOverNumber, "for a migration")
        .and(.manageBlocks, "for blocks")
        .and(.manageAreaCodes, "for area codes")
        .and(.manageOCNs, "for carriers")
}
