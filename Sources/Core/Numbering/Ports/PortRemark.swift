/// What one of a port's carriers has written to the other, outside any step.
package struct PortRemark: Hashable, Sendable {
    package let party: PortParty
    package let time: Timestamp
    package let text: String

    /// How many remarks each party can add to one port.
    package static let limit: Int = 10

    /// How much of the record they can take, which only text outside ASCII reaches.
    static let byteLimit: Int = limit * PortDetails.remarksLength

    package static let noRoom: FieldError = FieldError(
        field: "text",
        value: "",
        rule: "doesn't fit into the port's record; shorten it, or contact the other port desk"
    )

    package init(party: PortParty, time: Timestamp, text: String) {
        (self.party, self.time, self.text) = (party, time, text)
    }
}

extension PortingPolicy {
    /// The carriers can clear up a rejection for as long as the port can be resubmitted.
    package func takesRemarks(in state: PortState, since change: Timestamp, at time: Timestamp) -> Bool {
        state.isOpen || state == .rejected && time < change.adding(days: resubmissionDays)
    }
}

extension PortDetails {
    mutating func add(_ remark: PortRemark) throws(Refusal) {
        let own: [PortRemark] = conversation.filter { $0.party == remark.party }
        guard own.count < PortRemark.limit else {
            let rule: String =
                "can't be added, because you have made \(PortRemark.limit) remarks; contact the other port desk"
            throw .invalid("text", "", rule)
        }
        guard own.reduce(remark.text.utf8.count, { $0 + $1.text.utf8.count }) <= PortRemark.byteLimit else {
            throw .field(PortRemark.noRoom)
        }
        conversation.append(remark)
    }
}
