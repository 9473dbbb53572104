import Numbering
import Registry
import RegistryContract
import RegistryHTTP
import Replication

/// `/v1/customers/{id}/ports`, `/lock` and `/unlock`: lets a customer's user stop ports of, lock or unlock all of the
/// customer's numbers in one request.
struct CustomerProtectionController: Controller {
    let registry: Registry

    private typealias Report = Reply<API.CustomerActionReport>

    var handlers: [Handler] {
        let api = API.v1.customers
        return [
            Handler(api.ports, list), Handler(api.stopPorts, stop), Handler(api.lock, lock),
            Handler(api.unlock, unlock),
        ]
    }

    private func list(_ call: APIRequest) async throws -> Reply<API.CustomerPorts> {
        let id = try await call.customer(among: customers)
        let overview = try await ports.overview(of: id, caller: try call.identifiedCaller())
        return Reply {
            $0.items = overview.ports.map { port in
                Model {
                    $0.id = port.id
                    $0.gaining = port.gaining
                    $0.company = records.tables.company(of: port.gaining)
                    $0.count = port.numbers.count
                    $0.approvedCount = port.approvedCount
                    $0.dueAt = port.dueAt
                    $0.canStop = port.canStop
                    $0.numbers = port.numbers
                }
            }
            $0.numberCount = overview.numberCount
            $0.lockedCount = overview.lockedCount
            $0.isComplete = overview.isComplete
        }
    }

    private func stop(_ call: APIRequest, _ body: Model<API.CustomerPortStop>) async throws -> Report {
        let (command, id) = (try call.command(), try await call.customer(among: customers))
        let missing = Problem(.noSuchResource, "No pending port of your numbers has this ID. The port may have ended.")
        let results = try await rewording(.rejected(.notFound), as: missing) {
            try await ports.stopPorts(of: id, portID: body.port, command)
        }
        return try report(results, command)
    }

    private func lock(_ call: APIRequest) async throws -> Report { try await setLocks(call, to: true) }

    private func unlock(_ call: APIRequest) async throws -> Report { try await setLocks(call, to: false) }

    private func setLocks(_ call: APIRequest, to isLocked: Bool) async throws -> Report {
        let (command, id) = (try call.command(), try await call.customer(among: customers))
        return try report(await ports.setLocks(of: id, isLocked: isLocked, command), command)
    }

    private func report(_ results: [JobReport.Result], _ command: RegistryRequest) throws -> Report {
        let counts = results.counts
        // If no number could be attempted, fail the whole request, so that clients retry on another node.
        guard results.isEmpty || counts.unavailable < results.count else { throw Problem(untried: .noQuorum) }
        let head = Model<API.CustomerActionReport> {
            $0.id = command.id.text
            $0.counts = Model {
                $0.done = counts.done
                $0.rejected = counts.rejected
                $0.unknown = counts.unknown
                $0.unavailable = counts.unavailable
            }
        }
        return Reply(head, ending: "failures", results.writeFailures)
    }
}
