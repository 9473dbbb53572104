import Formats
import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// `/v1/customers/{id}/pin`: one porting PIN for many numbers of a customer.
struct CustomerPINController: Controller {
    let registry: Registry
    let configuration: APIConfiguration

    var handlers: [Handler] { [Handler(API.v1.customers.createPIN, create)] }

    private func create(
        _ call: APIRequest,
        _ body: Model<API.CustomerPINRequest>
    ) async throws -> Reply<API.CustomerPIN> {
        let (command, id) = (try call.command(), try await call.customer(among: customers))
        let numbers = try configuration.numbers(body.numbers, limit: API.Customer.numbersPerRequest)
        let issued = try await ports.setPIN(ofCustomer: id, numbers, command)
        let counts = issued.results.counts
        if issued.results.spoilPreview { throw Problem(.noQuorum, "Some of the numbers could not be read. Retry.") }
        let head = Model<API.CustomerPIN> {
            $0.pin = issued.pin?.text
            $0.kind = .generated
            $0.expiresAt = issued.expiresAt
            $0.counts = Model {
                $0.done = counts.done
                $0.rejected = counts.rejected
                $0.unknown = counts.unknown + counts.unavailable
            }
        }
        return Reply(head, isReplay: issued.isReplay, ending: "without", issued.results.writeFailures)
    }
}

extension [JobReport.Result] {
    var counts: OrderCounts { reduce(into: OrderCounts()) { $0.add($1.outcome, isDryRun: false) } }

    /// Whether a preview is being made, and would lack the losses of numbers that could not be read.
    var spoilPreview: Bool { ChangePreview.current != nil && counts.unavailable + counts.unknown > 0 }

    /// Lists the numbers that did not succeed. The others are only counted, which keeps the response small for 20,000
    /// numbers.
    func writeFailures(to writer: inout JSONWriter) {
        writer.beginArray()
        for result in self where !result.isDone { writer.orderResult(result, isDryRun: false) }
        writer.endArray()
    }
}
