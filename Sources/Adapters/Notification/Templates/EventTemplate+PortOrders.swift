/// The English templates for port orders, and for the steps that single ports share with them. `{others}` is empty if only one of the recipient's numbers is affected.
///
/// Carriers and owners get the same facts, followed by their own `PortAdvice`.
extension EventTemplate {
    static let portOrderRequested = EventTemplate(
        subject: "Request to port {number}{others} to {gaining}",
        mail: [
            "{gaining} placed an order to port {number}{others}. It is due on {due}."
        ],
        sms: "{service}: {gaining} placed an order to port {number}{others}, due on {due}.",
        voice: [
            "This is {service}. {gaining} placed an order to port the number",
            "{number}{others}",
        ]
    )

    static let portOrderApproved = EventTemplate(
        subject: "Port of {number}{others} was approved for {due}",
        mail: [
            "The port was approved. {number}{others} will be ported to {gaining} on {due}."
        ],
        sms: "{service}: port approved. {number}{others} will be ported to {gaining} on {due}.",
        voice: ["This is {service}. A port to {gaining} was approved for the number", "{number}{others}"]
    )

    static let portOrderMoved = EventTemplate(
        subject: "Port of {number}{others} was rescheduled to {due}",
        mail: ["The port of {number}{others} to {gaining} was rescheduled. The new due date is {due}."],
        sms: "{service}: the port of {number}{others} to {gaining} was rescheduled to {due}.",
        voice: ["This is {service}. A port to {gaining} was rescheduled for the number", "{number}{others}"]
    )

    static let portOrderDateProposed = EventTemplate(
        subject: "Earlier date for the port of {number}{others}",
        mail: ["{gaining} asks to port {number}{others} earlier, on {due}."],
        sms: "{service}: {gaining} asks to port {number}{others} earlier, on {due}.",
        voice: ["This is {service}. {gaining} asks for an earlier port of the number", "{number}{others}"]
    )

    static let portOrderDateKept = EventTemplate(
        subject: "Port of {number}{others} stays due on {due}",
        mail: [
            "The request for an earlier date has ended without being accepted. The port of {number}{others} to {gaining} stays due on {due}."
        ],
        sms: "{service}: the port of {number}{others} to {gaining} stays due on {due}.",
        voice: ["This is {service}. The date stays the same for the port of the number", "{number}{others}"]
    )

    static let portRemark = EventTemplate(
        subject: "New remark on the port of {number}{others}",
        mail: ["{author} added a remark to the port of {number}{others} to {gaining}."],
        sms: "{service}: {author} added a remark to the port of {number}{others} to {gaining}.",
        voice: ["This is {service}. A remark was added to the port of the number", "{number}{others}"]
    )

    static let portCorrected = EventTemplate(
        subject: "Corrected request to port {number}{others} to {gaining}",
        mail: ["{gaining} corrected the details of its request to port {number}{others}."],
        sms: "{service}: {gaining} corrected the details of its request to port {number}{others}.",
        voice: ["This is {service}. {gaining} corrected its request to port the number", "{number}{others}"]
    )

    static let portOrderCompleted = EventTemplate(
        subject: "Port of {number}{others} to {gaining} is complete",
        mail: [
            "The port of {number}{others} from {losing} to {gaining} is complete.",
            "Any porting {pin} or certificate that a ported number had is no longer valid.",
        ],
        sms: "{service}: the port of {number}{others} from {losing} to {gaining} is complete.",
        voice: [
            "This is {service}. A port to {gaining} was completed for the number",
            "{number}{others}",
        ]
    )

    static let portOrderStopped = EventTemplate(
        subject: "{number}{others} will not be ported to {gaining}",
        mail: [
            "{number}{others} will not be ported to {gaining}. {reason}",
            "If the same happens to more numbers of this order within the same hour, you may not get another notice.",
        ],
        sms: "{service}: {number}{others} will not be ported to {gaining}. {reason}",
        voice: ["This is {service}. A port to {gaining} was stopped for the number", "{number}{others}"]
    )
}
