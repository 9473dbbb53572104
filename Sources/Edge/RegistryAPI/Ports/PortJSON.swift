import Formats
import Numbering
import Registry

extension JSONWriter {
    /// A port, for somebody who may see it.
    ///
    /// `routingNumber`: where the gaining carrier's calls went when it was asked for.
    /// `reader`: who is to see the subscriber's data at the losing carrier, if it is one of the two carriers or an administrator.
    mutating func port(_ port: NumberPort, routingNumber: TelephoneNumber?, reader: Caller?) {
        beginObject()
        member("state", port.state.rawValue)
        member("gaining", port.gaining.description)
        member("losing", port.losing?.description)
        member("hasPIN", port.hasPIN)
        member("requestedAt", port.requestedAt)
        member("respondBy", port.respondBy)
        member("dueAt", port.dueAt)
        member("conflictUntil", port.conflictUntil)
        member("silence", port.silence.rawValue)
        member("approvedAt", port.approvedAt)
        member("cause", port.cause?.rawValue)
        member("changedAt", port.changedAt)
        member("changedBy", port.changedBy?.rawValue)
        member("routingNumber", routingNumber?.description)
        member("order", port.order?.uuid)
        member("formerCause", port.formerCause?.rawValue)
        if port.showsDetails(to: reader), port.details != .none { details(port.details) }
        endObject()
    }

    /// Members of an object, for those who may see them.
    mutating func details(_ details: PortDetails) {
        member("name", details.name)
        member("accountNumber", details.accountNumber)
        member("postalCode", details.postalCode)
        member("authorisedOn", details.authorisedOn)
    }

    /// What keeps a number from being ported.
    mutating func portability(_ number: TelephoneNumber, _ obstacles: [Refusal]) {
        beginObject()
        member("number", number.description)
        member("isEligible", obstacles.isEmpty)
        name("obstacles")
        beginArray()
        for obstacle in obstacles {
            beginObject()
            problem(Problem(refused: obstacle))
            endObject()
        }
        endArray()
        endObject()
    }

    /// A problem's code, title and detail, as members of an object.
    mutating func problem(_ problem: Problem) {
        member("code", problem.code.rawValue)
        member("title", problem.code.title)
        if let detail = problem.detail { member("detail", detail) }
    }

    mutating func pin(_ issued: IssuedPIN) {
        beginObject()
        member("pin", issued.pin?.text)
        member("kind", issued.kind.rawValue)
        member("expires_at", issued.expiresAt)
        member("warning", Self.warning(issued))
        member("coolingHours", issued.cooling / 3_600_000)
        endObject()
    }

    private static func warning(_ issued: IssuedPIN) -> String? {
        var sentences = issued.kind == .chosen ? [chosenPINWarning] : []
        if issued.cooling > 0 {
            let reason = issued.kind == .chosen ? "" : ", because a PIN or a contact was changed lately"
            sentences.append("A port with this PIN waits \(issued.cooling / 3_600_000) hours\(reason).")
        }
        return sentences.isEmpty ? nil : sentences.joined(separator: " ")
    }

    private static let chosenPINWarning = """
        Every carrier's node holds the PIN's hash, and whoever runs one can find a PIN of few digits. A generated PIN \
        can't be found.
        """

    mutating func pinStatus(_ status: PINStatus) {
        beginObject()
        member("isSet", status.setAt != nil)
        member("kind", status.kind?.rawValue)
        member("set_at", status.setAt)
        member("expires_at", status.expiresAt)
        member("failedAttempts", status.failedAttempts)
        member("lockedUntil", status.lockedUntil)
        member("mayChoose", status.mayChoose)
        endObject()
    }
}

extension BodyObject {
    /// What the losing carrier compares; `.none` when nothing is given.
    mutating func portDetails() throws(Problem) -> PortDetails {
        let (name, accountNumber) = (try text("name"), try text("accountNumber"))
        let (postalCode, authorisedOn) = (try text("postalCode"), try text("authorisedOn"))
        do throws(FieldError) {
            return try PortDetails(
                name: name,
                accountNumber: accountNumber,
                postalCode: postalCode,
                authorisedOn: authorisedOn
            )
        } catch {
            throw Problem(error)
        }
    }

    /// A cause in letters of any case.
    mutating func portCause() throws(Problem) -> PortCause {
        let text = try requiredText("cause")
        guard let cause = PortCause(rawValue: text.lowercased()) else {
            let names = PortCause.allCases.filter { $0.permitsRejection || $0.permitsConflict }.map(\.rawValue)
            throw .field("cause", "must be one of " + names.joined(separator: ", "), value: text)
        }
        return cause
    }
}

/// How a port stands in one word, for whoever asked for it.
enum PortSummary: String {
    case none
    /// It can still move the number.
    case pending
    case completed
    /// It ended without moving the number.
    case ended

    init(_ state: PortState) {
        switch state {
        case .idle: self = .none
        case .cooling, .requested, .approved, .conflict: self = .pending
        case .completed: self = .completed
        case .rejected, .cancelled, .expired: self = .ended
        }
    }
}
