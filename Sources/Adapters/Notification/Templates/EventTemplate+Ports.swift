import Numbering

extension EventTemplate {
    /// Returns the English templates for a step of a port. `{others}` is empty if only one of the recipient's numbers is
    /// affected. Carriers and owners get the same facts, followed by their own `PortAdvice`.
    static func port(_ kind: PortNotice.Kind, isInNumber: Bool) -> EventTemplate {
        switch kind {
        case .requested:
            port(
                "Request to port {number}{others} to {gaining}",
                "A port of {number}{others} to {gaining} was requested. It is due on {due}.",
                spoken: "A port to {gaining} was requested for the number"
            )
        case .approved:
            port(
                "Port of {number}{others} was approved for {due}",
                "The port was approved. {number}{others} will be ported to {gaining} on {due}.",
                spoken: "A port to {gaining} was approved for the number"
            )
        case .moved:
            port(
                "Port of {number}{others} was rescheduled to {due}",
                "The port of {number}{others} to {gaining} was rescheduled to {due}.",
                spoken: "A port to {gaining} was rescheduled for the number"
            )
        case .dateProposed:
            port(
                "Earlier date for the port of {number}{others}",
                "{gaining} asks to port {number}{others} earlier, on {due}.",
                spoken: "{gaining} asks for an earlier port of the number"
            )
        case .dateKept:
            port(
                "Port of {number}{others} stays due on {due}",
                "The earlier date was not accepted. The port of {number}{others} to {gaining} stays due on {due}.",
                spoken: "The date stays the same for the port of the number"
            )
        case .remark:
            port(
                "New remark on the port of {number}{others}",
                "{author} added a remark to the port of {number}{others} to {gaining}.",
                spoken: "A remark was added to the port of the number"
            )
        case .corrected:
            port(
                "Corrected request to port {number}{others} to {gaining}",
                "{gaining} corrected the details of its request to port {number}{others}.",
                spoken: "{gaining} corrected its request to port the number"
            )
        case .disputed:
            port(
                "Port of {number}{others} to {gaining} was disputed",
                "The port of {number}{others} to {gaining} was disputed. {reason}",
                spoken: "A port to {gaining} was disputed for the number"
            )
        case .stopped:
            port(
                "{number}{others} will not be ported to {gaining}",
                "{number}{others} will not be ported to {gaining}. {reason}",
                spoken: "A port to {gaining} was stopped for the number",
                adding: "If the port used a {pin}, that {pin} is no longer valid."
                    + (isInNumber ? "" : " You may get no notice if more of its numbers follow within the hour.")
            )
        case .completed:
            port(
                "{number}{others} ported to {gaining}",
                "The port of {number}{others} from {losing} to {gaining} is complete.",
                spoken: "A port to {gaining} was completed for the number",
                adding: "Any porting {pin} or certificate that a ported number had is no longer valid."
            )
        }
    }

    /// Only a mail has room for `detail`.
    private static func port(_ subject: String, _ facts: String, spoken: String, adding detail: String? = nil)
        -> EventTemplate
    {
        EventTemplate(
            subject: subject,
            mail: [facts, detail].compactMap(\.self),
            sms: "{service}: " + facts,
            voice: ["This is {service}. " + spoken, "{number}{others}"]
        )
    }
}
