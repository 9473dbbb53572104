import Notification
import Numbering
import Testing

@Suite("Rendering events as messages")
struct WriterTests {
    let writer = MessageWriter(service: "Example <Registry>")

    @Test("Every event renders for every channel with its placeholders filled", arguments: Channel.ofPeople)
    func complete(channel: Channel) {
        for event in Sample.events("Acme Company") {
            switch writer.content(event, channel: channel) {
            case .mail(let subject, let text, let html):
                #expect(!subject.isEmpty && subject.count <= 100, "\(event.name)")
                #expect(!text.contains("{") && !html.contains("{"), "\(event.name)")
                let isAboutAccountOrNode =
                    event.name != "subscriber-password-reset"
                    && ["password", "certificate", "address-in-use", "merger"].contains { event.name.contains($0) }
                let isAboutNumber = event.code == nil && event != .test && !isAboutAccountOrNode
                #expect(text.contains("+12125550123") == isAboutNumber, "\(event.name)")
                #expect(event.code.map { text.contains($0) && html.contains($0) } ?? true, "\(event.name)")
                #expect(!subject.contains("Acme") || event.code == nil, "a code stays out of the subject")
            case .sms(let text):
                #expect(!text.contains("{") && text.count <= 320, "\(event.name) has \(text.count) characters")
                #expect(event.code.map { text.contains($0) } ?? true, "\(event.name)")
            case .voice(let sentences):
                #expect(sentences.count >= 2 && !sentences.joined().contains("{"), "\(event.name)")
            case .event, .removed:
                Issue.record("\(event.name) has no content")
            }
        }
    }

    @Test("A notice has its country's word for a PIN", arguments: [("447700900123", "PAC"), ("12125550123", "PIN")])
    func pinWord(digits: String, word: String) {
        let writer = MessageWriter(pinWord: { $0?.callingCode == 44 ? "PAC" : nil })
        let event = NotificationEvent.pinChanged(number: Sample.number(digits), isSet: true)
        #expect("\(writer.content(event, channel: .sms))".contains("a porting \(word) was set"))
    }

