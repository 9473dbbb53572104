import Formats
import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// `/v1/blocks`: manages which carrier holds each block.
struct BlockController: Controller {
    let registry: Registry

    var handlers: [Handler] {
        let api = API.v1.blocks
        return [
            Handler(api.list, list),
            Handler(api.grant) { call, body in try await change(call, .grant(body.ocn), of: body.block) },
            Handler(api.show, show), Handler(api.update, update),
            Handler(api.transfer) { call, body in try await change(call, .transfer(body.ocn)) },
            Handler(api.donate) { call in try await change(call, .donate) },
            Handler(api.reclaim) { call in try await change(call, .reclaim) },
            Handler(api.history, history),
        ]
    }

    private func list(_ call: APIRequest, _ query: Model<API.BlockQuery>) async throws -> Reply<API.Page<API.Block>> {
        var wanted = BlockQuery(limit: query.limit)
        wanted.ocn = query.ocn
        wanted.areaCode = try registry.countries.policy.planned(query.areaCode)
        wanted.countryCode = try registry.countries.policy.plan(named: query.country)?.code
        wanted.after = query.cursor
        return Reply(await blocks.list(wanted), cursor: \.description) { entry in
            var block = model(entry)
            if let company = entry.record.holder.flatMap(records.tables.company) { block.company = company }
            return block
        }
    }

    private func show(_ call: APIRequest) throws -> Reply<API.Block> {
        guard let entry = blocks.show(try call.parameter("block", as: .blockInput)) else {
            throw Problem(.noSuchResource, "The registry has no record of this block.")
        }
        return Reply(model(entry), version: entry.version)
    }

    private func history(_ call: APIRequest, _ query: Model<API.HistoryQuery>) async throws -> Reply<API.History> {
        let block = try call.parameter("block", as: .blockInput)
        let history = try await registry.log.history(
            of: .block(block),
            query.window,
            caller: try call.identifiedCaller()
        )
        return Reply(history, query) { $0.block = block.description }
    }

    private func update(_ call: APIRequest, _ body: Model<API.BlockChange>) async throws -> Reply<API.Block> {
        let block = try call.parameter("block", as: .blockInput)
        switch (body.ocn, body[json: \.lrn]) {
        case (let holder?, nil): return try await change(call, .correct(holder.value), of: block, mustExist: true)
        case (nil, .some):
            let lrn = try call.configuration.reading(in: registry.countries.policy.plan(of: block.numbers.lowerBound))
                .lrn(body[text: \.lrn])
            return Reply(try await blocks.setRouting(of: block, to: lrn, try call.command()), model)
        case (.some, .some): throw Problem.field("routingNumber", "cannot be changed in the same request as ocn")
        case (nil, nil):
            throw Problem.field(
                "ocn",
                "is required unless routingNumber is given; use the new holder's OCN, or null for the open pool"
            )
        }
    }

    /// Changes the holder of the block in the path.
    private func change(_ call: APIRequest, _ change: BlockChange) async throws -> Reply<API.Block> {
        try await self.change(call, change, of: try call.parameter("block", as: .blockInput))
    }

    private func change(
        _ call: APIRequest,
        _ change: BlockChange,
        of block: BlockPrefix,
        mustExist: Bool = false
    ) async throws -> Reply<API.Block> {
        let grant = try await blocks.change(block, change, mustExist: mustExist, try call.command())
        var changed = model(grant.block)
        changed.contaminated = grant.contaminated
        changed.isContaminatedTruncated = grant.isTruncated
        return Reply(changed, version: grant.block.version, isReplay: grant.isReplay)
    }

    private func model(_ entry: Versioned<BlockRecord>) -> Model<API.Block> { Model(entry, voters: records.voters) }
}

extension Model<API.Block> {
    init(_ entry: Versioned<BlockRecord>, voters: [UInt16]) {
        let record = entry.record
        self.init {
            $0.block = record.prefix
            $0.ocn = record.holder
            $0.companyType = record.companyType
            $0.lrn = record.routingNumber
            if !record.keptLRNs.isEmpty {
                $0[json: \.keptLRNs] = .object(record.keptLRNs.map { .init("\($0.carrier)", .string("\($0.lrn)")) })
            }
            $0.rateCenter = record.rateCenter?.text
            $0.status = record.deactivation == nil ? .settled : .changing
            $0.deactivation = .init(record.deactivation, voters: voters)
            $0.version = entry.version
            $0.updatedAt = record.updatedAt
            if record.prefix.isRange { $0.availability = record.availability.rawValue }
        }
    }
}
