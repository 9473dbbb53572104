import Numbering

/// Renders events as messages.
public struct MessageWriter: Sendable {
    /// The registry's name in messages.
    public let service: String
    /// Returns a number's time zone.
    private let zone: @Sendable (TelephoneNumber) -> CivilZone
    /// Returns what a number's country calls a porting PIN. Without a number, that is the home country.
    private let pinWord: @Sendable (TelephoneNumber?) -> String?
    /// The console's URL, for links that can lead to any node.
    private let origin: String?
    /// Returns the zone of times that are about no number.
    package var homeZone: @Sendable () -> CivilZone = { .utc }
    /// Formats a number for national dialing.
    package var national: @Sendable (TelephoneNumber) -> String = { $0.description }
    /// Returns a carrier's name.
    package var company: @Sendable (OCN) -> String? = { _ in nil }

    /// Creates a writer. The registry name in `service` is truncated to 40 characters.
    package init(
        service: String = "e164.space",
        origin: String? = nil,
        zone: @escaping @Sendable (TelephoneNumber) -> CivilZone = { _ in .utc },
        pinWord: @escaping @Sendable (TelephoneNumber?) -> String? = { _ in nil }
    ) {
        self.origin = origin
        self.zone = zone
        self.pinWord = pinWord
        self.service = String(Escaping.plain(service).prefix(40))
    }

    /// Returns the message that notifies a recipient of an event.
    ///
    /// `cause` identifies what happened, such as a record's key and version. The same cause yields the same message ID.
    package func message(_ event: NotificationEvent, cause: String, to recipient: Recipient) -> Message {
        message(event, advice: nil, cause: cause, to: recipient)
    }

    package func message(_ event: NotificationEvent, advice: PortAdvice?, cause: String, to recipient: Recipient)
        -> Message
    {
        // One job can lock thousands of numbers, and their notices must not fill the room for urgent messages.
        let isAboutPort = if case .portLockChanged = event { false } else { event.name.hasPrefix("port-") }
        return Message(
            id: MessageID(cause: "\(event.name)\u{0}\(cause)", recipient: recipient),
            recipient: recipient,
            event: event.name,
            content: content(event, advice: advice, channel: recipient.channel),
            isSecret: event.code != nil,
            priority: event.code != nil || isAboutPort ? .urgent : .ordinary
        )
    }

    /// Renders an event for one channel.
    package func content(_ event: NotificationEvent, channel: Channel) -> MessageContent {
        content(event, advice: nil, channel: channel)
    }

    private func content(_ event: NotificationEvent, advice: PortAdvice?, channel: Channel) -> MessageContent {
        var template = EventTemplate.english(event)
        // A carrier must not be told to contact its carrier.
        if advice != nil { template.mail.removeAll { $0 == Template(EventTemplate.notYou) } }
        let values = values(of: event)
        let steps = (advice?.paragraphs ?? []).map(Escaping.plain)
        switch channel {
        case .mail:
            let subject =
                (advice?.step.needsAnswer == true ? "Answer needed: " : "")
                + template.subject.filled(values, fit: Escaping.plain)
            let ending = steps + [values["reference"].map { "Reference: " + Escaping.plain($0) }].compactMap(\.self)
            let links = [advice?.link.flatMap(url)].compactMap(\.self)
            let markup = ending.map(Escaping.markup) + links.map(Escaping.markup).map { "<a href=\"\($0)\">\($0)</a>" }
            return .mail(
                subject: subject,
                text: (template.mail.map { $0.filled(values, fit: Escaping.plain) } + ending + links).joined(
                    separator: "\n\n"
                ) + "\n",
                html: html(template, values, subject: Escaping.markup(subject), ending: markup)
            )
        // Webhooks have their own event format. If a notification is ever addressed to a webhook, use the SMS text.
        case .sms, .webhook:
            return .sms(([template.sms.filled(values, fit: Escaping.plain)] + steps).joined(separator: " "))
        case .voice:
            let spelled = values.merging(spelledValues(of: event)) { $1 }
            return .voice(template.voice.map { $0.filled(spelled, fit: Escaping.plain) } + steps)
        }
    }

    private func url(of link: PortAdvice.Link) -> String? {
        guard let origin = link.origin ?? origin, origin.hasPrefix("https://") || origin.hasPrefix("http://") else {
            return nil
        }
        return Escaping.plain((origin.hasSuffix("/") ? String(origin.dropLast()) : origin) + link.path)
    }