    @Test(
        "A carrier's email has its deadline, what silence means, and a link",
        arguments: [nil, "https://own.example/"]
    )
    func advice(origin: String?) {
        let event = Sample.port(.requested(hasPIN: false), to: "X")
        let advice = PortAdvice(
            .answer(by: "<Monday>", .approves, mismatches: 3),
            link: .init(origin: origin, path: "/p")
        )
        let message = MessageWriter(origin: "https://any.example").message(
            event,
            advice: advice,
            cause: "c",
            to: .mail("a@b.c")
        )
        guard case .mail(let subject, let text, let html) = message.content else {
            Issue.record("the notice is no email")
            return
        }
        let link = origin == nil ? "https://any.example/p" : "https://own.example/p"
        #expect(subject.hasPrefix("Answer needed") && html.contains("href=\"\(link)\"") && !html.contains("<Monday>"))
        for part in ["by <Monday>", "approved automatically", "3 numbers", link] { #expect(text.contains(part)) }
    }

    @Test("Only the gaining carrier is told to choose Port now, and a name's period ends its sentence")
    func earlyStart() {
        let event = Sample.port(.remark(by: .losing), to: "Acme Inc.")
        for step in [PortAdvice.Step.prepare, .keepInService, .stopThrough(carrier: "X")] {
            var advice = PortAdvice(step, link: nil)
            advice.earlyStart = .from("Monday")
            let text = "\(MessageWriter().message(event, advice: advice, cause: "c", to: .mail("a@b.c")).content)"
            #expect(text.contains("as early as Monday") && text.contains("Port now") == (step == .prepare))
            #expect(text.contains("Acme Inc.") && !text.contains("Inc.."))
        }
    }

    @Test("Messages have national numbers, local times and carriers' names")
    func local() throws {
        var writer = MessageWriter(
            zone: { _ in CivilZone(name: "America/Chicago", offset: -21_600) },
            pinWord: { $0 == nil ? nil : "PAC" }
        )
        writer.homeZone = { CivilZone(name: "America/New_York", offset: -18_000) }
        writer.national = { _ in "(212) 555-0123" }
        writer.company = { _ in "Acme" }
        let blocked = NotificationEvent.wrongPINs(number: Sample.number("12125550123"), until: Sample.noon)
        let code = NotificationEvent.accessCode(code: "1", expires: Sample.noon)
        let ending = NotificationEvent.certificateEnding(ocn: try #require(OCN("9104")), ends: Sample.noon)
        let expected: [(NotificationEvent, Channel, String)] = [
            (blocked, .sms, "PACs for (212) 555-0123."), (blocked, .sms, "6:00 AM CT"),
            (blocked, .voice, "\"2. 1. 2. 5. 5. 5. 0. 1. 2. 3.\""), (code, .sms, "7:00 AM ET"),
            (ending, .mail, "certificate for Acme expires"),
        ]
        for (event, channel, text) in expected {
            #expect("\(writer.content(event, channel: channel))".contains(text), "\(text)")
        }
    }

    @Test("Voice calls spell out codes and numbers")
    func spelled() {
        let code = NotificationEvent.accessCode(code: "7Q4M-K2XD", expires: Sample.noon)
        #expect(
            writer.content(code, channel: .voice)
                == .voice(["This is Example <Registry>. Your access code is", "7. Q. 4. M. K. 2. X. D."])
        )
        let lock = NotificationEvent.portLockChanged(number: Sample.number("12125550123"), isLocked: true)
        guard case .voice(let sentences) = writer.content(lock, channel: .voice) else {
            Issue.record("the notice has no voice content")
            return
        }
        #expect(sentences[1] == "1. 2. 1. 2. 5. 5. 5. 0. 1. 2. 3.")
    }

    @Test(
        "User input can't inject markup, headers or lines",
        arguments: [
            "<script>alert(1)</script>", "\"><img src=x onerror=1>", "A\r\nBcc: all@example.net", "A\u{2028}B",
            "\u{202e}evil", "&amp;", "{number}{x}", "</Say><Hangup/>", "A\u{0}B",
            String(repeating: "x", count: 100_000),
        ]
    )
    func hostile(text: String) {
        for event in Sample.events(text) {
            guard case .mail(let subject, let plain, let html) = writer.content(event, channel: .mail),
                case .sms(let sms) = writer.content(event, channel: .sms)
            else {
                Issue.record("\(event.name)")
                return
            }
            #expect(!html.contains("<script") && !html.contains("<img") && !html.contains("<Hangup"))
            #expect(html.contains("Example &lt;Registry&gt;"))
            for text in [subject, sms] { #expect(!text.contains { $0.isNewline }) }
            #expect(!plain.contains("\r") && !plain.contains("\nBcc"))
            #expect(
                !(subject + plain + html + sms).unicodeScalars.contains {
                    ["\u{202e}", "\u{0}", "\u{2028}"].contains($0)
                }
            )
            #expect(sms.count < 1000 && plain.count < 2000)
        }
    }

    @Test("The same cause yields the same ID; a different cause, recipient or event yields a different one")
    func ids() {
        let code = NotificationEvent.accessCode(code: "1", expires: Sample.noon)
        let reset = NotificationEvent.passwordReset(code: "1", expires: Sample.noon)
        let first = writer.message(code, cause: "n1#3", to: .mail("a@b.c")).id
        #expect(writer.message(code, cause: "n1#3", to: .mail("a@b.c")).id == first)
        #expect(MessageWriter().message(code, cause: "n1#3", to: .mail("a@b.c")).id == first)
        let others = [
            writer.message(code, cause: "n1#4", to: .mail("a@b.c")),
            writer.message(reset, cause: "n1#3", to: .mail("a@b.c")),
            writer.message(code, cause: "n1#3", to: .mail("a@b.d")),
            writer.message(code, cause: "n1#3", to: .sms(Sample.number("12125550123"))),
            writer.message(code, cause: "n1#3", to: .voice(Sample.number("12125550123"))),
        ].map(\.id)
        #expect(Set(others + [first]).count == 6)
        #expect(MessageID(first.description) == first)
        for odd in ["", "x", first.description.uppercased() + "G", String(repeating: "g", count: 32)] {
            #expect(MessageID(odd) == nil)
        }
    }

    @Test("Messages with a code are secret, others are not")
    func secrets() {
        for event in Sample.events("code") {
            #expect(writer.message(event, cause: "x", to: .mail("a@b.c")).isSecret == (event.code != nil))
        }
    }

    @Test(
        "Addresses that could end a header or a command are not well-formed",
        arguments: [
            ("a@b.c", true), ("first.last+tag@example.net", true), ("", false), ("@", false), ("a@", false),
            ("@b", false),
            ("a@b@c", false), ("a b@c.d", false), ("a@b.c>\r\nRCPT TO:<x@y.z", false), ("a@b.c,d@e.f", false),
            ("\"a\"@b.c", false), ("ä@b.c", false), (String(repeating: "a", count: 65) + "@b.c", false),
        ]
    )
    func addresses(address: String, isWellFormed: Bool) {
        #expect(Recipient.mail(address).isWellFormed == isWellFormed)
    }
}
