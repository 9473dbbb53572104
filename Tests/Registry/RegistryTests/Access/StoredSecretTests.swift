import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Replication
import Testing

@Suite("Generated secrets on a node's disk")
struct StoredSecretTests {
    @Test("A generated PIN, API key or session token is too long to guess from its hash, and is in no stored version")
    func generated() async throws {
        let fixture = try await RegistryFixture()
        let (registry, number) = (fixture.registry, RegistryFixture.number("+12127360001"))
        func request(_ id: String) -> RegistryRequest { RegistryFixture.request(id, fixture.verizonCaller) }
        func secret(in token: String) -> String { String(token.split(separator: "_").last ?? "") }
        try await LogInTests.account(fixture)
        _ = try await registry.numbers.allocate(number, to: nil, changes: .none, request("allocate"))

        var pins: [String] = []
        var keys: [String] = []
        var sessions: [String] = []
        for index in 0..<5 {
            fixture.clock.advance(seconds: 61)
            let draft = APIKeyDraft(name: "Key \(index)", role: .carrier, ocn: RegistryFixture.verizon)
            let issued = try await registry.ports.setPIN(of: number, chosen: nil, request("pin-\(index)"))
            let made = try await registry.apiKeys.make(draft, request("key-\(index)"))
            let (pin, token) = (try #require(issued.pin), try #require(made.token))
            let session = try await LogInTests.token(fixture)
            pins.append(pin.secret)
            keys.append(secret(in: token.text))
            sessions.append(secret(in: String(session)))
        }
        // A digit has five bits, so these are 60 and 255 bits.
        #expect(varyingDigits(of: pins) >= 12)
        #expect(varyingDigits(of: keys) >= 51)
        #expect(varyingDigits(of: sessions) >= 51)

        let secrets = pins + keys + sessions
        let everything = await fixture.registers.scan(prefix: "", after: nil, limit: 10_000)
        var stored = ""
        for entry in everything {
            for version in await fixture.registers.history(entry.key, 1...1_000) {
                stored += String(decoding: version.content, as: UTF8.self)
            }
        }
        let leaked = secrets.filter { stored.contains($0) }
        #expect(leaked.isEmpty)
        let hasHashes = stored.contains("$scrypt$")
        #expect(hasHashes, "The search didn't read the records.")
    }

    /// Returns the number of positions in which the secrets don't all have the same digit.
    private func varyingDigits(of secrets: [String]) -> Int {
        let digits = secrets.map { Array($0.utf8) }
        let length = digits.map(\.count).min() ?? 0
        return (0..<length).filter { index in Set(digits.map { $0[index] }).count > 1 }.count
    }
}
