import Numbering
import Registry

/// The forms of a port's page that work the port out: dates, *Port now*, corrections, routing and remarks.
struct PortDeskModel {
    private let request: PageRequest
    private let path: String
    let port: PortRecord
    let zone: CivilZone
    private let desk: PortDesk?
    /// Asks the rules about a step of the visitor.
    private let refusal: (PortStep) -> Refusal?

    private var site: Site { request.site }

    init<Home: PortHome>(
        _ request: PageRequest,
        _ address: PortAddress,
        _ shown: ShownPort,
        _ entry: Versioned<Home>
    ) throws {
        let (caller, ports) = (try request.person(), request.site.ports)
        guard let port = shown.port else { throw Explanation.notFound }
        (self.request, path, self.port, zone) = (request, address.path, port, ports.calendar(of: port).zone)
        desk = ports.otherDesk(of: port, for: caller)
        refusal = { ports.refusal(of: $0, on: entry, caller: caller) }
    }

    func model(problem: Explanation?) -> Model {
        var model: Model = [
            "path": path, "isOrder": path == PortAddress.order(port.id).path, "due": clock(port.dueAt),
            "dueTime": site.timeModel(port.shown(port.dueAt, zone)),
            "hasApproval": port.pin == nil && !port.agreed.isEmpty, "zone": zone.longName,
            "isLosing": request.caller?.sides(with: port.losing, against: port.gaining) ?? false,
            // A visitor who can choose any other due date can also postpone by a minute.
            "canMove": refusal(.move(to: port.dueAt.adding(milliseconds: 60_000))) == nil,
            "dueValue": request.form.raw("due") ?? String(zone.reading(port.dueAt).description.prefix(16)),
            "canRemark": refusal(.remark("?")) == nil, "typedRemark": request.form.raw("text") ?? "",
            "earlyStart": portNow == nil
                ? PortWords.earlyStart(port.portNowFrom, port.status, by: port.gaining, zone, request) : "",
        ]
        model["proposal"] = proposal
        model["otherDesk"] = otherDesk
        model["detailsChange"] = detailsChange

        // A refused list returns only to its own form, because the other one removes numbers from the port.
        let isRouting: Bool = request.ownAddress.hasSuffix("/routing")
        let noList: Model = ["csv": "", "listColumns": ""]
        let list: Model = [
            "csv": request.form.raw("csv") ?? "", "listColumns": request.listColumns(after: problem) ?? "",
        ]
        if refusal(.route(.none)) == nil,
            let form = PortRoutingForm(request: request).model(
                to: port.gaining,
                request.form,
                otherwise: port.routing.common,
                action: path + "/routing"
            )
        {
            var change: Model = form.merging(isRouting ? list : noList) { $1 }
            change["takesRows"] = !port.isInNumber
            if isRouting { change["isUnfolded"] = true }
            model["routingChange"] = change
        }
        return model.merging(isRouting ? noList : list) { $1 }
    }

    /// The gaining carrier's main step on the agreed day.
    var portNow: PortAction? {
        guard refusal(.portNow) == nil else { return nil }
        let when =
            !port.isInNumber
            ? "The numbers port in one minute, and that can't be stopped." : "The number ports at once."
        return PortAction(
            label: "Port now",
            path: path + "/now",
            style: .main,
            question: when + " Calls then go to \(site.company(port.gaining)), so its switch must be ready."
        )
    }

    private func clock(_ time: Timestamp) -> String { site.clock(port.shown(time, zone), zone) }

    /// The request for an earlier date, if there is one.
    private var proposal: Model? {
        port.proposedDueAt.map {
            [
                "asker": site.company(port.gaining), "answerer": site.company(port.losing), "earlier": clock($0),
                "earlierValue": $0.description, "agreedValue": port.dueAt.description,
                "canAccept": request.may(.approvePort, .init(ocn: port.losing)),
                "canWithdraw": request.may(.requestPort, .init(ocn: port.gaining)),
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
        guard port.details.corrections < PortDetails.correctionLimit, refusal(.correct(.none)) == nil else {
            return nil
        }
        var form = PortDetailsModel.fields(request.form, otherwise: port.details)
        // The page can also have these fields for an order's rejected numbers.
        form["idPrefix"] = "new-"
        form["isUnfolded"] = request.ownAddress.hasSuffix("/correct")
        form["correctionsLeft"] = CountWords.counted(
            Int(PortDetails.correctionLimit - port.details.corrections),
            "more time"
        )
        return form
    }
}

extension PortRecord {
    /// The time to show for a deadline. The due date of an order is shown exactly as it was chosen.
    func shown(_ time: Timestamp, _ zone: CivilZone) -> Timestamp {
        PortWords.shown(time, orderDueAt: isInNumber ? nil : dueAt, zone)
    }
}
