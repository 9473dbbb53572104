import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// `/v1/countries`: the numbering plans.
struct CountryController: Controller {
    let registry: Registry

    var handlers: [Handler] {
        let api = API.v1.countries
        return [
            Handler(api.list, list), Handler(api.create, create), Handler(api.show, show),
            Handler(api.history, history),
        ]
    }

    private func list(_ call: APIRequest, _ query: Model<API.PageQuery>) -> Reply<API.Page<API.Country>> {
        let key = { (entry: Countries.Entry) in "\(entry.record.plan.code)" }
        return Reply(
            sorted: registry.countries.all.sorted { key($0) < key($1) },
            by: key,
            query,
            asOf: records.now,
            item: model
        )
    }

    private func create(_ call: APIRequest, _ body: Model<API.CountryDraft>) async throws -> Reply<API.Country> {
        Reply(try await registry.countries.put(body.plan, try call.command()), model)
    }

    private func show(_ call: APIRequest) async throws -> Reply<API.Country> {
        let entry = try await country(call)
        return Reply(model(entry), version: entry.version)
    }

    private func history(_ call: APIRequest, _ query: Model<API.HistoryQuery>) async throws -> Reply<API.History> {
        let caller = try call.identifiedCaller()
        let plan = try await country(call).record.plan
        return Reply(try await registry.countries.history(of: plan.code, query.window, caller: caller), query) {
            $0.id = plan.country
        }
    }

    private func country(_ call: APIRequest) async throws(Problem) -> Countries.Entry {
        guard let entry = await registry.countries.named(try call.parameter("country", as: .country)) else {
            throw Problem(.noSuchResource, "This country has no numbering plan. An administrator can add one.")
        }
        return entry
    }

    private func model(_ entry: Countries.Entry) -> Model<API.Country> {
        let plan = entry.record.plan
        return Model {
            $0.country = plan.country
            $0.name = plan.name
            $0.code = Int(plan.code)
            $0.isHome = records.tables.policy.numbering.homePlan?.code == plan.code
            $0.version = entry.version
            $0.updatedAt = entry.record.updatedAt
            $0.plan = plan.document
        }
    }
}
