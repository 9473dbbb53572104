import AsyncHTTPClient
import Foundation
import HTTPTestSupport
import HTTPTypes
import NIOCore
import NIOPosix
import Notification
import Numbering
import Testing

/// The expected request formats come from the providers' published API references.
@Suite("Providers over HTTP", .serialized)
struct ProviderTests {
    let writer = MessageWriter(service: "Example & Co")
    let event = NotificationEvent.accessCode(code: "7Q4M-K2XD", expires: Sample.noon)

    private func mandrill(_ address: String) throws -> MandrillProvider {
        let sender = try #require(MailSender(address: "registry@example.net", name: "Régistry"))
        return MandrillProvider(
            client: .shared,
            baseURL: address,
            key: "md-s3cret",
            sender: sender,
            timeout: .seconds(5)
        )
    }

    private func twilio(_ address: String, senders: [UInt16: TwilioSenders.Sender] = [:]) -> TwilioProvider {
        let number = Sample.number("15005550006")
        return TwilioProvider(
            client: .shared,
            baseURL: address + "/",
            account: "AC0123456789abcdef",
            token: "t0ken:with/odd",
            senders: TwilioSenders(standard: .number(number), callerID: number, byCallingCode: senders),
            timeout: .seconds(5)
        )
    }

    // MARK: - Mandrill

    @Test("Mandrill receives messages/send with the key, sender, recipient, text and HTML")
    func mandrillFormat() async throws {
        let answer = #"[{"email": "jane@example.net", "status": "queued", "_id": "abc123", "reject_reason": null}]"#
        let server = LocalServer { _, _ in .init(200, answer) }
        let message = writer.message(event, cause: "x", to: .mail("jane@example.net"))
        try await server.run { address in
            let delivery = try await mandrill(address).send(message)
            #expect(delivery == .accepted(reference: "abc123"))
        }
        let asked = try #require(server.asked.first)
        #expect(asked.method == .post)
        #expect(asked.path == "/api/1.0/messages/send.json")
        #expect(asked.headers[.contentType] == "application/json")
        let body = try #require(try JSONSerialization.jsonObject(with: Data(asked.body.utf8)) as? [String: Any])
        #expect(Set(body.keys) == ["key", "message", "async"])
        #expect(body["key"] as? String == "md-s3cret")
        #expect(body["async"] as? Bool == false)
        let mail = try #require(body["message"] as? [String: Any])
        #expect(mail["from_email"] as? String == "registry@example.net")
        #expect(mail["from_name"] as? String == "Régistry")
        #expect(mail["subject"] as? String == "Your access code")
        #expect((mail["text"] as? String)?.contains("7Q4M-K2XD") == true)
        #expect((mail["html"] as? String)?.contains("Example &amp; Co") == true)
        let recipients = try #require(mail["to"] as? [[String: String]])
        #expect(recipients == [["email": "jane@example.net", "type": "to"]])
        #expect(mail["view_content_link"] as? Bool == false, "codes are hidden from Mandrill's dashboard")
        #expect(mail["merge"] as? Bool == false, "merge tags in users' text are not evaluated")
        #expect((mail["metadata"] as? [String: String]) == ["message_id": message.id.description])
    }

