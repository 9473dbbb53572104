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
        _ = try await fixture.registry.numbers.allocate(number, to: nil, changes: .none, request)
        return fixture
    }

    private func update(
        _ fixture: RegistryFixture,
        _ certificate: String?,
        _ values: [String: String] = [:],
        id: String = "set",
        as caller: Caller? = nil
    ) async throws -> Versioned<NumberRecord> {
        try await fixture.registry.numbers.update(
            number,
            changes: NumberChanges(values),
            certificate: certificate,
            RegistryFixture.request(id, caller ?? fixture.verizonCaller)
        )
    }

    @Test("A validated certificate is stored in the same version as the request's other changes")
    func stored() async throws {
        let fixture = try await allocated()
        let entry = try await update(fixture, "+12122200123", ["cnam": "JANE DOE"])
        #expect(entry.version == 2)
        #expect(entry.record.cnam == "JANE DOE")
        #expect(entry.record.certificate?.pemChain == "+12122200123")
        #expect(entry.record.certificate?.notAfter == fixture.clock.now.adding(days: 90))
    }

    @Test("P7: a certificate that fails validation is rejected, and nothing is written")
    func refused() async throws {
        let fixture = try await allocated()
        let answer = await refusal { try await update(fixture, "+12122200124", ["cnam": "JANE DOE"]) }
        guard case .field(let error)? = answer else { throw Unexpected() }
        #expect(error.field == "certificate")
        #expect(error.rule.contains("RFC 8226"))
        let entry = try await update(fixture, nil, ["notes": "x"], id: "next")
        #expect(entry.version == 2)
        #expect(entry.record.cnam == nil)
    }

    @Test("P7: a certificate accepted by one node is intact on another, under its field name and in the history")
    func everywhere() async throws {
        let fixture = try await allocated()
        let other = await fixture.peer(NodeID(2))
        _ = try await update(fixture, "+12122200123")
        guard
            case .held(let entry) = try await other.registry.numbers.show(
                number,
                consistency: .local,
                caller: fixture.telnyxCaller
            )
        else { throw Unexpected() }
        let history = try await other.registry.numbers.history(of: number, caller: fixture.administrator)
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
        guard case .field(let error)? = await refusal(of: { try await update(fixture, text) }) else {
            throw Unexpected()
        }
        #expect(error.field == "certificate")
        #expect(!error.rule.isEmpty)
    }

    @Test("A chain from a CA for specific carriers is valid only for their numbers")
    func carriers() async throws {
        let fixture = try await allocated()
        let foreign = await refusal { try await update(fixture, "+12122200123 073H", id: "a") }
        guard case .field(let error)? = foreign else { throw Unexpected() }
        #expect(error.rule == "must be issued for the number's carrier, not for 073H (RFC 9060, section 4.1)")
        #expect(try await update(fixture, "+12122200123 073H 9104", id: "b").version == 2)
    }

    @Test("Only the number's carrier can set the certificate")
    func rights() async throws {
        let fixture = try await allocated()
        let answer = await refusal { try await update(fixture, "+12122200123", as: fixture.telnyxCaller) }
        #expect(answer == .notHolder)
    }

    @Test("A retry is recognized, but a request with the same ID and a different certificate is not")
    func replay() async throws {
        let fixture = try await allocated()
        _ = try await update(fixture, "+12122200123")
        let entry = try await update(fixture, "+12122200123")
        #expect(entry.isReplay)
        #expect(entry.version == 2)
        let other = await refusal { try await update(fixture, "+12122200123 9104") }
        guard case .requestIDReused? = other else { throw Unexpected() }
    }

    @Test("An update can clear the certificate, and a release voids it")
    func cleared() async throws {
        let fixture = try await allocated()
        _ = try await update(fixture, "+12122200123", id: "a")
        #expect(try await update(fixture, nil, ["certificate": ""], id: "b").record.certificate == nil)
        _ = try await update(fixture, "+12122200123 9104", id: "c")
        let request = RegistryFixture.request("release", fixture.verizonCaller)
        let released = try await fixture.registry.numbers.release(number, request)
        #expect(released.record.certificate == nil)
    }

    @Test("Certificate text is rejected where it cannot be validated")
    func noChecker() throws {
        #expect(throws: FieldError.self) { try NumberChanges(["certificate": "-----BEGIN CERTIFICATE-----"]) }
        #expect(throws: FieldError.self) { try NoNumberCertificates().check("x", for: number, at: .epoch) }
    }
}
