import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// `/v1/proposals`: the changes that need a majority of the member companies.
struct ProposalController: Controller {
    let registry: Registry

    var handlers: [Handler] {
        let api = API.v1.proposals
        return [
            Handler(api.list, list), Handler(api.show, show),
            Handler(api.approve) { call in try await answer(call, approves: true) },
            Handler(api.reject) { call in try await answer(call, approves: false) },
        ]
    }

    private func list(_ call: APIRequest, _ query: Model<API.ProposalQuery>) throws -> Reply<API.Page<API.Proposal>> {
        let now = records.now
        let all = try registry.proposals.list(for: try call.identifiedCaller())
            .filter { !query.open || $0.record.state(at: now) == .open }
        // A cursor must ascend, and counts down from a time that always has 19 digits left.
        let cursor = { (entry: Versioned<Proposal>) in
            "\(UInt64(Int64.max) - entry.record.createdAt.millisecondsSinceEpoch)-\(entry.record.id)"
        }
        return Reply(sorted: all, by: cursor, query.page, asOf: now) { Model($0, records) }
    }

    private func show(_ call: APIRequest) async throws -> Reply<API.Proposal> {
        let entry = try await registry.proposals.show(try call.parameter("id"), to: try call.identifiedCaller())
        return Reply(entry) { Model($0, records) }
    }

    private func answer(_ call: APIRequest, approves: Bool) async throws -> Reply<API.Proposal> {
        let entry = try await registry.proposals.answer(
            try call.parameter("id"),
            approves: approves,
            try call.command()
        )
        return Reply(entry) { Model($0, records) }
    }
}

extension Model<API.Proposal> {
    init(_ entry: Versioned<Proposal>, _ records: Records) {
        let record = entry.record
        self.init {
            $0.id = record.id
            $0.summary = record.request.summary
            $0.state = record.state(at: records.now)
            $0.failure = record.failure
            $0.progress = records.news(of: record)
            $0.company = record.company
            $0.author = record.author
            $0.approvals = record.approvals
            $0.rejections = record.rejections
            $0.majority = records.knownCharter?.majority ?? 1
            $0.preview = record.request.preview.map { difference in
                Model<API.HistoryChange> {
                    $0.field = difference.field
                    $0.old = difference.old
                    $0.new = difference.new
                }
            }
            $0.createdAt = record.createdAt
            $0.expiresAt = record.expiresAt
            $0.version = entry.version
        }
    }
}
