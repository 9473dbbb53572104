import Numbering

/// The endpoints for CO codes and thousands-blocks.
public struct BlockEndpoints: EndpointGroup {
    public let list = Endpoint<Void, API.BlockQuery, API.Page<API.Block>>(
        .get, "/v1/blocks", "List blocks", access: .optional
    )
    public let grant = Endpoint<Void, API.BlockGrant, API.Block>(
        .post, "/v1/blocks", "Grant a block to a carrier", .versioned, statuses: [201], problems: ProblemSets.block,
        scope: .needs(.manageBlocks)
    )
    public let show = Endpoint<String, API.NoQuery, API.Block>(
        .get, "/v1/blocks/{block}", "Show a block", .returnsVersion, access: .optional
    )
    public let update = Endpoint<String, API.BlockChange, API.Block>(
        .patch, "/v1/blocks/{block}", "Correct a block's holder or set its LRN", .versioned,
        problems: ProblemSets.block,
        scope: .depends(.setRouting, "to set the LRN").and(.manageBlocks, "to correct the holder")
    )
    public let transfer = Endpoint<String, API.BlockTransfer, API.Block>(
        .post, "/v1/blocks/{block}/transfer", "Transfer a block to another carrier", .versioned,
        problems: ProblemSets.block, scope: .needs(.manageBlocks)
    )
    public let donate = Endpoint<String, API.Nothing, API.Block>(
        .post, "/v1/blocks/{block}/donate", "Donate a block to the open pool", .versioned, problems: ProblemSets.block,
        scope: .needs(.manageBlocks)
    )
    public let reclaim = Endpoint<String, API.Nothing, API.Block>(
        .post, "/v1/blocks/{block}/reclaim", "Reclaim a block for the open pool", .versioned,
        problems: ProblemSets.block, scope: .needs(.manageBlocks)
    )
    public let history = API.HistoryEndpoint(
        .get, "/v1/blocks/{block}/history", "List a block's history", scope: .needs(.readHistory)
    )
}
