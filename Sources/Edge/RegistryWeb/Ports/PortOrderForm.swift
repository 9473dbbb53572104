import Crypto
import Numbering
import Registry

/// The port order form's values, for a new order and for the correction of an earlier one.
enum PortOrderForm {
    /// The form as it was submitted, or an empty form.
    static func model(_ request: PageRequest, problem: Explanation? = nil) async -> Model {
        var model = fields(request.form, request)
        model["listColumns"] = request.listColumns(after: problem)
        if let routing = PortRoutingForm(request: request).model(request.form) { model["routingForm"] = routing }
        model.merge(await PortOrderPINField(request: request).model(after: problem)) { _, new in new }
        return model
    }

    /// The form that requests an order's failed numbers again, with everything else as it was in that order.
    static func model(
        correcting order: PortOrderRecord,
        _ numbers: [TelephoneNumber],
        _ zone: CivilZone,
        _ request: PageRequest
    ) -> Model {
        var model = fields(FormValues(), request)
        model.merge(PortDetailsModel.fields(FormValues(), otherwise: order.details)) { _, new in new }
        let due = zone.reading(order.dueAt).description.prefix(16)
        model["csv"] = numbers.map(\.description).joined(separator: "\n")
        model["due"] = order.closesAt > request.now ? String(due) : ""
        model["ocn"] = request.site.carrier(order.gaining)
        model["reference"] = order.reference ?? ""
        model["corrects"] = order.id.uuid
        model["usesPIN"] = order.pin != nil
        let routing = PortRoutingForm(request: request)
            .model(to: order.gaining, FormValues(), otherwise: order.routing.common)
        if let routing { model["routingForm"] = routing }
        // The order's page may have a menu of columns for its own list.
        model["listColumns"] = ""
        return model
    }

    private static func fields(_ form: FormValues, _ request: PageRequest) -> Model {
        var model = PortDetailsModel.fields(form)
        for name in ["csv", "due", "ocn", "reference", "remarks", "corrects"] { model[name] = form.raw(name) ?? "" }
        model["needsOCN"] = request.caller?.ocn == nil
        model["limit"] = CountWords.grouped(PortOrderRecord.maximumCount)
        model["leaveOut"] = form.flag("leaveOut")
        model["draftOwner"] = request.caller?.actor ?? ""
        return model
    }

    /// Summarizes a draft, so that the buttons of a portability check submit only the draft that was checked. The
    /// summary is keyed with the session token, so it reveals nothing about the PIN.
    static func fingerprint(of draft: PortOrderDraft, unread: Int, _ request: PageRequest) -> String {
        var code = HMAC<SHA256>(key: SymmetricKey(data: Array((request.sessionToken ?? "").utf8)))
        let details = draft.details
        let texts: [String?] = [
            draft.ocn?.description, draft.pin?.secret, draft.dueAt.description, draft.reference, draft.remarks,
            details.name, details.accountNumber, details.postalCode, details.authorizedOn, details.documentsURL,
            "\(unread)", draft.numbers?.map(\.digits).joined(separator: ","),
        ]
        for text in texts { code.update(data: Array((text ?? "").utf8) + [0]) }
        var routings: [(String, PortRouting.Changes)] = [("", draft.routing.common)]
        for (number, own) in draft.routing.numbers.sorted(by: { $0.key < $1.key }) {
            routings.append((number.digits, own))
        }
        for (digits, routing) in routings {
            for edit in routing.changes.edits {
                code.update(data: Array("\(digits) \(edit.field.name) \(edit.text)\n".utf8))
            }
        }
        return code.finalize().prefix(12).map { String($0, radix: 16) }.joined(separator: "-")
    }
}
