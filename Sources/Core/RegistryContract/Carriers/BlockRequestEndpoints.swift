import Numbering

/// The endpoints for block requests: carriers request blocks, and administrators grant or deny the requests.
public struct BlockRequestEndpoints: EndpointGroup {
    public let list = Endpoint<Void, API.BlockRequestQuery, API.Page<API.BlockRequest>>(
        .get, "/v1/block-requests", "List block requests", scope: .needs(.requestBlock)
    )
    public let create = Endpoint<Void, API.BlockRequestDraft, API.BlockRequest>(
        .post, "/v1/block-requests", "Request a block", .versioned,
        statuses: [201], problems: [.ocnUnknown, .ocnInactive, .areaCodeClosed, .exists], scope: .needs(.requestBlock)
    )
    public let show = Endpoint<String, API.NoQuery, API.BlockRequestDetails>(
        .get, "/v1/block-requests/{id}",
        "Show a block request, the carrier's utilization and the blocks that could be granted", .returnsVersion,
        scope: .needs(.requestBlock, .listHoldings)
    )
    public let grant = Endpoint<String, API.BlockRequestGrant, API.BlockRequest>(
        .post, "/v1/block-requests/{id}/grant", "Grant a block request", .returnsVersion,
        headers: [.ifMatch], problems: ProblemSets.block + [.versionMismatch], scope: .needs(.manageBlocks)
    )
    public let refuse = Endpoint<String, API.BlockRequestRefusal, API.BlockRequest>(
        .post, "/v1/block-requests/{id}/refuse", "Deny a block request", .versioned, scope: .needs(.manageBlocks)
    )
    public let withdraw = Endpoint<String, API.Nothing, API.BlockRequest>(
        .post, "/v1/block-requests/{id}/withdraw", "Withdraw a block request", .versioned, scope: .needs(.requestBlock)
    )
}
