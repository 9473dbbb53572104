import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Testing

@Suite("Number certificates")
struct CertificateTests {
    let number = RegistryFixture.number("+12122200123")

    private func allocated() async throws -> RegistryFixture {
        let fixture = try await RegistryFixture()
        let request = RegistryFixture.request("take", fixture.verizonCaller)
        _ = await fixture.registry.numbers.allocate(number, to: nil, changes: .none, request)
        return fixture
    }

    private func update(
        _ fixture: RegistryFixture,
        _ certificate: String?,
        _ values: [String: String] = [:],
        id: String = "set",
        as caller: Caller? = nil
    ) async throws -> Answer<Versioned<NumberRecord>> {
        await fixture.registry.numbers.update(
            number,
            changes: try NumberChanges(values),
            certificate: certificate,
            RegistryFixture.request(id, caller ?? fixture.verizonCaller)
        )
    }

    @Test("A validated certificate is stored in the same version as the request's other changes")
    func stored() async throws {
        let fixture = try await allocated()
        let answer = try await update(fixture, "+12122200123", ["cnam": "JANE DOE"])
        let entry = try #require(answer.value)
        #expect(entry.version == 2)
        #expect(entry.record.cnam == "JANE DOE")
        #expect(entry.record.certificate?.pemChain == "+12122200123")
        #expect(entry.record.certificate?.notAfter == fixture.clock.now.adding(days: 90))
    }

    @Test("P7: a certificate that fails validation is rejected, and nothing is written")
    func refused() async throws {
        let fixture = try await allocated()
        let answer = try await update(fixture, "+12122200124", ["cnam": "JANE DOE"])
        guard case .rejected(.field(let error)) = answer else {
            Issue.record("\(answer)")
            return
        }
        #expect(error.field == "certificate")
        #expect(error.rule.contains("RFC 8226"))
        let entry = try #require(try await update(fixture, nil, ["notes": "x"], id: "next").value)
        #expect(entry.version == 2)
        #expect(entry.record.cnam == nil)
    }

    @Test("P7: a certificate accepted by one node is intact on another, under its field name and in the history")
    func everywhere() async throws {
        let fixture = try await allocated()
        let other = await fixture.peer(NodeID(2))
        _ = try await update(fixture, "+12122200123")
        guard
            case .done(.held(let entry), _) = await other.registry.numbers.show(
                number,
                consistency: .local,
                caller: fixture.telnyxCaller
            ),
            case .done(let history, _) = await other.registry.numbers.history(of: number, caller: fixture.administrator)
        else { throw Unexpected() }
        #expect(entry.record.certificate?.pemChain == "+12122200123")
        #expect(entry.record.certificate?.fingerprint.count == 32)
        #expect(entry.record.text(of: .certificate) == "+12122200123")
        #expect(history.entries.last?.changes.map(\.field) == ["certificate"])
    }

    @Test(
        "P7: an image, a file path, and text that imitates a chain are rejected as certificates",
        arguments: ["\u{89}PNG\r\n\u{1a}\n", "/uploads/certificate.png", "certifcate", ""]
    )
    func pictures(text: String) async throws {
        let fixture = try await allocated()
        guard case .rejected(.field(let error)) = try await update(fixture, text) else { throw Unexpected() }
        #expect(error.field == "certificate")
        #expect(!error.rule.isEmpty)
    }

    @Test("A chain from a CA for specific carriers is valid only for their numbers")
    func carriers() async throws {
        let fixture = try await allocated()
        let foreign = try await update(fixture, "+12122200123 073H", id: "a")
        guard case .rejected(.field(let error)) = foreign else {
            Issue.record("\(foreign)")
            return
        }
        #expect(error.rule == "must be issued for the number's carrier, not for 073H (RFC 9060, section 4.1)")
        #expect(try await update(fixture, "+12122200123 073H 9104", id: "b").value?.version == 2)
    }

    @Test("Only the number's carrier can set the certificate")
    func rights() async throws {
        let fixture = try await allocated()
        let answer = try await update(fixture, "+12122200123", as: fixture.telnyxCaller)
        guard case .rejected(.notHolder) = answer else {
            Issue.record("\(answer)")
            return
        }
    }

    @Test("A retry is recognized, but a request with the same ID and a different certificate is not")
    func replay() async throws {
        let fixture = try await allocated()
        _ = try await update(fixture, "+12122200123")
        let again = try await update(fixture, "+12122200123")
        guard case .done(let entry, isReplay: true) = again else {
            Issue.record("\(again)")
            return
        }
        #expect(entry.version == 2)
        let other = try await update(fixture, "+12122200123 9104")
        guard case .rejected(.requestIDReused) = other else {
            Issue.record("\(other)")
            return
        }
    }

    @Test("An update can clear the certificate, and a release voids it")
    func cleared() async throws {
        let fixture = try await allocated()
        _ = try await update(fixture, "+12122200123", id: "a")
        #expect(try await update(fixture, nil, ["certificate": ""], id: "b").value?.record.certificate == nil)
        _ = try await update(fixture, "+12122200123 9104", id: "c")
        let request = RegistryFixture.request("release", fixture.verizonCaller)
        let released = try #require(await fixture.registry.numbers.release(number, request).value)
        #expect(released.record.certificate == nil)
    }

    @Test("Certificate text is rejected where it cannot be validated")
    func noChecker() throws {
        #expect(throws: FieldError.self) { try NumberChanges(["certificate": "-----BEGIN CERTIFICATE-----"]) }
        #expect(throws: FieldError.self) { try NoNumberCertificates().check("x", for: number, at: .epoch) }
    }
}

extension Answer {
    /// The value of a successful outcome, or `nil`.
    fileprivate var value: Value? {
        if case .done(let value, _) = self { value } else { nil }
    }
}
