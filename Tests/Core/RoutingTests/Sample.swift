import Numbering
import Routing
import Testing

/// Builds pages and tables from text.
enum Sample {
    static func number(_ text: String) -> TelephoneNumber { required(TelephoneNumber(e164: text)) }

    static func ocn(_ text: String) -> OCN { required(OCN(text)) }

    static func required<Value>(_ value: Value?) -> Value {
        guard let value else { preconditionFailure("the sample is valid") }
        return value
    }

    static func destination(_ carrier: String, lrn: String? = nil, addresses: [UInt8] = []) -> RouteProfile.Destination
    {
        .init(OwnRoute(ocn: ocn(carrier), routingNumber: lrn.map(number)), addresses: addresses)
    }

    static func block(_ prefix: String, _ holder: String?, lrn: String? = nil, version: UInt64 = 1) -> RoutePage.Block {
        let route = BlockRoute(holder: holder.map(ocn), routingNumber: lrn.map(number))
        return .init(required(BlockPrefix(prefix)), version: version, route: route)
    }

    static func page(_ numbers: [(String, UInt64, RouteProfile)]) -> RoutePage {
        var page = RoutePage()
        page.profiles = numbers.map(\.2)
        page.numbers = numbers.enumerated().map { .init(number($1.0), version: $1.1, profile: $0) }
        return page
    }

    /// A page with every kind of item. 9104 holds +1 212 737, and 073H holds its block 4. +12127371001 is ported,
    /// +12127371003 has a SIP address and a scheduled port, and +12127371004 has more SIP addresses than fit in a
    /// datagram.
    static var full: RoutePage {
        let sip = [ReachabilityEntry(service: "sip", uri: "sip:+12127371003@sbc.example.net")]
        let long = (0..<10).map {
            ReachabilityEntry(service: "sip", uri: "sip:\($0)" + String(repeating: "x", count: 190))
        }
        let scheduled = RouteProfile(
            destination("9104", addresses: SIPAddresses.pack(sip, of: number("+12127371003"))),
            port: .init(dueAt: Timestamp(millisecondsSinceEpoch: 1_000), destination: destination("073H"))
        )
        let many = destination("9104", addresses: SIPAddresses.pack(long, of: number("+12127371004")))
        var page = page([
            ("+12127371003", 2, scheduled), ("+12127371001", 4, RouteProfile(destination("073H", lrn: "+13125550000"))),
            ("+12127371004", 2, RouteProfile(many)), ("+12127371005", 6, RouteProfile(nil)),
            ("+442079460958", 2, RouteProfile(.init(OwnRoute(ocn: ocn("9104"), type: .voip)))),
        ])
        page.cluster = "test"
        page.cursor = "somewhere"
        page.asOf = Timestamp(millisecondsSinceEpoch: 500)
        page.isCurrent = true
        page.areas = [.init(AreaCode(nanp: 212), version: 1, isOpen: true, place: "NY")]
        let routing = CarrierRouting(standard: nil, areas: [.init(AreaCode(nanp: 212), number("+19175550000"))])
        page.carriers = [.init(ocn("073H"), version: 3, company: "Telnyx LLC", routing: routing)]
        page.blocks = [block("1212737", "9104"), block("1212737-4", "073H", lrn: "+12127380000")]
        return page
    }

    static func table(_ pages: RoutePage...) -> RouteTable {
        let table = RouteTable(cluster: "test")
        pages.forEach(table.apply)
        return table
    }
}

extension RouteTable {
    func route(_ number: String, at time: UInt64 = 0) -> NumberRoute {
        entry(of: Sample.number(number), at: Timestamp(millisecondsSinceEpoch: time)).route
    }
}

extension [UInt8] {
    /// Returns a copy with a few bytes changed, inserted or removed, or with its end cut off.
    func mutated(using random: inout some RandomNumberGenerator) -> [UInt8] {
        var bytes = self
        for _ in 0..<Int.random(in: 1...4, using: &random) where !bytes.isEmpty {
            let place = Int.random(in: bytes.indices, using: &random)
            let byte = [0, 1, 0x2E, 0x3F, 0x40, 0xC0, 0xFF, UInt8.random(in: 0...255, using: &random)]
                .randomElement(using: &random)
            switch Int.random(in: 0..<8, using: &random) {
            case 0: bytes.removeSubrange(place...)
            case 1: bytes.remove(at: place)
            case 2: bytes.insert(byte ?? 0, at: place)
            default: bytes[place] = byte ?? 0
            }
        }
        return bytes
    }
}
