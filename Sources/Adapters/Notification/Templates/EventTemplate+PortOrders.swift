/// The English templates for port orders. `{others}` is empty if only one of the recipient's numbers is affected.
///
/// Port order notices go to carriers' porting staff as well as to subscribers and customers' users.
extension EventTemplate {
    private static let orderLine = "Port order {order}"

    static let portOrderRequested = EventTemplate(
        subject: "Request to port {number}{others} to {gaining}",
        mail: [
            "{gaining} placed an order to port {number}{others} on {due}.",
            "Until a minute before then, the subscriber or customer can log in to {service} and stop the port.",
            notYourPort,
            orderLine,
        ],
        sms: "{service}: {gaining} placed an order to port {number}{others} on {due}. " + notYou,
        voice: [
            "This is {service}. {gaining} placed an order to port the number",
            "{number}{others}",
            notYourPort,
        ]
    )

    static let portOrderApproved = EventTemplate(
        subject: "Port of {number}{others} was approved for {due}",
        mail: [
            "The port was approved. {number}{others} will be ported to {gaining} on {due}.",
            "Until a minute before then, the subscriber or customer can log in to {service} and stop the port.",
            orderLine,
        ],
        sms: "{service}: port approved. {number}{others} will be ported to {gaining} on {due}.",
        voice: ["This is {service}. A port to {gaining} was approved for the number", "{number}{others}"]
    )

    static let portOrderMoved = EventTemplate(
        subject: "Port of {number}{others} was rescheduled to {due}",
        mail: ["The port of {number}{others} to {gaining} was rescheduled. The new due date is {due}.", orderLine],
        sms: "{service}: the port of {number}{others} to {gaining} was rescheduled to {due}.",
        voice: ["This is {service}. A port to {gaining} was rescheduled for the number", "{number}{others}"]
    )

    static let portOrderCompleted = EventTemplate(
        subject: "Port of {number}{others} to {gaining} is complete",
        mail: [
            "The port of {number}{others} from {losing} to {gaining} is complete.",
            "Any porting {pin} or certificate that a ported number had is no longer valid.",
            notYourPort,
            orderLine,
        ],
        sms: "{service}: the port of {number}{others} from {losing} to {gaining} is complete. " + notYou,
        voice: [
            "This is {service}. A port to {gaining} was completed for the number",
            "{number}{others}",
            notYourPort,
        ]
    )

    static let portOrderStopped = EventTemplate(
        subject: "{number}{others} will not be ported to {gaining}",
        mail: [
            "{number}{others} will not be ported to {gaining}. {reason}",
            "If more numbers are removed from this order within the same hour, you may not get another notice.",
            orderLine,
        ],
        sms: "{service}: {number}{others} will not be ported to {gaining}. {reason}",
        voice: ["This is {service}. A port to {gaining} was stopped for the number", "{number}{others}"]
    )
}
