import Numbering
import Testing

struct RouteTests {
    static let verizonSwitch: TelephoneNumber = "+12125550000"
    static let telnyxSwitch: TelephoneNumber = "+19175550000"
    static let blockSwitch: TelephoneNumber = "+12125551000"

    static func carrier(_ ocn: OCN, _ routing: CarrierRouting) -> OCNRecord {
        var record = Fixture.ocnRecord(ocn)
        record.routing = routing
        return record
    }

    static let tables: [OCN: OCNRecord] = [
        Fixture.verizon: carrier(Fixture.verizon, .init(standard: verizonSwitch)),
        Fixture.telnyx: carrier(Fixture.telnyx, .init(standard: telnyxSwitch)),
    ]

    /// Verizon's block that contains the number, with its own LRN.
    static let block = BlockRecord(
        prefix: "1212555-0",
        holder: Fixture.verizon,
        routingNumber: blockSwitch,
        provenance: Fixture.provenance()
    )

    static func route(
        _ record: NumberRecord?,
        blocks: [BlockRecord] = [block],
        knowing tables: [OCN: OCNRecord] = tables,
        at now: Timestamp = Fixture.noon
    ) -> NumberRoute {
        let own = record.flatMap { OwnRoute($0.settled(at: now)) }
        return NumberRoute(of: Fixture.number, own: own, blocks: blocks, plan: nil, routesByBlock: true) { tables[$0] }
    }

    @Test("A number uses its own LRN, then its block's, then its carrier's")
    func order() {
        var record = PortFixture.record()
        record.routingNumber = "+13125550000"
        #expect(Self.route(record).routingNumber == "+13125550000")
        record.routingNumber = nil
        #expect(Self.route(record).routingNumber == Self.blockSwitch)
        #expect(Self.route(record, blocks: []).routingNumber == Self.verizonSwitch)
        #expect(Self.route(record, blocks: [], knowing: [:]).routingNumber == nil)
        #expect(!Self.route(record).isPorted)
    }

    @Test("A carrier can set different LRNs for some area codes")
    func areas() {
        let routing = CarrierRouting(
            standard: Self.verizonSwitch,
            areas: [.init("917", "+19175550001"), .init("212", "+12125550001"), .init("917", "+19175550002")]
        )
        #expect(routing.areas.map(\.areaCode) == ["212", "917"])
        #expect(routing.routingNumber(for: "+12125550123") == "+12125550001")
        #expect(routing.routingNumber(for: "+19175550123") == "+19175550002")
        #expect(routing.routingNumber(for: "+442079460958") == nil)
    }

    @Test(
        "An unheld number has no route of its own",
        arguments: [NumberState.available, .reserved, .aging, .quarantined]
    )
    func unused(state: NumberState) {
        #expect(Self.route(Fixture.record(state, until: .latest)).ocn == nil)
        #expect(Self.route(nil).ocn == nil)
    }

    @Test("A number without its own route goes to its block's holder, with an LRN where the digits would mislead")
    func byBlock() {
        func route(_ thousandsBlock: BlockRoute?, _ coCode: BlockRoute?, routesByBlock: Bool = true) -> NumberRoute {
            NumberRoute(
                of: Fixture.number,
                own: nil,
                thousandsBlock: thousandsBlock,
                coCode: coCode,
                kept: nil,
                plan: nil,
                routesByBlock: routesByBlock
            ) { Self.tables[$0]?.routing.standard }
        }
        let (verizon, telnyx) = (BlockRoute(holder: Fixture.verizon), BlockRoute(holder: Fixture.telnyx))
        let withLRN = BlockRoute(holder: Fixture.verizon, routingNumber: Self.blockSwitch)
        #expect(route(nil, verizon).routedBy == .coCode && route(nil, verizon).lrn == nil)
        #expect(route(withLRN, telnyx).routedBy == .thousandsBlock && route(withLRN, telnyx).lrn == Self.blockSwitch)
        #expect(route(verizon, withLRN).lrn == Self.blockSwitch)
        #expect([verizon, telnyx].map { route($0, withLRN).lrnSource } == [.block, .carrier])
        #expect(route(telnyx, withLRN).lrn == Self.telnyxSwitch && route(telnyx, withLRN).carrier == Fixture.telnyx)
        #expect(route(BlockRoute(holder: nil), withLRN).routedBy == nil && route(nil, nil).routedBy == nil)
        let strict = route(withLRN, nil, routesByBlock: false)
        #expect(strict.routedBy == nil && strict.lrn == nil && strict.carrier == nil)
        let aging = Self.route(Fixture.record(.aging, until: .latest))
        #expect(aging.lrn == Self.blockSwitch && aging.routingNumber == nil && !aging.isPorted)
    }

    /// The ways a number can move to another carrier, each with the version that moves it.
    static let ways: [(name: String, port: @Sendable (NumberRecord) -> NumberRecord?)] = [
        ("PIN", { request(tables[Fixture.telnyx]).decide(current: $0, version: 3).written }),
        (
            "PIN with cooling",
            { record in
                var port = request(tables[Fixture.telnyx])
                port.policy.cooling = 3_600_000
                return port.decide(current: record, version: 3).written?.settled(at: Fixture.noon.adding(days: 1))
            }
        ),
        (
            "without PIN",
            { record in
                let port = request(tables[Fixture.telnyx], proof: nil)
                return port.decide(current: record, version: 3).written?.settled(at: Fixture.noon.adding(days: 30))
            }
        ),
        (
            "handed over",
            { record in
                HandOverNumber(
                    context: Fixture.context("try", PortFixture.losing),
                    number: Fixture.number,
                    gaining: Fixture.telnyx,
                    gainingRecord: tables[Fixture.telnyx]
                ).decide(current: record, version: 3).written
            }
        ),
    ]

