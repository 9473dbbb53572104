import Formats
import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// `/v1/policy`: the rules that every node applies.
struct PolicyController: Controller {
    let registry: Registry

    var handlers: [Handler] {
        let api = API.v1.policy
        return [Handler(api.show, show), Handler(api.update, update), Handler(api.history, history)]
    }

    private func show(_ call: APIRequest) async throws -> Reply<API.Policy> {
        reply(try await policies.show(to: try call.identifiedCaller()))
    }

    private func update(_ call: APIRequest, _ body: Model<API.PolicyChange>) async throws -> Reply<API.Policy> {
        let changes = Dictionary(body.settings.map { ($0.name, $0.value) }) { $1 }
        return reply(try await policies.set(changes, try call.command()))
    }

    private func history(_ call: APIRequest, _ query: Model<API.HistoryQuery>) async throws -> Reply<API.History> {
        Reply(try await policies.history(query.window, caller: try call.identifiedCaller()), query) { $0.id = "policy" }
    }

    private func reply(_ report: PolicyReport) -> Reply<API.Policy> {
        Reply(version: report.version, isReplay: report.isReplay) {
            $0.settings = PolicySetting.all.map { setting in
                Model {
                    $0.name = setting.name
                    $0.value = setting.value(in: report.policy)
                    $0.defaultValue = setting.defaultValue
                    $0.meaning = setting.summary
                }
            }
            $0.differences = []
            $0.version = report.version
            $0.updatedAt = report.record?.record.updatedAt
        }
    }
}

extension PolicyReport {
    /// The policy's metrics in Prometheus text format.
    var metrics: String {
        var metrics = PrometheusText()
        metrics.gauge("e164_policy_version", "The version of the cluster's policy that this node applies.", version)
        return metrics.text
    }
}
