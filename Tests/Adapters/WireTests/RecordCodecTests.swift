import Numbering
import Testing
import Wire

@Suite("Record encoding")
struct RecordCodecTests {
    @Test("Numbers round-trip and match the proto encoding", arguments: 0..<300 as Range<UInt64>)
    func numbers(seed: UInt64) throws {
        var maker = Maker(seed: seed)
        let record = maker.numberRecord()
        let bytes = RecordCodec.encode(record)
        #expect(try NumberRecord(decoding: bytes) == record)
        #expect(try RecordCodec.decodeListing(bytes) == NumberListing(record))
        let routing = try bytes.withUnsafeBytes { try RecordCodec.decodeRouting($0) }
        #expect(routing.number == record.number && routing.hasOpenPort == record.portState.isOpen)
        #expect(routing.destination == RouteProfile(record, order: nil).destination)
        #expect(try rewrittenByTwin(WireNumber.self, bytes) == bytes)
    }

    @Test("Blocks round-trip and match the proto encoding", arguments: 0..<100 as Range<UInt64>)
    func blocks(seed: UInt64) throws {
        var maker = Maker(seed: seed)
        var record = maker.blockRecord()
        let block = record.prefix
        record.keptLRNs = maker.array(atMost: 2) {
            KeptLRN(block: block, carrier: $0.ocn(), lrn: $0.number(), since: $0.time())
        }
        let part = try #require(BlockPrefix("442079460000-442079460009"))
        let route = BlockRoute(holder: maker.ocn(), routingNumber: maker.number())
        record.succession =
            maker.chance() ? BlockSuccession(route: route, successors: [.init(part, version: seed)]) : nil
        let bytes = RecordCodec.encode(record)
        #expect(try BlockRecord(decoding: bytes) == record)
        #expect(try RecordCodec.decodeBlockListing(bytes) == BlockListing(record))
        #expect(try rewrittenByTwin(WireBlock.self, bytes) == bytes)
    }

    @Test("Area codes round-trip and match the proto encoding", arguments: 0..<100 as Range<UInt64>)
    func areaCodes(seed: UInt64) throws {
        var maker = Maker(seed: seed)
        let record = maker.areaCodeRecord()
        let bytes = RecordCodec.encode(record)
        #expect(try AreaCodeRecord(decoding: bytes) == record)
        #expect(try rewrittenByTwin(WireAreaCode.self, bytes) == bytes)
    }

    @Test("OCNs round-trip and match the proto encoding", arguments: 0..<100 as Range<UInt64>)
    func ocns(seed: UInt64) throws {
        var maker = Maker(seed: seed)
        let record = maker.ocnRecord()
        let bytes = RecordCodec.encode(record)
        #expect(try OCNRecord(decoding: bytes) == record)
        #expect(try rewrittenByTwin(WireOCN.self, bytes) == bytes)
    }

    @Test(
        "Carrier certificates round-trip and match the proto encoding",
        arguments: 0..<100 as Range<UInt64>
    )
    func carrierCertificates(seed: UInt64) throws {
        var maker = Maker(seed: seed)
        let record = maker.carrierCertificate()
        let bytes = RecordCodec.encode(record)
        #expect(try CarrierCertificate(decoding: bytes) == record)
        #expect(try rewrittenByTwin(WireCarrierCertificate.self, bytes) == bytes)
    }

    @Test("Port orders round-trip and match the proto encoding", arguments: 0..<100 as Range<UInt64>)
    func portOrders(seed: UInt64) throws {
        var maker = Maker(seed: seed)
        let record = maker.portOrderRecord()
        let bytes = RecordCodec.encode(record)
        #expect(try PortRecord(decoding: bytes) == record)
        #expect(try rewrittenByTwin(WirePortOrder.self, bytes) == bytes)
        let spoilt = spoil(bytes, using: &maker.random)
        guard let record = try? PortRecord(decoding: spoilt) else { return }
        #expect((try? PortRecord(decoding: RecordCodec.encode(record, over: spoilt))) == record)
    }

    @Test("API keys round-trip and match the proto encoding", arguments: 0..<100 as Range<UInt64>)
    func apiKeys(seed: UInt64) throws {
        var maker = Maker(seed: seed)
        let record = maker.apiKeyRecord()
        let bytes = RecordCodec.encode(record)
        #expect(try APIKeyRecord(decoding: bytes) == record)
        #expect(try rewrittenByTwin(WireAPIKey.self, bytes) == bytes)
    }

