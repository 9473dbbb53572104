/// The templates for one event.
///
/// - `mail` lists the email's paragraphs, which make up both the plain-text and the HTML body.
/// - `sms` fits in one or two SMS segments of 160 characters.
/// - `voice` lists the sentences of a call. A voice call reads the sentences twice.
struct EventTemplate: Hashable, Sendable {
    let subject: Template
    var mail: [Template]
    let sms: Template
    let voice: [Template]

    init(subject: String, mail: [String], sms: String, voice: [String]) {
        self.subject = Template(subject)
        self.mail = mail.map { Template($0) }
        self.sms = Template(sms)
        self.voice = voice.map { Template($0) }
    }
}
