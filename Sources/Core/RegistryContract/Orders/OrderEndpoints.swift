/// The endpoints for bulk jobs and imports.
public struct OrderEndpoints: EndpointGroup {
    public let place = Endpoint<Void, API.Order, API.OrderResponse>(
        .post, "/v1/orders", "Allocate, update or release numbers in bulk", [.bulk, .preview], statuses: [200, 202],
        responseHeaders: ["Location": "The path of the background job, if the status is 202."],
        problems: [.number, .orderTooLarge]
    )
    public let list = Endpoint<Void, API.PageQuery, API.Page<API.JobSummary>>(
        .get, "/v1/orders", "List the orders and imports of the last 30 days"
    )
    public let show = Endpoint<String, API.OrderJobQuery, API.OrderJob>(
        .get, "/v1/orders/{id}", "Show a large order's progress and results"
    )
    public let cancel = Endpoint<String, API.Unparsed, API.OrderJob>(.delete, "/v1/orders/{id}", "Cancel a large order")
    public let importBlocks = Endpoint<Void, API.BlockImportQuery, API.ImportReport>(
        .post, "/v1/blocks/import", "Import block grants from a CSV chunk", [.bulk, .takesCSV],
        responseHeaders: ["Dry-Run": "`true` if nothing was written."], problems: [.malformedCSV]
    )
    public let importNumbers = Endpoint<Void, API.NumberImportQuery, API.ImportReport>(
        .post, "/v1/numbers/import", "Allocate or update numbers from a CSV chunk", [.bulk, .takesCSV],
        responseHeaders: ["Dry-Run": "`true` if nothing was written."], problems: [.malformedCSV]
    )
    public let migrate = Endpoint<Void, API.MigrationQuery, API.ImportReport>(
        .post, "/v1/numbers/take-over", "Migrate an inventory from a CSV chunk", [.bulk, .takesCSV],
        responseHeaders: ["Dry-Run": "`true` if nothing was written."], problems: [.malformedCSV]
    )
}