    @Test("Accounts round-trip and match the proto encoding", arguments: 0..<100 as Range<UInt64>)
    func accounts(seed: UInt64) throws {
        var maker = Maker(seed: seed)
        let record = maker.accountRecord()
        let bytes = RecordCodec.encode(record)
        #expect(try AccountRecord(decoding: bytes) == record)
        #expect(try rewrittenByTwin(WireAccount.self, bytes) == bytes)
    }

    @Test("Sessions round-trip and match the proto encoding", arguments: 0..<100 as Range<UInt64>)
    func sessions(seed: UInt64) throws {
        var maker = Maker(seed: seed)
        let record = maker.sessionRecord()
        let bytes = RecordCodec.encode(record)
        #expect(try SessionRecord(decoding: bytes) == record)
        #expect(try rewrittenByTwin(WireSession.self, bytes) == bytes)
    }

    @Test("Webhooks round-trip and match the proto encoding", arguments: 0..<100 as Range<UInt64>)
    func hooks(seed: UInt64) throws {
        var maker = Maker(seed: seed)
        let record = maker.hookRecord()
        let bytes = RecordCodec.encode(record)
        #expect(try HookRecord(decoding: bytes) == record)
        #expect(try rewrittenByTwin(WireHook.self, bytes) == bytes)
    }

    @Test("Customers round-trip and match the proto encoding", arguments: 0..<100 as Range<UInt64>)
    func customers(seed: UInt64) throws {
        var maker = Maker(seed: seed)
        let record = maker.customerRecord()
        let bytes = RecordCodec.encode(record)
        #expect(try CustomerRecord(decoding: bytes) == record)
        #expect(try rewrittenByTwin(WireCustomer.self, bytes) == bytes)
    }

    @Test("Block requests round-trip and match the proto encoding", arguments: 0..<100 as Range<UInt64>)
    func blockRequests(seed: UInt64) throws {
        var maker = Maker(seed: seed)
        let record = maker.blockRequestRecord()
        let bytes = RecordCodec.encode(record)
        #expect(try BlockRequestRecord(decoding: bytes) == record)
        #expect(try rewrittenByTwin(WireBlockRequest.self, bytes) == bytes)
    }

    @Test("Identity providers round-trip and match the proto encoding", arguments: 0..<100 as Range<UInt64>)
    func identityProviders(seed: UInt64) throws {
        var maker = Maker(seed: seed)
        let record = maker.identityProviderRecord()
        let bytes = RecordCodec.encode(record)
        #expect(try IdentityProviderRecord(decoding: bytes) == record)
        #expect(try rewrittenByTwin(WireIdentityProvider.self, bytes) == bytes)
        let spoilt = spoil(bytes, using: &maker.random)
        guard let record = try? IdentityProviderRecord(decoding: spoilt) else { return }
        #expect((try? IdentityProviderRecord(decoding: RecordCodec.encode(record, over: spoilt))) == record)
    }

    @Test("Mergers round-trip and match the proto encoding", arguments: 0..<100 as Range<UInt64>)
    func mergers(seed: UInt64) throws {
        var maker = Maker(seed: seed)
        let record = maker.mergerRecord()
        let bytes = RecordCodec.encode(record)
        #expect(try MergerRecord(decoding: bytes) == record)
        #expect(try rewrittenByTwin(WireMerger.self, bytes) == bytes)
        #expect(RecordCodec.encode(record, over: bytes) == bytes)
        let spoilt = spoil(bytes, using: &maker.random)
        guard let record = try? MergerRecord(decoding: spoilt) else { return }
        #expect((try? MergerRecord(decoding: RecordCodec.encode(record, over: spoilt))) == record)
    }

    @Test("Port reversals round-trip and match the proto encoding", arguments: 0..<100 as Range<UInt64>)
    func portReversals(seed: UInt64) throws {
        var maker = Maker(seed: seed)
        let record = maker.portReversalRecord()
        let bytes = RecordCodec.encode(record)
        #expect(try PortReversalRecord(decoding: bytes) == record)
        #expect(try rewrittenByTwin(WirePortReversal.self, bytes) == bytes)
        #expect(RecordCodec.encode(record, over: bytes) == bytes)
        let spoilt = spoil(bytes, using: &maker.random)
        guard let record = try? PortReversalRecord(decoding: spoilt) else { return }
        #expect((try? PortReversalRecord(decoding: RecordCodec.encode(record, over: spoilt))) == record)
    }

