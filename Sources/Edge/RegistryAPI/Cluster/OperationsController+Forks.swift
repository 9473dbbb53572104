import Numbering
import Registry
import RegistryContract
import RegistryHTTP
import Replication

/// `/v1/cluster/forks`: lists forked records, and picks their values.
extension OperationsController {
    func forks(_ call: APIRequest, _ query: Model<API.PageQuery>) throws -> Reply<API.Page<API.Fork>> {
        let caller = try call.identifiedCaller()
        return Reply(sorted: try registry.forks.keys(caller: caller), by: \.cursor, query, asOf: records.now) {
            let fork = registry.forks.fork($0.key, caller: caller)
            return Model {
                $0.record = fork.record
                $0.values = fork.values.map(Self.model)
            }
        }
    }

    func resolveFork(_ call: APIRequest, _ body: Model<API.ForkChoice>) async throws -> Reply<API.ForkResolution> {
        let missing = Problem(.noSuchResource, "No forked record has a value with this ID. List the forks again.")
        let version = try await rewording(.rejected(.notFound), as: missing) {
            try await registry.forks.resolve(keeping: body.keep.lowercased(), try call.command())
        }
        return Reply { $0.version = version }
    }

    private static func model(_ value: Fork.Value) -> Model<API.ForkValue> {
        Model {
            $0.id = value.id
            $0.isCurrent = value.isCurrent
            $0.version = value.version
            $0.time = value.provenance?.time
            $0.operation = value.provenance?.operation
            $0.actor = value.provenance?.actor
            $0.fields = value.fields.map { field in
                Model {
                    $0.name = field.name
                    $0.value = field.value
                }
            }
        }
    }
}
