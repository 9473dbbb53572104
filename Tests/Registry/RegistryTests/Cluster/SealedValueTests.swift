import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Replication
import Testing
import Wire

/// Alpha has Verizon, beta has Telnyx, and gamma is a stranger to both.
@Suite("How private values are sealed")
struct SealedValueTests {
    private let cluster: SharedCluster
    private let number: TelephoneNumber = RegistryFixture.number("+12122200123")

    private var registry: Registry { cluster.alpha.registry }
    private var key: RegisterKey { RegisterKeys.key(number) }
    private var verizon: RegistryRequest { request(cluster.fixture.verizonCaller) }

    init() async throws {
        cluster = try await SharedCluster(RegistryFixture(hasCompanyKey: true))
        _ = try await registry.numbers.allocate(number, to: nil, changes: .none, verizon)
    }

    private func request(_ caller: Caller) -> RegistryRequest {
        RegistryRequest(id: registry.records.identifiers.requestID(), caller: caller)
    }

    private func version(_ key: RegisterKey) throws -> Version {
        try #require(cluster.fixture.registers.local(key)).version
    }

    private func stored() throws -> NumberRecord { try NumberRecord(decoding: version(key).content) }

    private func update(_ values: [String: String], fields: [CustomField] = []) async throws -> Versioned<NumberRecord>
    {
        try await registry.numbers.update(number, changes: NumberChanges(values, plan: nil, fields: fields), verizon)
    }

    @Test("A mistyped carrier gets no API key, because nothing would seal its customers")
    func mistypedCarrier() async throws {
        let draft = APIKeyDraft(name: "billing", role: .carrier, ocn: OCN("037H"))
        let refused = await refusal { try await cluster.beta.registry.apiKeys.make(draft, cluster.beta.request) }
        #expect(refused?.code == "ocn-unknown")
    }

    @Test("The mark is found at every position, also after bytes that only begin like it", arguments: 0..<40)
    func mark(offset: Int) {
        let start = [UInt8](repeating: 1, count: offset) + SealedText.mark.utf8
        #expect((start + [0x41]).withUnsafeBytes(PrivateValue.mayBeSealed))
        for plain in [start, start.dropLast() + [0x41, 1], []] {
            #expect(!plain.withUnsafeBytes(PrivateValue.mayBeSealed))
        }
    }

    private func requestPort(_ details: PortDetails) async throws {
        _ = try await cluster.beta.registry.ports.request(
            of: number,
            to: nil,
            pin: nil,
            details: details,
            request(cluster.fixture.telnyxCaller)
        )
    }

    @Test("Random records open to exactly the bytes that the rules decided")
    func roundTrip() async throws {
        var random = SplitMix64(seed: 1)
        func text(_ lengths: ClosedRange<Int>, of letters: String = "abXY09-é漢🎈") -> String {
            String(
                (0..<Int.random(in: lengths, using: &random)).compactMap { _ in letters.randomElement(using: &random) }
            )
        }
        let fields = FieldPrivacy.allCases.map {
            CustomField(name: "is_\($0)", kind: .text, handling: FieldHandling($0))
        }
        let keyring = registry.records.keyring
        for round in 0..<100 {
            cluster.fixture.clock.advance(seconds: 600)
            var values = ["notes": text(0...round * 3), "reference": text(0...9)]
            values["tags"] = (0..<round % 4).map { _ in text(1...20, of: "abc") }.joined(separator: ",")
            for field in fields.shuffled(using: &random).prefix(2) { values[field.key] = text(0...round) }
            let record = try await update(values, fields: fields).record
            #expect(record.notes ?? "" == values["notes"])
            #expect(try keyring.opened(key, version(key)).content == RecordCodec.encode(record, over: nil))
            for value in try stored().custom {
                #expect(value.text.isSealed == !["is_public", "is_shared"].contains(value.name))
            }

            var draft = CustomerDraft()
            draft.name = text(1...40)
            if round % 2 == 0 { draft.reference = "A-\(round)" }
            if round % 3 == 0 {
                draft.contact = OCNRecord.Contact(name: text(1...40), mail: "a@example.net", telephone: number)
            }
            let customer = try await registry.customers.add(draft, verizon).record
            let place = RegisterKeys.key(customer.id)
            #expect(try CustomerRecord(decoding: version(place).content).name.isSealed)
            #expect(try keyring.opened(place, version(place)).content == RecordCodec.encode(customer, over: nil))
        }
    }

    @Test("An unchanged value keeps its bytes, at any node")
    func unchanged() async throws {
        _ = try await update(["notes": "Gate 4", "tags": "gold,east", "reference": "A-1"])
        let first = try stored()
        _ = try await update(["notes": "Gate 4", "reference": "A-2"])
        _ = try await cluster.gamma.registry.numbers.lock(number, nil, verizon)
        let last = try stored()
        #expect(first.notes?.isSealed == true && first.tags.map(\.isSealed) == [true])
        #expect(last.notes == first.notes && last.tags == first.tags && last.reference != first.reference)
    }

    @Test("A retry on the same base gives the same bytes")
    func retry() async throws {
        let (base, request) = (try version(key), verizon)
        var contents: Set<[UInt8]> = []
        for _ in 0..<2 {
            cluster.fixture.registers.overwrite(key, base)
            _ = try await registry.numbers.update(number, changes: NumberChanges(["notes": "Gate 4"]), request)
            #expect(try stored().notes?.isSealed == true)
            contents.insert(try version(key).content)
        }
        #expect(contents.count == 1)
    }

