import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// `/v1/ocns`: manages carriers, which are identified by their operating company number (OCN).
struct OCNController: Controller {
    let registry: Registry
    let configuration: APIConfiguration

    var handlers: [Handler] {
        let api = API.v1.carriers
        return [
            Handler(api.list, list), Handler(api.create, create), Handler(api.show, show), Handler(api.update, update),
            Handler(api.history, history),
        ]
    }

    private func list(_ call: APIRequest, _ query: Model<API.PageQuery>) -> Reply<API.Page<API.Carrier>> {
        Reply(sorted: records.tables.ocns, by: \.record.ocn.description, query, asOf: records.now, item: model(call))
    }

    private func show(_ call: APIRequest) async throws -> Reply<API.Carrier> {
        guard let entry = await records.ocn(try call.parameter("ocn", as: .ocn)) else {
            throw Problem(.noSuchResource, "This OCN is not registered.")
        }
        return Reply(model(call)(entry), version: entry.version)
    }

    private func history(_ call: APIRequest, _ query: Model<API.HistoryQuery>) async throws -> Reply<API.History> {
        let ocn = try call.parameter("ocn", as: .ocn)
        let history = try await registry.log.history(
            of: .carrier(ocn),
            query.window,
            caller: try call.identifiedCaller()
        )
        return Reply(history, query) { $0.ocn = ocn.description }
    }

    private func create(_ call: APIRequest, _ body: Model<API.CarrierDraft>) async throws -> Reply<API.Carrier> {
        try await put(body.ocn, try draft(body.fields), mustExist: false, call)
    }

    private func update(_ call: APIRequest, _ body: Model<API.CarrierChange>) async throws -> Reply<API.Carrier> {
        let ocn = try call.parameter("ocn", as: .ocn)
        return try await put(ocn, try draft(body), mustExist: true, call)
    }

    private func put(_ ocn: OCN, _ draft: OCNDraft, mustExist: Bool, _ call: APIRequest) async throws -> Reply<
        API.Carrier
    > {
        Reply(try await ocns.put(ocn, draft, mustExist: mustExist, try call.command())) { entry in
            var carrier = model(call)(entry)
            let warnings = routes.warnings(about: draft, of: ocn).map { Model(code: "shared-lrn", $0) }
            if !warnings.isEmpty { carrier.warnings = warnings }
            return carrier
        }
    }

    private func draft(_ body: Model<API.CarrierChange>) throws(Problem) -> OCNDraft {
        var draft = OCNDraft()
        draft.company = body.company
        draft.listedAs = body.listedAs
        draft.acceptsSubscriberPorts = body.declinesSubscriberPorts.map(!)
        draft.state = body.state.map(\.value)
        draft.companyType = body.companyType
        draft.isActive = body.status.map { $0 == .active }
        draft.contacts = try body.contacts?.map(contact)
        if body[json: \.lrn] != nil { draft.routingNumber = .some(try configuration.lrn(body[text: \.lrn])) }
        do throws(FieldError) {
            for (area, text) in body.areaLRNs ?? [] {
                try draft.route(area, to: text ?? "", under: registry.countries.policy)
            }
        } catch {
            throw Problem(error)
        }
        return draft
    }

    private func contact(_ body: Model<API.CarrierContactDraft>) throws(Problem) -> OCNRecord.Contact {
        var contact = OCNRecord.Contact(name: body.name, mail: body.mail ?? "")
        if let telephone = body.telephone { contact.telephone = try configuration.number(telephone) }
        return contact
    }

    private func model(_ call: APIRequest) -> (Versioned<OCNRecord>) -> Model<API.Carrier> {
        { Model($0, caller: call.caller, voters: records.voters) }
    }
}

extension Model<API.Carrier> {
    /// Only the carrier itself and system administrators see its contacts, and an API key also needs a scope that
    /// allows reading or changing contacts.
    init(_ entry: Versioned<OCNRecord>, caller: Caller?, voters: [UInt16]) {
        let record = entry.record
        self.init {
            $0.ocn = record.ocn
            $0.company = record.company
            $0.state = record.state
            $0.companyType = record.companyType
            $0.status = record.isActive ? .active : record.deactivation == nil ? .inactive : .closing
            $0.deactivation = .init(record.deactivation, voters: voters)
            if let caller, record.showsContacts(to: caller),
                caller.hasScope(.readHistory) || caller.hasScope(.manageOCNs)
            {
                $0.contacts = record.contacts.map { Model<API.CarrierContact>($0) }
            }
            $0.lrn = record.routing.standard
            if !record.takesSubscriberPorts { $0.declinesSubscriberPorts = true }
            if !record.listedAs.isEmpty { $0.listedAs = record.listedAs }
            $0.areaLRNs = record.routing.areas.map { ($0.areaCode.description, $0.routingNumber) }
            $0.version = entry.version
            $0.updatedAt = record.updatedAt
        }
    }
}

extension Model<API.CarrierContact> {
    init(_ contact: OCNRecord.Contact) {
        self.init {
            $0.name = contact.name
            $0.mail = contact.mail
            $0.telephone = contact.telephone
        }
    }
}
