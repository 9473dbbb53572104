import Formats
import Numbering
import RegistryContract
import RegistryHTTP

extension JSONWriter {
    /// Writes a port. The caller must already be authorized to see it.
    ///
    /// `routingNumber` is the gaining carrier's LRN at the time of the request. The subscriber's CSR details are
    /// included only if `reader` is one of the two carriers or an administrator. Without a `reader`, the port's
    /// routing is reduced to its LRN.
    mutating func port(
        _ port: NumberPort,
        routingNumber: TelephoneNumber?,
        orderReference: String?,
        reader: Caller?,
        now: Timestamp
    ) {
        beginObject()
        member("state", port.state.rawValue)
        member("gaining", port.gaining.description)
        member("losing", port.losing?.description)
        member("hasPIN", port.hasPIN)
        member("requestedAt", port.requestedAt)
        member("respondBy", port.respondBy)
        member("dueAt", port.dueAt)
        if let proposed = port.proposal(at: now) { member("proposedDueAt", proposed) }
        if let earliest = port.portNowFrom { member("portNowFrom", earliest) }
        member("conflictUntil", port.conflictUntil)
        member("silence", port.silence.rawValue)
        member("approvedAt", port.approvedAt)
        member("cause", port.cause?.rawValue)
        member("changedAt", port.changedAt)
        member("changedBy", port.changedBy?.rawValue)
        member("routingNumber", routingNumber?.description)
        // An order's routing is not part of the number's version, so a mirror of the change feed could not follow it.
        if reader != nil || port.order == nil, let routing = Model<API.PlannedRouting>(port.routing(for: reader)) {
            name("routing")
            value(routing.json)
        }
        member("order", port.order?.uuid)
        if let orderReference { member("orderReference", orderReference) }
        member("formerCause", port.formerCause?.rawValue)
        if port.isReversed { member("reversed", true) }
        if port.showsDetails(to: reader), port.details.readable.withoutConversation != .none {
            if let answer = port.details.answer { member("answer", answer) }
            member("name", port.details.name)
            member("accountNumber", port.details.accountNumber)
            member("postalCode", port.details.postalCode)
            member("authorisedOn", port.details.authorizedOn)
            member("documentsURL", port.details.documentsURL)
        }
        endObject()
    }
}

extension Problem {
    /// The problem as a reason that a number is not portable.
    var obstacle: Model<API.PortObstacle> {
        Model {
            $0.code = code
            $0.title = code.title
            $0.detail = detail
            if let field = fieldError?.field { $0.field = field }
            if let value = fieldError?.value, !value.isEmpty { $0.value = value }
        }
    }
}

extension PortDetails {
    /// Validates the customer service record (CSR) details of a request.
    init(_ body: Model<API.ServiceRecordDraft>) throws(Problem) {
        do throws(FieldError) {
            try self.init(
                name: body.name,
                accountNumber: body.accountNumber,
                postalCode: body.postalCode,
                authorizedOn: body.authorizedOn,
                documentsURL: body.documentsURL
            )
        } catch {
            throw Problem(error)
        }
    }
}
