import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Synchronization
import Testing

/// Keeps the lists that it is given.
private final class ListKeeper: RevocationListSigning {
    let lists = Mutex<[RevocationList]>([])

    func sign(_ list: RevocationList) async -> [UInt8]? {
        lists.withLock { $0.append(list) }
        return [0x30]
    }
}

@Suite("Carrier certificates and revocation lists")
struct CarrierCertificateTests {
    private func texts(_ list: RevocationList) -> [String] {
        list.entries.map { String(decoding: $0.serialNumber, as: UTF8.self) }
    }

    @Test("A carrier can have several certificates and can remove only its own")
    func several() async throws {
        let fixture = try await RegistryFixture()
        let certificates = fixture.registry.certificates
        let verizon = try #require(fixture.verizonCaller.ocn)
        func request(_ id: String, _ caller: Caller? = nil) -> RegistryRequest {
            RegistryFixture.request(id, caller ?? fixture.verizonCaller)
        }
        for text in ["9104 first", "9104 second"] {
            _ = try await certificates.add(text, to: verizon, request(String(text.suffix(5))))
        }
        #expect(certificates.list(of: verizon).count == 2)
        guard case .field? = await refusal(of: { try await certificates.add("073H x", to: verizon, request("x")) })
        else { throw Unexpected() }
        #expect(
            await refusal { try await certificates.add("9104 third", to: verizon, request("y", fixture.telnyxCaller)) }
                == .denied(.otherOCN)
        )

        let name = try #require(certificates.list(of: verizon).first).record.certificate.fingerprintText
        #expect(
            await refusal { try await certificates.remove(name, of: verizon, request("theirs", fixture.telnyxCaller)) }
                == .denied(.otherOCN)
        )
        _ = try await certificates.remove(name, of: verizon, request("gone"))
        #expect(try await certificates.remove(name, of: verizon, request("gone")).isReplay)
        guard case .revoked? = await refusal(of: { try await certificates.remove(name, of: verizon, request("again")) })
        else { throw Unexpected() }
        #expect(certificates.list(of: verizon).count == 1 && certificates.show(name, of: verizon) == nil)
        let history = try await certificates.history(of: name, verizon, caller: fixture.verizonCaller)
        #expect(
            await refusal { try await certificates.history(of: name, verizon, caller: fixture.telnyxCaller) }
                == .denied(.otherOCN)
        )
        #expect(history.entries.last?.changes.map(\.field) == ["removedAt"])
        let text = name.hasPrefix("39313034206669") ? "9104 first" : "9104 second"
        guard case .revoked? = await refusal(of: { try await certificates.add(text, to: verizon, request("back")) })
        else { throw Unexpected() }
    }

    @Test("A carrier is notified before its last certificate expires, but not if it has a newer one")
    func endings() async throws {
        let fixture = try await RegistryFixture()
        let certificates = fixture.registry.certificates
        let verizon = try #require(fixture.verizonCaller.ocn)
        let add = RegistryFixture.request("first", fixture.verizonCaller)
        _ = try await certificates.add("9104 first", to: verizon, add)
        var found: [String] = []
        for _ in 0..<90 {
            let start = fixture.clock.now
            fixture.clock.advance(days: 1)
            found += certificates.endings(since: start, until: fixture.clock.now).map { String($0.cause.suffix(3)) }
        }
        #expect(found == [".14", "5.3"], "sixty days are most of its life")

        let renew = RegistryFixture.request("second", fixture.verizonCaller)
        _ = try await certificates.add("9104 second", to: verizon, renew)
        #expect(certificates.endings(since: .epoch, until: fixture.clock.now).isEmpty)
    }

    @Test("Every node lists the certificates revoked by ports and removals until they expire")
    func revoked() async throws {
        let keeper = ListKeeper()
        let fixture = try await RegistryFixture(revocation: keeper)
        let registry = fixture.registry
        let (ported, cleared, kept) = ("+12122200123", "+12122200124", "+12122200125")
        for (index, text) in [ported, cleared, kept].enumerated() {
            let number = RegistryFixture.number(text)
            let request = RegistryFixture.request("take\(index)", fixture.verizonCaller)
            _ = try await registry.numbers.allocate(number, to: nil, changes: .none, request)
            let certify = RegistryFixture.request("certify\(index)", fixture.verizonCaller)
            _ = try await registry.numbers.update(number, changes: .none, certificate: text, certify)
        }
        let telnyx = try #require(fixture.telnyxCaller.ocn)
        let handOver = RegistryFixture.request("over", fixture.verizonCaller)
        let clear = RegistryFixture.request("clear", fixture.verizonCaller)
        _ = try await registry.ports.handOver(RegistryFixture.number(ported), to: telnyx, handOver)
        _ = try await registry.numbers.update(
            RegistryFixture.number(cleared),
            changes: try NumberChanges(["certificate": ""]),
            clear
        )

        let again = RegistryFixture.request("again", fixture.verizonCaller)
        guard
            case .field(let error)? = await refusal(of: {
                try await registry.numbers.update(
                    RegistryFixture.number(cleared),
                    changes: .none,
                    certificate: cleared,
                    again
                )
            })
        else { throw Unexpected() }
        #expect(error.rule.contains("must be new; this one was removed"))

        fixture.clock.advance(days: 1)
        let first = try #require(await registry.certificates.revocationList())
        #expect(texts(first.list) == [ported, cleared])
        #expect(first.list.entries.map(\.reason) == [.affiliationChanged, .cessationOfOperation])
        let other = await fixture.peer(NodeID(2), revocation: keeper)
        #expect(try #require(await other.registry.certificates.revocationList()).list == first.list)
        // A second request within the minute gets the same list.
        _ = await registry.certificates.revocationList()
        #expect(keeper.lists.withLock { $0.count } == 2)

        fixture.clock.advance(days: 91)
        #expect(try #require(await registry.certificates.revocationList()).list.entries.isEmpty)
    }
}