    @Test("Policies round-trip and match the proto encoding", arguments: 0..<100 as Range<UInt64>)
    func policies(seed: UInt64) throws {
        var maker = Maker(seed: seed)
        let record = maker.policyRecord()
        let bytes = RecordCodec.encode(record)
        #expect(try PolicyRecord(decoding: bytes) == record)
        #expect(try rewrittenByTwin(WirePolicy.self, bytes) == bytes)
        #expect(RecordCodec.encode(record, over: bytes) == bytes)
        let spoilt = spoil(bytes, using: &maker.random)
        guard let record = try? PolicyRecord(decoding: spoilt) else { return }
        #expect((try? PolicyRecord(decoding: RecordCodec.encode(record, over: spoilt))) == record)
    }

    @Test(
        "Plans and the fields for other countries round-trip and match the proto encoding",
        arguments: 0..<20 as Range<UInt64>
    )
    func countries(seed: UInt64) throws {
        var maker = Maker(seed: seed)
        var (block, carrier, request) = (maker.blockRecord(), maker.ocnRecord(), maker.blockRequestRecord())
        let country = CountryRecord(plan: .northAmerica, provenance: block.provenance, requests: block.requests)
        block.prefix = try #require(BlockPrefix("529999483312-529999484983"))
        block.availability = maker.element(BlockAvailability.allCases)
        carrier.listedAs = ["FR:EXMP", "GB:Example Ltd"]
        carrier.acceptsSubscriberPorts = seed.isMultiple(of: 2)
        var field = CustomField(
            name: "tier",
            kind: .choice,
            choices: ["a", "b"],
            handling: FieldHandling(.shared, survivesPort: true),
            help: "Help"
        )
        field.isRemoved = true
        let catalog = FieldCatalog(
            ocn: carrier.ocn,
            fields: [field],
            provenance: block.provenance,
            requests: block.requests
        )
        #expect(
            try FieldCatalog(decoding: rewrittenByTwin(WireFieldCatalog.self, RecordCodec.encode(catalog)))
                == catalog
        )
        request.area = try #require(AreaCode("39-06"))
        let bytes = [
            RecordCodec.encode(country), RecordCodec.encode(block), RecordCodec.encode(carrier),
            RecordCodec.encode(request),
        ]
        #expect(try CountryRecord(decoding: rewrittenByTwin(WireCountry.self, bytes[0])) == country)
        #expect(try BlockRecord(decoding: rewrittenByTwin(WireBlock.self, bytes[1])) == block)
        #expect(try RecordCodec.decodeBlockListing(bytes[1]) == BlockListing(block))
        #expect(try OCNRecord(decoding: rewrittenByTwin(WireOCN.self, bytes[2])) == carrier)
        #expect(try BlockRequestRecord(decoding: rewrittenByTwin(WireBlockRequest.self, bytes[3])) == request)
        #expect(
            RecordCodec.encode(block, over: bytes[1]) == bytes[1]
                && RecordCodec.encode(carrier, over: bytes[2]) == bytes[2]
        )
        let spoilt = spoil(bytes[0], using: &maker.random)
        guard let record = try? CountryRecord(decoding: spoilt) else { return }
        #expect((try? CountryRecord(decoding: RecordCodec.encode(record, over: spoilt))) == record)
    }

    @Test("Nodes round-trip and match the proto encoding", arguments: 0..<100 as Range<UInt64>)
    func nodes(seed: UInt64) throws {
        var maker = Maker(seed: seed)
        let record = maker.nodeRecord()
        let bytes = RecordCodec.encode(record)
        #expect(try RecordCodec.decodeNode(bytes) == record)
        #expect(try rewrittenByTwin(WireNode.self, bytes) == bytes)
        let spoilt = spoil(bytes, using: &maker.random)
        guard let record = try? RecordCodec.decodeNode(spoilt) else { return }
        #expect((try? RecordCodec.decodeNode(RecordCodec.encode(record))) == record)
    }

    @Test(
        "Corrupted bytes decode to a record or an error, and a decoded record can be stored",
        arguments: 0..<4800 as Range<UInt64>
    )
    func spoilt(seed: UInt64) {
        var maker = Maker(seed: seed)
        switch seed % 8 {
        case 0:
            let bytes = spoil(RecordCodec.encode(maker.numberRecord()), using: &maker.random)
            guard let record = try? NumberRecord(decoding: bytes) else { return }
            #expect((try? NumberRecord(decoding: RecordCodec.encode(record, over: bytes))) == record)
        case 1:
            let bytes = spoil(RecordCodec.encode(maker.blockRecord()), using: &maker.random)
            guard let record = try? BlockRecord(decoding: bytes) else { return }
            #expect((try? BlockRecord(decoding: RecordCodec.encode(record, over: bytes))) == record)
        case 2:
            let bytes = spoil(RecordCodec.encode(maker.areaCodeRecord()), using: &maker.random)
            guard let record = try? AreaCodeRecord(decoding: bytes) else { return }
            #expect((try? AreaCodeRecord(decoding: RecordCodec.encode(record, over: bytes))) == record)
        case 3:
            let bytes = spoil(RecordCodec.encode(maker.ocnRecord()), using: &maker.random)
            guard let record = try? OCNRecord(decoding: bytes) else { return }
            #expect((try? OCNRecord(decoding: RecordCodec.encode(record, over: bytes))) == record)
        case 4:
            let bytes = spoil(RecordCodec.encode(maker.accountRecord()), using: &maker.random)
            guard let record = try? AccountRecord(decoding: bytes) else { return }
            #expect((try? AccountRecord(decoding: RecordCodec.encode(record, over: bytes))) == record)
        case 5:
            let bytes = spoil(RecordCodec.encode(maker.sessionRecord()), using: &maker.random)
            guard let record = try? SessionRecord(decoding: bytes) else { return }
            #expect((try? SessionRecord(decoding: RecordCodec.encode(record, over: bytes))) == record)
        case 6:
            let bytes = spoil(RecordCodec.encode(maker.hookRecord()), using: &maker.random)
            guard let record = try? HookRecord(decoding: bytes) else { return }
            #expect((try? HookRecord(decoding: RecordCodec.encode(record, over: bytes))) == record)
        default:
            let bytes = spoil(RecordCodec.encode(maker.apiKeyRecord()), using: &maker.random)
            guard let record = try? APIKeyRecord(decoding: bytes) else { return }
            #expect((try? APIKeyRecord(decoding: RecordCodec.encode(record, over: bytes))) == record)
        }
    }

    @Test("Random bytes decode to a record or an error", arguments: 0..<500 as Range<UInt64>)
    func chance(seed: UInt64) {
        var maker = Maker(seed: seed)
        let bytes = maker.bytes()
        _ = try? NumberRecord(decoding: bytes)
        _ = try? BlockRecord(decoding: bytes)
        _ = try? AreaCodeRecord(decoding: bytes)
        _ = try? OCNRecord(decoding: bytes)
        _ = try? APIKeyRecord(decoding: bytes)
        _ = try? AccountRecord(decoding: bytes)
        _ = try? SessionRecord(decoding: bytes)
        _ = try? HookRecord(decoding: bytes)
        _ = try? CustomerRecord(decoding: bytes)
    }

    // MARK: - Newer nodes

    @Test("Fields that only newer nodes know survive a change", arguments: 0..<50 as Range<UInt64>)
    func newerFields(seed: UInt64) throws {
        var maker = Maker(seed: seed)
        // Field 257, a string; field 264, a varint; field 1000, 4 bytes.
        let newer: [UInt8] = [0x8a, 0x10, 0x03, 0x61, 0x62, 0x63, 0xc0, 0x10, 0x96, 0x01, 0xc5, 0x3e, 1, 2, 3, 4]
        let base = RecordCodec.encode(maker.numberRecord()) + newer
        var record = try NumberRecord(decoding: base)
        record.cnam = "JANE DOE"
        let changed = RecordCodec.encode(record, over: base)
        #expect(changed == RecordCodec.encode(record) + newer)
        #expect(try NumberRecord(decoding: changed) == record)
        // A second change preserves them too, without duplicating them.
        #expect(RecordCodec.encode(record, over: changed) == changed)
    }

    @Test("A state that only newer nodes know is refused by name")
    func newerState() {
        var maker = Maker(seed: 1)
        let bytes = RecordCodec.encode(maker.numberRecord()) + [0x30, 0x63]
        #expect(throws: WireError.invalid("number.state")) { try NumberRecord(decoding: bytes) }
    }

    // MARK: - What is refused

    @Test("An empty record lacks its first required field")
    func empty() {
        #expect(throws: WireError.missing("number.id")) { try NumberRecord(decoding: []) }
        #expect(throws: WireError.invalid("block.code")) { try BlockRecord(decoding: []) }
        #expect(throws: WireError.invalid("area_code.digits")) { try AreaCodeRecord(decoding: []) }
        #expect(throws: WireError.missing("ocn.ocn")) { try OCNRecord(decoding: []) }
        #expect(throws: WireError.missing("api_key.id")) { try APIKeyRecord(decoding: []) }
        #expect(throws: WireError.missing("carrier_certificate.ocn")) { try CarrierCertificate(decoding: []) }
        #expect(throws: WireError.missing("account.mail")) { try AccountRecord(decoding: []) }
        #expect(throws: WireError.missing("session.id")) { try SessionRecord(decoding: []) }
        #expect(throws: WireError.missing("hook.id")) { try HookRecord(decoding: []) }
    }

    @Test("A record above the limit is refused")
    func byteLimit() {
        let limit = RecordCodec.byteLimit
        #expect(throws: WireError.tooLarge("number.bytes", count: limit + 1, limit: limit)) {
            try NumberRecord(decoding: [UInt8](repeating: 0, count: limit + 1))
        }
    }

    // MARK: - The layout

    @Test("A sparse number takes less than 100 bytes, and its layout never changes")
    func sparseNumber() throws {
        let bytes = RecordCodec.encode(try #require(Sample.sparseNumber))
        #expect(bytes.count == 98)
        #expect(hex(bytes) == Sample.sparseNumberHex)
    }

    @Test("Every field of a number has its name in the proto")
    func fullNumber() throws {
        let bytes = RecordCodec.encode(try #require(Sample.fullNumber))
        #expect(try text(WireNumber.self, bytes) == Sample.fullNumberText)
    }

    @Test("Every field of the other records has its name in the proto")
    func otherRecords() throws {
        #expect(try text(WireBlock.self, RecordCodec.encode(try #require(Sample.block))) == Sample.blockText)
        #expect(try text(WireAreaCode.self, RecordCodec.encode(try #require(Sample.areaCode))) == Sample.areaCodeText)
        #expect(try text(WireOCN.self, RecordCodec.encode(try #require(Sample.ocn))) == Sample.ocnText)
        #expect(try text(WireAPIKey.self, RecordCodec.encode(try #require(Sample.apiKey))) == Sample.apiKeyText)
        #expect(try text(WireAccount.self, RecordCodec.encode(try #require(Sample.account))) == Sample.accountText)
        #expect(try text(WireHook.self, RecordCodec.encode(try #require(Sample.hook))) == Sample.hookText)
        let mail = try #require(MailAddress("jane@a.example"))
        let number = try #require(TelephoneNumber(value: 12_125_550_123))
        let holders: [(SessionHolder, String)] = [
            (.account(mail), #"mail: "jane@a.example""#),
            (
                .number(number, gusi: Identifier(high: 0, low: 1)),
                "number: 12125550123\ngusi: \"" + String(repeating: "\\000", count: 15) + "\\001\""
            ),
        ]
        for (holder, line) in holders {
            let bytes = RecordCodec.encode(try #require(Sample.session(of: holder)))
            #expect(try text(WireSession.self, bytes) == Sample.sessionText(line))
        }
    }

    @Test("An email address with uppercase letters is rejected")
    func mailSpelling() throws {
        let account = try #require(Sample.account)
        let bytes = RecordCodec.encode(account)
        let mail = Array(account.mail.text.utf8)
        let start = try #require(bytes.indices.first { bytes[$0...].starts(with: mail) })
        var spoilt = bytes
        spoilt[start] = UInt8(ascii: "J")
        #expect(throws: WireError.invalid("account.mail")) { try AccountRecord(decoding: spoilt) }
    }
}
