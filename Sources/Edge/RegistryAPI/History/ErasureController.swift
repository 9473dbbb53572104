import HTTPTypes
import Hummingbird
import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// The `/erase` endpoints of numbers, customers, port orders and accounts.
struct ErasureController: Controller {
    let registry: Registry

    var handlers: [Handler] {
        let api = API.v1.erasure
        return [
            handler(api.number) { call, command in try await erasures.erase(call.number(), command) },
            handler(api.customer) { call, command in
                try await erasures.erase(CustomerName(call.parameter("id")), command)
            },
            handler(api.portOrder, portOrder),
            handler(api.account) { call, command in try await erasures.erase(account: call.mail(), command) },
            Handler(api.holds, holds),
        ]
    }

    private func handler(
        _ endpoint: ErasureEndpoints.Erase,
        _ erase: @escaping @Sendable (APIRequest, RegistryRequest) async throws -> ErasureReport
    ) -> Handler {
        Handler(endpoint) { call, _ in
            var command = try call.command()
            command.overridesHold = call.request.headers[.known("Override-Hold")] == "true"
            let report = try await erase(call, command)
            return Reply {
                $0.erased = ErasureRule.Subject.allCases.filter(report.subjects.contains)
                $0.versions = report.versions
                $0.remainingVersions = report.remainingVersions
                $0.accounts = report.accounts
                $0.otherRecords = report.otherRecords
                if report.isOnHold {
                    $0.warnings = [Model(code: "hold-overridden", "This erasure overrides a legal hold.")]
                }
            }
        }
    }

    private func holds(_ call: APIRequest, _ query: Model<API.PageQuery>) async throws -> Reply<
        API.Page<API.LegalHold>
    > {
        let (held, now) = (try await erasures.holds.list(caller: try call.identifiedCaller()), records.now)
        return Reply(sorted: held, by: \.number.digits, query, asOf: now) { record in
            Model { ($0.number, $0.state, $0.ocn) = (record.number, record.effectiveState(at: now), record.ocn) }
        }
    }

    private func portOrder(_ call: APIRequest, _ command: RegistryRequest) async throws -> ErasureReport {
        guard let id = Identifier(uuid: try call.parameter("id")) else { throw Problem(.noSuchResource) }
        return try await erasures.erase(portOrder: id, command)
    }
}
