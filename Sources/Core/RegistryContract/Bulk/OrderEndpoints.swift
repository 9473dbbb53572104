import Numbering

/// The endpoints for bulk jobs and imports.
public struct OrderEndpoints: EndpointGroup {
    public let place = Endpoint<Void, API.Order, API.OrderResponse>(
        .post, "/v1/orders", "Allocate, update or release numbers in bulk, or undo a job", [.bulk, .preview],
        statuses: [200, 202],
        responseHeaders: ["Location": "The path of the background job, if the status is 202."],
        problems: [.number, .orderTooLarge],
        scope: orderScope.and(.listHoldings, "to select numbers with `where`")
            .and(.readHistory, "to undo a job, which also needs the scopes of the changes that it makes")
    )
    public let list = Endpoint<Void, API.PageQuery, API.Page<API.JobSummary>>(
        .get, "/v1/orders", "List the orders and imports of the last 30 days", scope: .needs(.importNumbers)
    )
    public let show = Endpoint<String, API.OrderJobQuery, API.OrderJob>(
        .get, "/v1/orders/{id}", "Show a large order's progress and results", scope: orderScope
    )
    public let cancel = Endpoint<String, API.Unparsed, API.OrderJob>(
        .delete, "/v1/orders/{id}", "Cancel a large order", scope: orderScope
    )
    public let importBlocks = Endpoint<Void, API.BlockImportQuery, API.ImportReport>(
        .post, "/v1/blocks/import", "Import blocks, and wait for the report", [.bulk, .takesCSV],
        responseHeaders: ["Dry-Run": "`true` if nothing was written."], problems: [.malformedCSV],
        scope: .needs(.manageBlocks).and(.manageOCNs, "to add unknown carriers")
    )
    public let importNumbers = Endpoint<Void, API.NumberImportQuery, API.ImportReport>(
        .post, "/v1/numbers/import", "Import numbers, and wait for the report", [.bulk, .takesCSV],
        responseHeaders: ["Dry-Run": "`true` if nothing was written."], problems: [.malformedCSV],
        scope: .needs(.importNumbers).and(.allocateNumber, "for new numbers")
            .and(.updateNumber, "for numbers that you hold").and(.manageCustomers, "to add customers")
    )
    public let migrate = Endpoint<Void, API.MigrationQuery, API.ImportReport>(
        .post, "/v1/numbers/take-over", "Migrate an inventory, and wait for the report", [.bulk, .takesCSV],
        responseHeaders: ["Dry-Run": "`true` if nothing was written."], problems: [.malformedCSV],
        scope: .needs(.takeOverNumber)
    )

    private static let orderScope: ScopeRule = .depends(.allocateNumber, "if the order allocates")
        .and(.reserveNumber, "if the order reserves")
        .and(.reclaimNumber, "if the order reclaims")
        .and(.updateNumber, "if the order updates or undoes")
        .and(.releaseNumber, "if the order releases")
        .and(.lockNumber, "if the order locks")
        .and(.unlockNumber, "if the order unlocks")
        .and(.suspendNumber, "if the order suspends")
        .and(.resumeNumber, "if the order resumes")
}