    static func request(_ gaining: OCNRecord?, proof: RequestPort.Proof? = PortFixture.rightPIN) -> RequestPort {
        var request = PortFixture.request(PortFixture.gaining, proof)
        request.gainingRecord = gaining
        return request
    }

    @Test(
        "Once a version ports a number, calls route to the gaining carrier, whatever else a node knows",
        arguments: ways.indices
    )
    func ported(way: Int) throws {
        var record = PortFixture.record()
        record.routingNumber = Self.verizonSwitch
        let moved = try #require(Self.ways[way].port(record))
        #expect(moved.ocn == Fixture.telnyx && moved.routingNumber == nil)
        let later = Fixture.noon.adding(days: 40)
        // What the node knows about the gaining carrier: everything, only that it exists, or nothing.
        for known in [Self.tables, [Fixture.telnyx: Fixture.ocnRecord(Fixture.telnyx)], [:]] {
            for blocks in [[], [Self.block]] {
                let route = Self.route(moved, blocks: blocks, knowing: known, at: later)
                #expect(route.ocn == Fixture.telnyx && route.isPorted)
                #expect(route.routingNumber == Self.telnyxSwitch, "\(Self.ways[way].name), \(known.count) known")
            }
        }
        // The route follows the carrier when the carrier changes its LRN.
        let changed = [Fixture.telnyx: Self.carrier(Fixture.telnyx, .init(standard: "+19175559999"))]
        #expect(Self.route(moved, knowing: changed, at: later).routingNumber == "+19175559999")
    }

    @Test("A released number does not keep its LRN when its carrier allocates it again")
    func released() throws {
        var record = PortFixture.record()
        record.routingNumber = Self.verizonSwitch
        record.gainingRoutingNumber = Self.telnyxSwitch
        let released = ReleaseNumber(context: Fixture.context(), number: Fixture.number, gusi: Fixture.gusi)
            .decide(current: record, version: 3).written
        #expect(released?.routingNumber == nil && released?.gainingRoutingNumber == nil)
        #expect(Self.route(released).ocn == nil)
    }

    @Test("A carrier can update its own routing, but no other part of its record")
    func ownRouting() throws {
        var draft = OCNDraft()
        draft.routingNumber = .some(Self.verizonSwitch)
        draft.areaRouting = ["917": Self.telnyxSwitch]
        let record = Fixture.ocnRecord(Fixture.verizon)
        func put(_ draft: OCNDraft, _ caller: Caller, mustExist: Bool = true) -> PutOCN {
            PutOCN(context: Fixture.context("x", caller), ocn: Fixture.verizon, draft: draft, mustExist: mustExist)
        }
        let written = try #require(put(draft, Fixture.carrier()).decide(current: record, version: 1).written)
        #expect(written.provenance.operation == .setRouting && written.company == record.company)
        #expect(written.routing == .init(standard: Self.verizonSwitch, areas: [.init("917", Self.telnyxSwitch)]))
        #expect(
            put(draft, Fixture.carrier(Fixture.telnyx)).decide(current: record, version: 1).refusal?.code == "denied"
        )
        // Clearing one leaves the others.
        var clearing = OCNDraft()
        clearing.areaRouting = ["917": nil]
        var clear = put(clearing, Fixture.administrator)
        clear.context = Fixture.context("y", Fixture.administrator)
        #expect(clear.decide(current: written, version: 2).written?.routing == .init(standard: Self.verizonSwitch))
        draft.company = "Other"
        for (draft, mustExist) in [(draft, true), (clearing, false)] {
            let refused = put(draft, Fixture.carrier(), mustExist: mustExist).decide(current: record, version: 1)
                .refusal
            #expect(refused == .denied(.roleNotPermitted(.carrier, .manageOCNs)))
        }
    }

    @Test("A block's holder sets its routing, which lasts until the block is transferred")
    func blockRouting() throws {
        func set(_ caller: Caller) -> Decision<BlockRecord> {
            SetBlockRouting(context: Fixture.context("x", caller), routingNumber: "+12125552000")
                .decide(current: Self.block, version: 4)
        }
        #expect(set(Fixture.carrier(Fixture.telnyx)).refusal == .denied(.otherOCN))
        let written = try #require(set(Fixture.carrier()).written)
        #expect(written.routingNumber == "+12125552000" && written.holder == Fixture.verizon)
        let put = PutBlock(
            context: Fixture.context("y", Fixture.administrator),
            prefix: Self.block.prefix,
            holder: Fixture.telnyx,
            holderRecord: Fixture.ocnRecord(Fixture.telnyx),
            areaCode: Fixture.open,
            policy: Fixture.demo
        )
        #expect(put.decide(current: written, version: 5).written?.routingNumber == nil)
    }
}