    @Test("Equal values share no nonce across records, fields and versions")
    func equalValues() async throws {
        let values = ["notes": "same", "reference": "same"]
        let other = RegistryFixture.number("+12122200124")
        _ = try await registry.numbers.allocate(other, to: nil, changes: NumberChanges(values), verizon)
        var records = [try NumberRecord(decoding: version(RegisterKeys.key(other)).content)]
        for _ in 0..<2 {
            _ = try await update(values)
            records.append(try stored())
            _ = try await update(values.mapValues { _ in "" })
        }
        // The nonce ends in the 23rd character after the mark.
        let starts = records.flatMap { [$0.notes, $0.reference] }.compactMap { $0?.prefix(SealedText.mark.count + 22) }
        #expect(Set(starts).count == 6)
    }

    @Test("Both companies of a port open its details, and only the holder opens the rest")
    func pair() async throws {
        let records = try await PrivateRecords(at: registry, of: cluster.fixture)
        func sealedCounts(_ key: RegisterKey) throws -> [Int?] {
            try cluster.companies.map { company in
                let content = company.registry.records.keyring.opened(key, try version(key)).content
                return PrivateLayout.of(key)?.values(in: content).count { $0.sealedText != nil }
            }
        }
        #expect(try sealedCounts(records.number) == [0, 4, 11])
        #expect(try sealedCounts(records.portOrder) == [0, 0, 9])
        #expect(try sealedCounts(records.customer) == [0, 1, 1])
    }

    @Test("A second port with the same details is sealed afresh")
    func secondPort() async throws {
        var names: Set<String?> = []
        for _ in 0..<2 {
            try await requestPort(PortDetails(name: "Jane Doe"))
            names.insert(try stored().port?.details.name)
            _ = try await registry.ports.take(.reject(.notAuthorised), onPortOf: number, verizon)
            names.insert(try stored().port?.details.name)
            cluster.fixture.clock.advance(days: 1)
        }
        #expect(names.map { $0?.isSealed } == [true, true])
    }

    @Test("A number stops growing while it still has room for the longest notes and port details")
    func sizeLimit() async throws {
        let long = { (count: Int) in String(repeating: "🎈", count: count) }
        var refused: Refusal?
        for index in 0..<3 * FieldCatalog.limit where refused == nil {
            let field = CustomField(name: "field_\(index)", kind: .text, handling: FieldHandling(.private))
            let changes = try NumberChanges([field.key: long(CustomField.textLimit)], plan: nil, fields: [field])
            refused = await refusal { try await registry.numbers.update(number, changes: changes, verizon) }
        }
        #expect(String(describing: refused).contains("too large"))
        _ = try await update(["notes": long(1_000), "reference": long(64)])
        try await requestPort(
            PortDetails(
                name: long(100),
                accountNumber: long(40),
                postalCode: long(12),
                documentsURL: "https://" + long(492)
            )
        )
        _ = try await registry.ports.take(.reject(.notAuthorised), onPortOf: number, remarks: long(500), verizon)
        #expect(try stored().port?.details.answer?.isSealed == true)
        #expect(try version(key).content.count <= RecordCodec.byteLimit)
    }

    @Test("One operator with a key stores exactly the bytes that it stores without")
    func oneOperator() async throws {
        var stores: [[RegisterKey: [[UInt8]]]] = []
        for keyring in [Keyring.empty, registry.records.keyring] {
            let fixture = try await RegistryFixture()
            let node = Registry(
                registers: fixture.registers,
                keyring: keyring,
                limits: RegistryFixture.limits,
                clock: { fixture.clock.now },
                identifiers: fixture.registry.records.identifiers
            )
            await node.start()
            let records = try await PrivateRecords(at: node, of: fixture)
            var order = JobSpec(
                operation: .suspend,
                selection: .range(first: RegistryFixture.number("+12122200051"), count: 1)
            )
            order.isDryRun = true
            _ = try await node.jobs.submit(order, RegistryFixture.request("job", fixture.verizonCaller))
            await node.jobs.waitForJobs()
            let store = fixture.registers.store
            // These two have random nonces even without a company key.
            let random: Set<RegisterKey> = [records.hook, records.identityProvider]
            #expect(try Set(store.secrets(openedWith: .empty).keys) == random && store.ciphertextStarts.isEmpty)
            stores.append(store.registers.filter { !random.contains($0.key) }.mapValues { $0.map(\.content) })
        }
        #expect(Set(stores.flatMap(\.keys)).filter { stores[0][$0] != stores[1][$0] }.map(\.text) == [])
    }

    @Test("A value that no member can read is overwritten only once its key is given up", arguments: [false, true])
    func overwriting(isGivenUp: Bool) async throws {
        _ = try await update(["notes": "Gate 4"])
        let (old, new) = (registry.records.keyring.keys.map(\.description), CompanyKey.make())
        try await cluster.setKeys([new], of: cluster.alpha)
        let node = await cluster.node(4, with: [new], lost: isGivenUp ? old : [])
        let refused = await refusal {
            try await node.numbers.update(number, changes: NumberChanges(["notes": ""]), verizon)
        }
        #expect(String(describing: refused).contains(old[0]) != isGivenUp)
        #expect((try stored().notes == nil) == isGivenUp)
    }

    @Test("Two custom fields don't show that they have the same text")
    func equalCustomValues() async throws {
        let fields = ["one", "two"].map { CustomField(name: $0, kind: .text, handling: FieldHandling(.private)) }
        for field in fields { _ = try await update([field.key: "same"], fields: fields) }
        #expect(Set(try stored().custom.map(\.text)).count == 2)
    }

    @Test("An ordinary write hands nothing over, because its node's charter may be old")
    func oldCharter() async throws {
        _ = try await update(["notes": "Gate 4"])
        let notes = try stored().notes
        try await cluster.setKeys([.make()], of: cluster.alpha)
        _ = try await update(["cnam": "ACME"])
        #expect(try stored().notes == notes)
    }
}
