import Numbering

public struct ReportEndpoints: EndpointGroup {
    public let utilization = Endpoint<Void, API.UsageQuery, API.UtilizationReport>(
        .get, "/v1/reports/utilisation", "Report utilization in the six NRUF categories", media: ["text/csv"],
        scope: .needs(.listHoldings)
    )
    public let exhaust = Endpoint<Void, API.UsageQuery, API.ExhaustReport>(
        .get, "/v1/reports/exhaust", "Forecast when numbers will be exhausted", media: ["text/csv"],
        scope: .needs(.listHoldings)
    )
    public let disconnected = Endpoint<Void, API.DisconnectionQuery, API.Page<API.Disconnection>>(
        .get, "/v1/reports/disconnected", "List disconnected numbers", media: ["text/csv"], scope: .needs(.listHoldings)
    )
}
