/// The English templates for carrier mergers, which go to both carriers.
extension EventTemplate {
    static let mergerCompleted = EventTemplate(
        subject: "A carrier merger is complete",
        mail: [
            "The merger of {source} into {target} is complete. It moved {moved}.",
            "Calls are routed as before. Staff accounts, API keys and webhooks stay with their carrier.",
        ],
        sms: "{service}: the merger of {source} into {target} is complete.",
        voice: ["This is {service}.", "The merger of {source} into {target} is complete."]
    )

    static let mergerStopped = EventTemplate(
        subject: "A carrier merger was stopped",
        mail: [
            "The merger of {source} into {target} was stopped before it finished.",
            "What it had moved stays with {target}. A system administrator of {service} can move the rest.",
        ],
        sms: "{service}: the merger of {source} into {target} was stopped.",
        voice: ["This is {service}.", "The merger of {source} into {target} was stopped."]
    )
}
