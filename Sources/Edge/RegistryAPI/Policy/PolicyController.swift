import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// `/v1/policy`: the rules that every node applies.
struct PolicyController: Controller {
    let registry: Registry

    var routes: [Route] {
        let api = API.v1.policy
        return [Route(api.show, show), Route(api.update, update), Route(api.history, history)]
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
            $0.differences = report.differences.map(\.model)
            $0.version = report.version
            $0.updatedAt = report.record?.record.updatedAt
        }
    }
}

extension PolicyDifference {
    var model: Model<API.PolicyFileDifference> {
        Model {
            $0.setting = setting
            $0.files = values.sorted { $0.key < $1.key }.map { (name: "\($0.key)", value: $0.value) }
            $0.isInForce = decided == nil
            $0.detail = sentence
        }
    }
}

extension PolicyReport {
    /// The policy's metrics in Prometheus text format.
    var metrics: String {
        """
        # HELP e164_policy_version The version of the cluster's policy, or 0 while each node follows its own file.
        # TYPE e164_policy_version gauge
        e164_policy_version \(version)
        # HELP e164_policy_conflicts Settings for which the nodes apply different values.
        # TYPE e164_policy_conflicts gauge
        e164_policy_conflicts \(record == nil ? differences.count : 0)

        """
    }
}
