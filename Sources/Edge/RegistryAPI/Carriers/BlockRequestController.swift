import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// `/v1/block-requests`: carriers request blocks, and administrators grant or deny the requests.
struct BlockRequestController: Controller {
    let registry: Registry

    /// The number of free blocks suggested to an administrator.
    private static let suggestions = 10

    var handlers: [Handler] {
        let api = API.v1.blockRequests
        return [
            Handler(api.list, list), Handler(api.create, create), Handler(api.show, show), Handler(api.grant, grant),
            Handler(api.refuse, refuse), Handler(api.withdraw, withdraw),
        ]
    }

    private func list(
        _ call: APIRequest,
        _ query: Model<API.BlockRequestQuery>
    ) async throws -> Reply<API.Page<API.BlockRequest>> {
        let page = try await blockRequests.list(
            of: query.ocn,
            isOpen: query.open,
            after: query.cursor,
            limit: query.limit,
            caller: try call.identifiedCaller()
        )
        return Reply(page, cursor: \.text, item: model)
    }

    private func show(_ call: APIRequest) async throws -> Reply<API.BlockRequestDetails> {
        let caller = try call.identifiedCaller()
        let entry = try await blockRequests.show(try Self.id(call), caller: caller)
        let record = entry.record
        let measured = try await reports.utilization(for: record, caller: caller)
        let use = measured.row
        let free =
            caller.role == .systemAdministrator && record.state == .open
            ? await freeNumbers.blocks(
                in: record.area,
                near: record.place,
                isWholeCode: record.isWholeCode,
                limit: Self.suggestions
            ) : []
        return Reply(version: entry.version) {
            $0.request = model(entry)
            $0.use = Model {
                if let center = measured.rateCenter { $0.rateCenter = center.text }
                $0.assigned = use?.utilization.assignedInBlocks ?? 0
                $0.available = use?.utilization.available ?? 0
                $0.capacity = use?.utilization.capacity ?? 0
                $0.percent = ((use?.utilization.percent ?? 0) * 10).rounded() / 10
                $0.justifiesGrowth = use?.justifiesGrowth ?? false
            }
            $0.free = free
        }
    }

    private func create(
        _ call: APIRequest,
        _ body: Model<API.BlockRequestDraft>
    ) async throws -> Reply<API.BlockRequest> {
        let areaCode = body.areaCode
        guard areaCode.isDialable else {
            throw Problem.field(
                "areaCode",
                "must be an area code, such as 212 or 44-20",
                value: body.areaCode.description
            )
        }
        if await records.plan(code: areaCode.countryCode) != nil { _ = try registry.countries.policy.planned(areaCode) }
        var draft = BlockRequestDraft(areaCode: areaCode, purpose: body.purpose)
        draft.place = body.place == "" ? nil : body.place
        draft.isWholeCode = body.wholeCode
        return Reply(try await blockRequests.ask(draft, for: body.ocn, try call.command()), model)
    }

    private func grant(
        _ call: APIRequest,
        _ body: Model<API.BlockRequestGrant>
    ) async throws -> Reply<API.BlockRequest> {
        let center = try body.rateCenter.parsed("rateCentre", "must be a rate center, such as SEATTLE, WA") {
            RateCenter($0)
        }
        let entry = try await blockRequests.grant(try Self.id(call), body.block, rateCenter: center, try call.command())
        return Reply(entry, model)
    }

    private func refuse(
        _ call: APIRequest,
        _ body: Model<API.BlockRequestRefusal>
    ) async throws -> Reply<API.BlockRequest> {
        let entry = try await blockRequests.refuse(try Self.id(call), reason: body.reason, try call.command())
        return Reply(entry, model)
    }

    private func withdraw(_ call: APIRequest) async throws -> Reply<API.BlockRequest> {
        Reply(try await blockRequests.withdraw(try Self.id(call), try call.command()), model)
    }

    private static func id(_ call: APIRequest) throws(Problem) -> BlockRequestID {
        try call.id(of: "block request") { BlockRequestID($0) }
    }

    private func model(_ entry: Versioned<BlockRequestRecord>) -> Model<API.BlockRequest> {
        let record = entry.record
        return Model {
            $0.id = record.id.text
            $0.state = record.state
            $0.ocn = record.ocn
            $0.company = records.tables.company(of: record.ocn)
            $0.areaCode = record.area.written
            $0.place = record.place
            $0.wholeCode = record.isWholeCode
            $0.purpose = record.purpose
            $0.block = record.block
            $0.reason = record.reason
            $0.createdAt = record.createdAt
            $0.updatedAt = record.updatedAt
            $0.version = entry.version
        }
    }
}
