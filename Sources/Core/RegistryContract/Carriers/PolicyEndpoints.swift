import Numbering

/// The endpoints for the rules that every node applies.
public struct PolicyEndpoints: EndpointGroup {
    public let show = Endpoint<Void, API.NoQuery, API.Policy>(
        .get, "/v1/policy", "Show the cluster's policy", .returnsVersion, scope: .needs(.showCluster)
    )
    public let update = Endpoint<Void, API.PolicyChange, API.Policy>(
        .patch, "/v1/policy", "Change settings of the cluster's policy", .versioned,
        problems: [.approvalNeeded], scope: .needs(.managePolicy).and(.eraseData, "to set a retention period")
    )
    public let history = Endpoint<Void, API.HistoryQuery, API.History>(
        .get, "/v1/policy/history", "List the history of the cluster's policy", scope: .needs(.showCluster)
    )
}
