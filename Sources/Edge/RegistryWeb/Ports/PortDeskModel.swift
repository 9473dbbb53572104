import Numbering
import Registry

/// The steps that a single port and an order have in common: dates, *Port now*, corrections and remarks.
struct PortDeskModel {
    private let request: PageRequest
    private let path: String
    private let zone: CivilZone
    private let gaining: OCN
    private let losing: OCN?
    private let isOrder: Bool
    private let state: PortState
    private let dueAt: Timestamp
    private let proposedDueAt: Timestamp?
    private let portNowFrom: Timestamp?
    private let details: PortDetails
    private let desk: PortDesk?
    /// Whether an earlier date needs the losing carrier's consent.
    private let hasApproval: Bool
    /// Asks the rules about a step of the visitor.
    private let refusal: (AmendPort.Step) -> Refusal?

    private var site: Site { request.site }

    init(_ request: PageRequest, _ entry: Versioned<NumberRecord>, _ port: NumberPort) throws {
        let (caller, ports) = (try request.person(), request.site.ports)
        (self.request, path, isOrder) = (request, SinglePortPages.path(entry.record.number), false)
        (zone, gaining, losing) = (ports.calendar(of: entry.record.number).zone, port.gaining, port.losing)
        (dueAt, portNowFrom, hasApproval) = (port.dueAt, port.portNowFrom, port.state == .approved)
        (state, proposedDueAt) = (port.state, port.proposal(at: request.now))
        details = port.showsDetails(to: caller) ? port.details.readable : .none
        desk = ports.otherDesk(of: port, for: caller)
        refusal = { ports.refusal(of: $0, on: entry, caller: caller) }
    }

    init(_ request: PageRequest, _ entry: Versioned<PortOrderRecord>, _ zone: CivilZone) throws {
        let (caller, ports, order) = (try request.person(), request.site.ports, entry.record)
        (self.request, path, isOrder) = (request, "/port-orders/" + order.id.uuid, true)
        (self.zone, gaining, losing, details) = (zone, order.gaining, order.losing, order.details)
        (dueAt, proposedDueAt, portNowFrom) = (order.dueAt, order.proposedDueAt, order.portNowFrom)
        (state, hasApproval) = (order.state.portState, order.pin == nil && !order.agreed.isEmpty)
        desk = ports.otherDesk(of: order, for: caller)
        refusal = { ports.refusal(of: $0, on: entry, caller: caller) }
    }

    var model: Model {
        var model: Model = [
            "path": path, "isOrder": isOrder, "kind": isOrder ? "order" : "port", "due": clock(dueAt),
            "dueTime": site.timeModel(shown(dueAt)), "hasApproval": hasApproval, "zone": zone.longName,
            "isLosing": request.caller?.sides(with: losing, against: gaining) ?? false,
            // A visitor who can choose any other due date can also postpone by a minute.
            "canMove": refusal(.move(to: dueAt.adding(milliseconds: 60_000))) == nil,
            "dueValue": request.form.raw("due") ?? String(zone.reading(dueAt).description.prefix(16)),
            "canRemark": refusal(.remark("?")) == nil, "typedRemark": request.form.raw("text") ?? "",
            "earlyStart": portNow == nil ? PortWords.earlyStart(portNowFrom, state, by: gaining, zone, request) : "",
        ]
        model["proposal"] = proposal
        model["otherDesk"] = otherDesk
        model["detailsChange"] = detailsChange
        return model
    }

    /// The gaining carrier's main step on the agreed day.
    var portNow: PortAction? {
        guard refusal(.portNow) == nil else { return nil }
        let when = isOrder ? "The numbers port in one minute, and that can't be stopped." : "The number ports at once."
        return PortAction(
            label: "Port now",
            path: path + "/now",
            style: .main,
            question: when + " Calls then go to \(site.company(gaining)), so its switch must be ready."
        )
    }

    private func shown(_ time: Timestamp) -> Timestamp { isOrder ? time : zone.lastMinute(before: time) }

    private func clock(_ time: Timestamp) -> String { site.clock(shown(time), zone) }

    /// The request for an earlier date, if there is one.
    private var proposal: Model? {
        proposedDueAt.map {
            [
                "asker": site.company(gaining), "answerer": losing.map(site.company) ?? "", "earlier": clock($0),
                "earlierValue": $0.description, "agreedValue": dueAt.description,
                "canAccept": request.may(.approvePort, .init(ocn: losing)),
                "canWithdraw": request.may(.requestPort, .init(ocn: gaining)),
            ]
        }
    }

    private var otherDesk: Model? {
        guard let desk else { return nil }
        let contacts = desk.contacts.map { contact -> Model in
            [
                "contactName": contact.name, "contactMail": contact.mail,
                "contactPhone": contact.telephone.map(site.configuration.national) ?? "",
            ]
        }
        return ["deskCompany": site.company(desk.ocn), "contacts": contacts, "hasContacts": !contacts.isEmpty]
    }

    private var detailsChange: Model? {
        guard details.corrections < PortDetails.correctionLimit, refusal(.correct(.none)) == nil else { return nil }
        var form = PortDetailsModel.fields(request.form, otherwise: details)
        // The page can also have these fields for an order's rejected numbers.
        form["idPrefix"] = "new-"
        form["isUnfolded"] = request.ownAddress.hasSuffix("/correct")
        form["correctionsLeft"] = CountWords.counted(
            Int(PortDetails.correctionLimit - details.corrections),
            "more time"
        )
        return form
    }
}