    @Test(
        "Mandrill's responses are classified correctly and never reveal the key",
        arguments: [
            (200, #"[{"status": "sent"}]"#, "accepted"), (200, #"[{"status": "scheduled"}]"#, "accepted"),
            (200, #"[{"status": "queued", "queued_reason": "sending-backlogged"}]"#, "accepted"),
            (200, #"[{"status": "rejected", "reject_reason": "hard-bounce"}]"#, "refused"),
            (200, #"[{"status": "rejected", "reject_reason": "unsigned"}]"#, "failed"),
            (200, #"[{"status": "rejected", "reject_reason": "invalid-sender"}]"#, "failed"),
            (200, #"[{"status": "invalid"}]"#, "refused"), (200, "[]", "failed"), (200, "<html>", "failed"),
            (200, #"[{"status": "md-s3cret"}]"#, "failed"),
            (500, #"{"status": "error", "code": -1, "name": "Invalid_Key", "message": "md-s3cret"}"#, "failed"),
            (500, #"{"status": "error", "code": -2, "name": "ValidationError", "message": "x"}"#, "failed"),
            (500, #"{"status": "error", "code": -99, "name": "GeneralError", "message": "x"}"#, "failed"),
            (503, "", "failed"), (200, String(repeating: "[", count: 1 << 19), "failed"),
        ]
    )
    func mandrillAnswers(status: Int, body: String, meaning: String) async throws {
        let server = LocalServer { _, _ in .init(status, body) }
        try await server.run { address in
            let delivery = try await mandrill(address).send(Sample.message("x"))
            #expect(String(describing: delivery).hasPrefix(meaning))
            #expect(!String(describing: delivery).contains("s3cret"))
        }
    }

    // MARK: - Twilio

    @Test("Twilio receives Messages with To, From and Body, using basic authentication")
    func twilioMessage() async throws {
        let server = LocalServer { _, _ in .init(201, #"{"sid": "SM1", "status": "queued", "error_code": null}"#) }
        try await server.run { address in
            let message = writer.message(event, cause: "x", to: .sms(Sample.number("12125550123")))
            #expect(await twilio(address).send(message) == .accepted(reference: "SM1"))
        }
        let asked = try #require(server.asked.first)
        #expect(asked.method == .post)
        #expect(asked.path == "/2010-04-01/Accounts/AC0123456789abcdef/Messages.json")
        #expect(asked.headers[.contentType] == "application/x-www-form-urlencoded")
        let credentials = Data("AC0123456789abcdef:t0ken:with/odd".utf8).base64EncodedString()
        #expect(asked.headers[.authorization] == "Basic " + credentials)
        let fields = Self.form(asked.body)
        #expect(Set(fields.keys) == ["To", "From", "Body"])
        #expect(fields["To"] == "+12125550123")
        #expect(fields["From"] == "+15005550006")
        #expect(fields["Body"]?.contains("Example & Co: your access code is 7Q4M-K2XD") == true)
    }

    @Test("Twilio receives Calls with TwiML that spells the code twice")
    func twilioCall() async throws {
        let server = LocalServer { _, _ in .init(201, #"{"sid": "CA1", "status": "queued"}"#) }
        try await server.run { address in
            let message = writer.message(event, cause: "x", to: .voice(Sample.number("12125550123")))
            #expect(await twilio(address).send(message) == .accepted(reference: "CA1"))
        }
        let asked = try #require(server.asked.first)
        #expect(asked.path == "/2010-04-01/Accounts/AC0123456789abcdef/Calls.json")
        let fields = Self.form(asked.body)
        #expect(Set(fields.keys) == ["To", "From", "Twiml", "MachineDetection", "Timeout"])
        let twiml = try #require(fields["Twiml"])
        let xml = XMLText(twiml)
        #expect(xml.isWellFormed)
        #expect(xml.names == ["Response", "Say", "Pause", "Say", "Pause", "Say", "Say", "Pause", "Say"])
        #expect(twiml.components(separatedBy: "<Say>7. Q. 4. M. K. 2. X. D.</Say>").count == 3, "twice")
        #expect(twiml.contains("This is Example &amp; Co."))
    }

    @Test(
        "An SMS comes from the sender of its country, and a call always comes from a number",
        arguments: [
            ("Example", "From", "+15005550006"),
            ("+447700900100", "From", "+447700900100"),
            ("MG0123456789abcdef0123456789abcdef", "MessagingServiceSid", "+15005550006"),
        ]
    )
    func twilioSenders(text: String, field: String, callerID: String) async throws {
        let server = LocalServer { _, _ in .init(201, "{}") }
        let sender = try #require(TwilioSenders.Sender(text))
        let (british, french) = (Sample.number("447700900123"), Sample.number("33639980123"))
        let recipients: [Recipient] = [.sms(british), .voice(british), .sms(french), .voice(french)]
        try await server.run { address in
            for recipient in recipients {
                _ = await twilio(address, senders: [44: sender]).send(writer.message(event, cause: "x", to: recipient))
            }
        }
        let sent: [[String: String]] = server.asked.map { asked in
            Self.form(asked.body).filter { $0.key == "From" || $0.key == "MessagingServiceSid" }
        }
        let standard = ["From": "+15005550006"]
        let expected: [[String: String]] = [[field: text], ["From": callerID], standard, standard]
        #expect(sent == expected)
    }

    @Test(
        "Twilio's responses are classified correctly and never reveal the token",
        arguments: [
            (201, "{}", "accepted"), (400, #"{"code": 21211, "message": "t0ken", "status": 400}"#, "refused"),
            (401, #"{"code": 20003}"#, "failed"), (403, "", "failed"), (404, #"{"code": 20404}"#, "failed"),
            (429, "", "failed"),
            (400, #"{"code": 21606, "message": "'From' is not message-capable"}"#, "failed"),
            (400, #"{"code": 21608}"#, "failed"), (403, #"{"code": 21610}"#, "refused"),
            (500, "t0ken", "failed"), (503, "", "failed"),
        ]
    )
    func twilioAnswers(status: Int, body: String, meaning: String) async throws {
        let server = LocalServer { _, _ in .init(status, body) }
        let message = writer.message(event, cause: "x", to: .sms(Sample.number("12125550123")))
        try await server.run { address in
            let delivery = await twilio(address).send(message)
            #expect(String(describing: delivery).hasPrefix(meaning))
            #expect(!String(describing: delivery).contains("t0ken"))
        }
    }

    @Test(
        "A country that the account can't reach is retried, is reported without its number, and is not an outage",
        arguments: [21_215, 21_408, 21_612]
    )
    func twilioBlockedDestination(code: Int) async throws {
        let explanation = #"Not enabled for 'To' (+447700900123),\nor +44770090XXXX with t0ken:with/odd"#
        let body = #"{"code": \#(code), "message": "\#(explanation)", "status": 400}"#
        let server = LocalServer { _, _ in .init(400, body) }
        let message = writer.message(event, cause: "x", to: .sms(Sample.number("447700900123")))
        try await server.run { address in
            let clock = TestClock()
            let sender = MessageSender(
                queue: MessageQueue(node: 1),
                members: [1],
                provider: twilio(address),
                services: [.sms: "Twilio"],
                store: TestStore(),
                clock: clock
            )
            _ = try await sender.enqueue(message)
            await sender.sendDue()
            clock.advance(seconds: 900)
            await sender.sendDue()
            let states = await sender.serviceStates
            let service = try #require(states.first)
            #expect(service.trouble == nil && service.failedCount == 2)
            let reported = await sender.unfinished.map(\.problem)
            let redacted = "Not enabled for 'To' [hidden] or [hidden] with [hidden]"
            #expect(reported == ["Twilio rejected a +44 number with error \(code): \(redacted)"])
        }
        #expect(server.asked.count == 2)
    }

    @Test(
        "An unanswered call is placed up to three times",
        arguments: [("completed", 1), ("in-progress", 1), ("busy", 3), ("no-answer", 3)]
    )
    func unansweredCall(status: String, calls: Int) async throws {
        let server = LocalServer { asked, _ in
            asked.method == .post
                ? .init(201, #"{"sid": "CA1", "status": "queued"}"#)
                : .init(200, #"{"sid": "CA1", "status": "\#(status)"}"#)
        }
        let number = Sample.number("12125550123")
        let warning = writer.message(
            Sample.port(.completed, to: "B"),
            cause: "x",
            to: .voice(number)
        )
        try await server.run { address in
            let clock = TestClock()
            let sender = MessageSender(
                queue: MessageQueue(node: 1),
                members: [1],
                provider: twilio(address),
                store: TestStore(),
                clock: clock
            )
            _ = try await sender.enqueue(warning)
            for _ in 0..<5 {
                await sender.sendDue()
                clock.advance(seconds: 600)
            }
            #expect(await sender.messages.map(\.problem) == [calls == 1 ? nil : "nobody answered 3 calls"])
        }
        #expect(server.asked.count { $0.method == .post } == calls)
        #expect(server.asked.last?.path == "/2010-04-01/Accounts/AC0123456789abcdef/Calls/CA1.json")
    }

    // MARK: - Both

    @Test("A response that stalls after its headers ends at the deadline", .timeLimit(.minutes(1)))
    func stalledBody() async throws {
        let listener = try await ServerBootstrap(group: .singletonMultiThreadedEventLoopGroup)
            .childChannelInitializer { channel in
                channel.eventLoop.scheduleTask(in: .milliseconds(100)) {
                    channel.writeAndFlush(
                        ByteBuffer(string: "HTTP/1.1 201 Created\r\nContent-Length: 99\r\n\r\n{"),
                        promise: nil
                    )
                }
                return channel.eventLoop.makeSucceededVoidFuture()
            }
            .bind(host: "127.0.0.1", port: 0).get()
        let message = writer.message(event, cause: "x", to: .sms(Sample.number("12125550123")))
        let delivery = await twilio("http://127.0.0.1:\(listener.localAddress?.port ?? 0)").send(message)
        #expect(delivery == .failed("Twilio can't be reached"))
        try await listener.close()
    }

    @Test("An unreachable provider is a retryable failure")
    func unreachable() async throws {
        let mail = try await mandrill("http://127.0.0.1:1").send(Sample.message("x"))
        #expect(mail == .failed("Mandrill can't be reached"))
        let message = writer.message(event, cause: "x", to: .sms(Sample.number("12125550123")))
        #expect(await twilio("http://127.0.0.1:1").send(message) == .failed("Twilio can't be reached"))
    }

    @Test("A provider's Retry-After delay is reported")
    func retryAfter() async throws {
        let server = LocalServer { _, _ in .init(429, "", headers: [.retryAfter: "30"]) }
        try await server.run { address in
            let mail = try await mandrill(address).send(Sample.message("x"))
            #expect(mail == .failed("Mandrill returned HTTP status 429", wait: 30))
            let message = writer.message(event, cause: "x", to: .sms(Sample.number("12125550123")))
            #expect(await twilio(address).send(message) == .failed("Twilio's rate limit was exceeded", wait: 30))
        }
    }

    @Test("No message is lost during a provider outage")
    func outage() async throws {
        let server = LocalServer { _, count in
            count < 3 ? .init(503, "") : .init(200, #"[{"status": "sent", "_id": "x"}]"#)
        }
        try await server.run { address in
            let clock = TestClock()
            let store = TestStore()
            let sender = MessageSender(
                queue: MessageQueue(node: 1),
                members: [1],
                provider: try mandrill(address),
                store: store,
                clock: clock
            )
            _ = try await sender.enqueue(Sample.message("a"))
            for _ in 0..<5 {
                await sender.sendDue()
                clock.advance(seconds: 3600)
            }
            #expect(store.entries.map(\.attempts) == [4])
            let isDone = store.entries.map(\.isDone)
            #expect(isDone == [true])
        }
        #expect(server.asked.count == 4)
    }

    private static func form(_ body: String) -> [String: String] {
        var fields: [String: String] = [:]
        for field in body.split(separator: "&") {
            let sides = field.split(separator: "=", maxSplits: 1)
            guard sides.count == 2, let value = sides[1].removingPercentEncoding else { continue }
            fields[String(sides[0])] = value
        }
        return fields
    }
}

/// Extracts element names from XML. Handles only what TwiML needs.
struct XMLText {
    private(set) var names: [String] = []
    private(set) var isWellFormed = true

    init(_ text: String) {
        var open: [String] = []
        for tag in text.split(separator: "<").dropFirst() {
            guard let end = tag.firstIndex(of: ">") else {
                isWellFormed = false
                return
            }
            let content = tag[..<end]
            let name = String(content.prefix { $0.isLetter })
            if content.hasPrefix("?") { continue }
            if content.hasPrefix("/") {
                isWellFormed = isWellFormed && open.popLast() == String(content.dropFirst())
            } else {
                names.append(name)
                if !content.hasSuffix("/") { open.append(name) }
            }
        }
        isWellFormed = isWellFormed && open.isEmpty
    }
}
