import Numbering

/// The English templates for port reversals. Only the last one goes to subscribers as well as to carriers.
extension EventTemplate {
    static func portReversal(_ kind: PortReversalNotice.Kind) -> EventTemplate {
        switch kind {
        case .requested: portReversalRequested
        case .stopped: portReversalStopped
        case .completed: portReversalCompleted
        }
    }

    private static let portReversalRequested = EventTemplate(
        subject: "Request to reverse the port of {number}{others}",
        mail: [
            "The other carrier asks you to reverse the port of {number}{others} from {losing} to {gaining}. {reason}"
        ],
        sms: "{service}: you are asked to reverse the port of {number}{others} from {losing} to {gaining}.",
        voice: ["This is {service}. You are asked to reverse the port of the number", "{number}{others}"]
    )

    private static let portReversalStopped = EventTemplate(
        subject: "Port of {number}{others} will not be reversed",
        mail: ["The port of {number}{others} from {losing} to {gaining} stands. {reason}"],
        sms: "{service}: the port of {number}{others} from {losing} to {gaining} will not be reversed.",
        voice: ["This is {service}. A port will not be reversed for the number", "{number}{others}"]
    )

    private static let portReversalCompleted = EventTemplate(
        subject: "Port of {number}{others} was reversed",
        mail: [
            "The port of {number}{others} to {gaining} was reversed, and service is back with {losing}. {reason}",
            "Earlier porting {pin}s, subscriber passwords and certificates are no longer valid. {losing} can issue new ones.",
        ],
        sms: "{service}: the port of {number}{others} to {gaining} was reversed. Service is back with {losing}.",
        voice: [
            "This is {service}. A port was reversed, and service is back with {losing}, for the number",
            "{number}{others}",
        ]
    )
}
