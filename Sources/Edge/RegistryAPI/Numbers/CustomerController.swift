import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// `/v1/customers`: manages a carrier's customers.
struct CustomerController: Controller {
    let registry: Registry
    let configuration: APIConfiguration

    private typealias Customer = Reply<API.Customer>

    var handlers: [Handler] {
        let api = API.v1.customers
        return [
            Handler(api.list, list), Handler(api.create, create), Handler(api.show, show), Handler(api.update, update),
            Handler(api.remove, remove), Handler(api.history, history),
        ]
    }

    private func list(
        _ call: APIRequest,
        _ query: Model<API.CustomerQuery>
    ) async throws -> Reply<API.Page<API.Customer>> {
        let caller = try call.identifiedCaller()
        let page = try await customers.list(
            containing: query.text,
            after: query.cursor,
            limit: query.limit,
            caller: caller
        )
        return Reply(page, cursor: \.description, item: model)
    }

    private func show(_ call: APIRequest) async throws -> Customer {
        let id = try await call.customer(among: customers)
        let entry = try await customers.show(id, caller: try call.identifiedCaller())
        return Reply(model(entry), version: entry.version)
    }

    private func history(_ call: APIRequest, _ query: Model<API.HistoryQuery>) async throws -> Reply<API.History> {
        let id = try await call.customer(among: customers)
        let history = try await customers.history(of: id, query.window, caller: try call.identifiedCaller())
        return Reply(history, query) { $0.id = id.description }
    }

    private func create(_ call: APIRequest, _ body: Model<API.CustomerDraft>) async throws -> Customer {
        let command = try call.command()
        return Reply(try await customers.add(try draft(body.name, body.details), command), model)
    }

    private func update(_ call: APIRequest, _ body: Model<API.CustomerChange>) async throws -> Customer {
        let (command, id) = (try call.command(), try await call.customer(among: customers))
        return Reply(try await customers.change(id, try draft(body.name, body.details), command), model)
    }

    private func remove(_ call: APIRequest) async throws -> Customer {
        let (command, id) = (try call.command(), try await call.customer(among: customers))
        let removed = try await customers.remove(id, command)
        let warning = await customers.warning(aboutRemoving: removed.record.id)
        return Reply(removed) { entry in
            var customer = model(entry)
            customer.warnings = warning.map { [Model(code: "port-needs-customer", $0)] }
            return customer
        }
    }

    private func draft(_ name: String?, _ body: Model<API.CustomerDetails>) throws(Problem) -> CustomerDraft {
        var draft = CustomerDraft()
        draft.name = name
        draft.reference = body.reference.map(\.value)
        if let update = body.contact { draft.contact = .some(try update.value.map(contact)) }
        return draft
    }

    private func contact(_ body: Model<API.CustomerContactDraft>) throws(Problem) -> OCNRecord.Contact {
        var contact = OCNRecord.Contact(name: body.name, mail: body.mail ?? "")
        if let telephone = body.telephone { contact.telephone = try configuration.number(telephone) }
        return contact
    }

    private func model(_ entry: Versioned<CustomerRecord>) -> Model<API.Customer> {
        let record = entry.record
        return Model {
            $0.id = record.id.description
            $0.ocn = record.id.ocn
            $0.name = record.name
            $0.reference = record.reference
            $0.contact = record.contact.map { contact in
                Model {
                    $0.name = contact.name
                    $0.mail = contact.mail
                    $0.telephone = contact.telephone
                }
            }
            $0.version = entry.version
            $0.updatedAt = record.updatedAt
        }
    }
}

extension APIRequest {
    /// Resolves the customer in the path, given as an ID or as the carrier's own reference.
    func customer(among customers: Customers) async throws(Problem) -> CustomerID {
        let name = CustomerName(try parameter("id"))
        if let refusal = records.refusal(ofFinding: name, at: caller?.carrier) { throw Problem(refused: refusal) }
        guard let id = await customers.find(name, caller: try identifiedCaller()) else {
            throw Problem(.noSuchResource, "No customer has this ID or reference.")
        }
        return id
    }
}