    /// `subject` and `ending` are markup.
    private func html(_ template: EventTemplate, _ values: [String: String], subject: String, ending: [String])
        -> String
    {
        let paragraphs = template.mail.map { paragraph in
            let text = paragraph.filled(values, fit: Escaping.markup)
            // Emphasize a paragraph that contains only the one-time code, so that it is easy to read.
            return paragraph.parts == [.value("code")]
                ? "<p style=\"font: bold 1.5em monospace; letter-spacing: 0.1em\">\(text)</p>" : "<p>\(text)</p>"
        }
        return """
            <!DOCTYPE html>
            <html lang="en"><head><meta charset="utf-8"><title>\(subject)</title></head>
            <body style="font-family: sans-serif; max-width: 40em">
            \((paragraphs + ending.map { "<p>\($0)</p>" }).joined(separator: "\n"))
            <p style="color: #666">\(Escaping.markup(service))</p>
            </body></html>

            """
    }

    // MARK: - Values

    private func values(of event: NotificationEvent) -> [String: String] {
        var values = ["service": service]
        if let code = event.code { values["code"] = code }
        if let expires = event.expires { values["expires"] = text(expires, in: homeZone()) }
        switch event {
        case .invitation(let role, let inviter, _, _):
            values.merge(["role": role.words, "inviter": inviter]) { $1 }
        case .addressInUse(let carrier):
            values["carrier"] = carrier
        case .passwordReset, .accessCode, .passwordChanged, .test:
            break
        case .wrongPasswords(let until):
            values["until"] = text(until, in: homeZone())
        case .pinChanged(let number, _), .contactChanged(let number, _), .portLockChanged(let number, _),
            .subscriberPasswordReset(let number):
            values["number"] = number.description
        case .customerContactChanged(let customer, let carrier):
            values.merge(["customer": customer, "carrier": carrier]) { $1 }
        case .customerPINSet(let customer, let count):
            values.merge(["customer": customer, "count": "\(count)"]) { $1 }
        case .blockRequested(let carrier, let areaCode, let purpose):
            values.merge(["carrier": carrier, "areaCode": areaCode, "purpose": purpose]) { $1 }
        case .blockRequestAnswered(let areaCode, let outcome):
            values.merge(["areaCode": areaCode, "outcome": outcome]) { $1 }
        case .port(let kind, let subject):
            values.merge(Self.values(of: subject)) { $1 }
            switch kind {
            case .stopped(let reason, _), .disputed(let reason): values["reason"] = reason
            case .remark(let party):
                values["author"] =
                    [.gaining: subject.gaining, .losing: subject.losing][party] ?? "A system administrator"
            default: break
            }
        case .portReversal(let notice, let subject):
            values.merge(Self.values(of: subject)) { $1 }
            values["reason"] = notice.reason
        case .certificateEnding(let ocn, let ends):
            values.merge(["ocn": ocn.description, "ends": text(ends, in: homeZone())]) { $1 }
            values["carrier"] = company(ocn) ?? "OCN \(ocn)"
        case .mergerCompleted(let source, let target, let moved):
            values.merge(["source": source, "target": target, "moved": moved]) { $1 }
        case .mergerStopped(let source, let target):
            values.merge(["source": source, "target": target]) { $1 }
        case .wrongPINs(let number, let until), .released(let number, let until):
            values.merge(["number": number.description, "until": text(until, in: zone(number))]) { $1 }
        }
        let number = values["number"].flatMap { TelephoneNumber(e164: $0) }
        if let number { values["number"] = national(number) }
        values["pin"] = pinWord(number) ?? "PIN"
        return values.mapValues { String($0.prefix(200)) }
    }

    private static func values(of port: PortSubject) -> [String: String] {
        let others: String = port.count > 2 ? " and \(port.count - 1) others" : port.count == 2 ? " and 1 other" : ""
        return [
            "number": port.first.description, "others": others, "reference": port.reference, "gaining": port.gaining,
            "losing": port.losing, "due": port.due,
        ].compactMapValues(\.self)
    }

    /// The values that a voice call spells out character by character.
    private func spelledValues(of event: NotificationEvent) -> [String: String] {
        var values: [String: String] = [:]
        if let code = event.code { values["code"] = Escaping.spelled(code) }
        if let number = self.values(of: event)["number"] { values["number"] = Escaping.spelled(number) }
        return values
    }

    private func text(_ time: Timestamp, in zone: CivilZone) -> String { zone.words(time, showsYear: true) }
}
