import Foundation
import Notification
import Numbering
import TestTiers
import Testing

@Suite("Email over SMTP", .serialized, .system)
struct SMTPTests {
    private func provider(
        _ port: Int,
        _ security: SMTPConfiguration.Security = .none,
        _ change: (inout SMTPConfiguration) -> Void = { _ in }
    ) throws -> SMTPProvider {
        let sender = try #require(MailSender(address: "registry@example.net", name: "Régistry"))
        var configuration = SMTPConfiguration(host: "localhost", port: port, security: security, sender: sender)
        configuration.timeout = 10
        change(&configuration)
        return SMTPProvider(configuration) { Sample.noon }
    }

    @Test("An email arrives with its headers and both text and HTML bodies")
    func arrives() async throws {
        let server = try MailServer()
        let event = Sample.port(.disputed(reason: "no"), to: "Télécom <Ñ> & Søn")
        let message = MessageWriter().message(event, cause: "x", to: .mail("jane@example.net"))
        #expect(try await provider(server.port).send(message) == .accepted(reference: nil))
        let mail = try server.next()
        #expect(mail.from == "registry@example.net")
        #expect(mail.to == ["jane@example.net"])
        #expect(!mail.tls)
        let parts = try Parts(mail.mail)
        #expect(parts.headers["To"] == "<jane@example.net>")
        #expect(parts.headers["Date"] == "Sat, 31 Jan 2026 12:00:00 +0000")
        #expect(parts.headers["Message-ID"] == "<\(message.id)@example.net>")
        #expect(parts.headers["From"] == "=?utf-8?B?UsOpZ2lzdHJ5?= <registry@example.net>")
        #expect(
            Parts.decoded(parts.headers["Subject"] ?? "")
                == "Port of +12125550123 to Télécom <Ñ> & Søn was disputed"
        )
        guard case .mail(_, let text, let html) = message.content else {
            Issue.record("the message is not an email")
            return
        }
        #expect(parts.bodies["text/plain; charset=utf-8"] == text)
        #expect(parts.bodies["text/html; charset=utf-8"] == html)
        #expect(mail.mail.split(separator: "\r\n").allSatisfy { $0.utf8.count <= 78 }, "lines are short")
    }

    @Test(
        "The connection uses STARTTLS or implicit TLS, and the client authenticates",
        arguments: [
            ("starttls", SMTPConfiguration.Security.startTLS), ("implicit", .implicitTLS),
        ]
    )
    func protected(mode: String, security: SMTPConfiguration.Security) async throws {
        let files = try CertificateFiles()
        let server = try MailServer(
            ["--tls", mode, "--certificate", files.certificate, "--key", files.key, "--login", "user:pass word"]
        )
        let good = try provider(server.port, security) {
            $0.authorities = files.certificate
            $0.user = "user"
            $0.password = "pass word"
        }
        #expect(await good.send(Sample.message("a")) == .accepted(reference: nil))
        let mail = try server.next()
        #expect(mail.tls)
        #expect(mail.authenticated)
        let wrong = try provider(server.port, security) {
            $0.authorities = files.certificate
            $0.user = "user"
            $0.password = "s3cret"
        }
        #expect(await wrong.send(Sample.message("a")) == .failed("the SMTP server rejected the username or password"))
        let stranger = try provider(server.port, security) { $0.user = "user" }
        #expect(await stranger.send(Sample.message("a")) == .failed("the SMTP server's certificate is not trusted"))
    }

    @Test("Nothing is sent in plaintext when STARTTLS is required")
    func noDowngrade() async throws {
        let server = try MailServer()
        let delivery = try await provider(server.port, .startTLS).send(Sample.message("a"))
        #expect(delivery == .failed("the SMTP server does not support STARTTLS"))
        let sender = try #require(MailSender(address: "a@b.c"))
        for host in ["mail.example.net", "127.example.net"] {
            #expect(SMTPConfiguration(host: host, port: 25, security: .none, sender: sender).problem != nil)
        }
    }

    @Test("An unknown mailbox fails permanently; temporary errors are retried without losing the message")
    func trouble() async throws {
        let server = try MailServer(["--fail-first", "2", "--refuse", "nobody@example.net"])
        let smtp = try provider(server.port)
        let refused = await smtp.send(Sample.message("a", to: "nobody@example.net"))
        #expect(refused == .refused("the SMTP server rejected the recipient with 550"))
        let clock = TestClock()
        let store = TestStore()
        let queue = MessageQueue(node: 1)
        let sender = MessageSender(queue: queue, members: [1], provider: smtp, store: store, clock: clock)
        _ = try await sender.enqueue(Sample.message("b"))
        for _ in 0..<4 {
            await sender.sendDue()
            clock.advance(seconds: 3600)
        }
        #expect(store.entries.map(\.attempts) == [3])
        let mail = try server.next()
        #expect(mail.mail.contains("Message-ID: <\(Sample.message("b").id)@example.net>"))
        #expect(mail.helo == "example.net")
    }

    @Test(
        "A refusal of the whole message is retried",
        arguments: ["550 no such identity", "554 5.2.252 SendAsDenied", "550 5.1.1 Denied"]
    )
    func refusalAfterData(reply: String) async throws {
        let server = try MailServer(["--refuse", "DATA", "--refusal", reply])
        #expect(String(describing: try await provider(server.port).send(Sample.message("a"))).hasPrefix("failed"))
    }

    @Test(
        "A rejected sender is distinguished from a rejected recipient",
        arguments: [
            ("554 5.7.1 <jane@example.net>: Relay access denied", "failed"), ("550 relay not permitted", "failed"),
            ("550 5.7.54 Unable to relay recipient in non-accepted domain", "failed"),
            ("553 5.1.8 Sender address has no MX", "failed"), ("554 Transaction failed", "failed"),
            ("550 Sender verify failed", "failed"), ("550 Administrative prohibition", "failed"),
            ("550 5.1.1 User unknown", "refused"), ("552 5.2.2 Over quota", "refused"), ("553 no such name", "refused"),
        ]
    )
    func refusals(reply: String, meaning: String) async throws {
        let server = try MailServer(["--refuse", "jane@example.net", "--refusal", reply])
        let delivery = try await provider(server.port).send(Sample.message("a"))
        #expect(String(describing: delivery).hasPrefix(meaning))
        #expect(!String(describing: delivery).contains("jane"))
    }

    /// Source: RFC 5321, section 4.5.3.2.6.
    @Test("The server's decision has a separate timeout, which can exceed the transmission timeout")
    func slowDecision() async throws {
        let server = try MailServer(["--think", "2"])
        let patient = try provider(server.port) { $0.timeout = 1 }
        #expect(await patient.send(Sample.message("a")) == .accepted(reference: nil))
        _ = try server.next()
        let hasty = try provider(server.port) { $0.decisionTimeout = 1 }
        #expect(await hasty.send(Sample.message("b")) == .failed("the SMTP server timed out"))
    }

    @Test("Stopping the node does not wait for the SMTP server")
    func stop() async throws {
        let server = try MailServer(["--think", "60"])
        let smtp = try provider(server.port)
        let task = Task { await smtp.send(Sample.message("a")) }
        _ = try server.next()
        task.cancel()
        // A provider that waited for the server would report that the email was accepted.
        #expect(await task.value == .failed("the SMTP server timed out"))
    }

    @Test("An unreachable server is a retryable failure")
    func unreachable() async throws {
        guard case .failed(let reason, _) = try await provider(1).send(Sample.message("a")) else {
            Issue.record("expected a retryable failure")
            return
        }
        #expect(reason.hasPrefix("the SMTP server can't be reached"))
    }

    /// A parsed email.
    private struct Parts {
        var headers: [String: String] = [:]
        var bodies: [String: String] = [:]

        init(_ mail: String) throws {
            let mail = mail.replacingOccurrences(of: "\r\n", with: "\n")
            let end = try #require(mail.range(of: "\n\n"))
            headers = Self.headers(String(mail[..<end.lowerBound]))
            let type = try #require(headers["Content-Type"])
            let boundary = try #require(type.split(separator: "\"").last)
            for part in mail[end.upperBound...].components(separatedBy: "--\(boundary)").dropFirst().dropLast() {
                let trimmed = part.trimmingCharacters(in: .newlines)
                let end = try #require(trimmed.range(of: "\n\n"))
                let own = Self.headers(String(trimmed[..<end.lowerBound]))
                #expect(own["Content-Transfer-Encoding"] == "base64")
                let encoded = trimmed[end.upperBound...].replacingOccurrences(of: "\n", with: "")
                let data = try #require(Data(base64Encoded: encoded))
                bodies[try #require(own["Content-Type"])] = String(decoding: data, as: UTF8.self)
            }
        }

        private static func headers(_ text: String) -> [String: String] {
            var headers: [String: String] = [:]
            for line in text.replacingOccurrences(of: "\n ", with: " ").split(separator: "\n") {
                let sides = line.split(separator: ":", maxSplits: 1)
                if sides.count == 2 { headers[String(sides[0])] = sides[1].trimmingCharacters(in: .whitespaces) }
            }
            return headers
        }

        /// Joins encoded words (RFC 2047).
        static func decoded(_ text: String) -> String {
            text.split(separator: " ").map { word in
                let inner = word.dropFirst("=?utf-8?B?".count).dropLast(2)
                return Data(base64Encoded: String(inner)).map { String(decoding: $0, as: UTF8.self) } ?? String(word)
            }.joined()
        }
    }
}
