import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Replication
import Testing
import Wire

@Suite("Digests and IDs confirm no guess at private data")
struct BlindedDigestTests {
    private let numbers = (0..<4).map { RegistryFixture.number("+1212220012\($0)") }

    private func allocate(_ fields: [String: String], _ index: Int = 0, at node: Registry, by caller: Caller)
        async throws -> Versioned<NumberRecord>
    {
        let request = RegistryFixture.request("same", caller)
        return try await node.numbers.allocate(numbers[index], to: nil, changes: NumberChanges(fields), request)
    }

    private func digest(_ entry: Versioned<some RegistryRecord>) throws -> UInt32 {
        try #require(entry.record.requests.entries.last).request.digest
    }

    /// Makes the same requests in any cluster, and returns what it stores for those with private values.
    private func traces(at node: Registry, _ fixture: RegistryFixture) async throws -> [String] {
        let (caller, ask) = (fixture.verizonCaller, { RegistryFixture.request($0, fixture.verizonCaller) })
        let first = try await allocate(["notes": "Lobby"], at: node, by: caller)
        var digests = [try digest(first), try #require(first.record.allocatedBy).digest]
        digests.append(try digest(await node.customers.add(CustomerDraft(name: "Acme", reference: "A1"), ask("add"))))
        for field in ["tags", "reference", "customer"] {
            digests.append(
                try digest(await node.numbers.update(numbers[0], changes: NumberChanges([field: "A1"]), ask(field)))
            )
        }
        _ = try await allocate([:], 1, at: node, by: fixture.telnyxCaller)
        let details = try PortDetails(accountNumber: "4711")
        digests.append(
            try digest(await node.ports.request(of: numbers[1], to: nil, pin: nil, details: details, ask("port")))
        )
        var row = NumberImportRow(line: 1, number: numbers[2], ocn: nil, changes: try NumberChanges(["customer": "A2"]))
        row.customer = ListedCustomer(name: "Globex", reference: "A2")
        _ = try await node.jobs.importNumbers([row], ask("import"))
        let stored = try #require(fixture.registers.local(RegisterKeys.key(numbers[2]))).version.content
        return digests.map { "\($0)" } + [try #require(try NumberRecord(decoding: stored).customer).description]
    }

    @Test("They depend on the company's key")
    func keyed() async throws {
        let key = CompanyKey.make()
        var found: [[String]] = []
        for key in [key, key, .make()] {
            let cluster = try await SharedCluster(RegistryFixture(hasCompanyKey: true))
            try await cluster.setKeys([key], of: cluster.alpha)
            found.append(try await traces(at: cluster.node(1, with: [key]), cluster.fixture))
        }
        #expect(found[0] == found[1])
        #expect(Set(found[0]).isDisjoint(with: found[2]))
    }

    @Test("One operator's digests, and those without private values, are plain", arguments: ["notes", "cnam"])
    func plain(field: String) async throws {
        let fixture = try await RegistryFixture(hasCompanyKey: true)
        if field == "cnam" { _ = try await SharedCluster(fixture) }
        var expected = RequestDigest()
        for text in [Numbering.Operation.allocateNumber.rawValue, "9104", "9104", field, "LOBBY"] {
            expected.combine(text)
        }
        #expect(
            try await digest(allocate([field: "LOBBY"], at: fixture.registry, by: fixture.verizonCaller))
                == expected.value
        )
    }

    @Test("A retry is recognized after sealing starts and under a newer key, and another value is refused")
    func retries() async throws {
        let fixture = try await RegistryFixture(hasCompanyKey: true)
        let caller = fixture.verizonCaller
        var digests = [try await digest(allocate(["notes": "Lobby"], at: fixture.registry, by: caller))]
        let cluster = try await SharedCluster(fixture)
        for index in 1...2 {
            digests.append(try await digest(allocate(["notes": "Lobby"], index, at: fixture.registry, by: caller)))
        }
        #expect(Set(digests).count == 3, "Equal values of one request must not show.")
        let keys = fixture.registry.records.keyring.keys + [.make()]
        try await cluster.setKeys(keys, of: cluster.alpha)
        let node = await cluster.node(1, with: keys)
        for index in 0...2 {
            #expect(try await allocate(["notes": "Lobby"], index, at: node, by: caller).version == 1)
            #expect(
                await refusal { try await allocate(["notes": "Attic"], index, at: node, by: caller) }
                    == .requestIDReused(.allocateNumber)
            )
        }
    }

    @Test("A carrier without a key retries at any company's node")
    func keyless() async throws {
        let cluster = try await SharedCluster(RegistryFixture(hasCompanyKey: true))
        try await cluster.setKeys([], of: cluster.beta)
        for node in cluster.companies.map(\.registry) {
            #expect(
                try await allocate(["notes": "Lobby"], at: node, by: cluster.fixture.telnyxCaller).version == 1
            )
        }
    }
}
