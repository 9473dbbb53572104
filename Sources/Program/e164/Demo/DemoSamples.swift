import Commands
import Formats
import Foundation
import Numbering
import RegistryClient
import RegistryContract

/// Sample work for the demo's carriers, so that no page is empty: blocks, customers, inventory and pending ports.
///
/// The samples stay in area code 716, which leaves the numbers of the manual's examples available. Loading them again
/// adds only what is missing.
struct DemoSamples {
    /// The block that visitors pick their numbers from.
    static let visitorsBlock = "1716240-2"

    /// A client with the system administrator's key.
    let administrator: RegistryClient
    /// A client with each carrier's key, by OCN.
    let carriers: [String: RegistryClient]

    private static let (verizon, telnyx, tMobile) = (DemoLoader.verizon, DemoLoader.telnyx, DemoLoader.tMobile)

    private static let supplies = [
        (ocn: verizon, blocks: ["1716240-1", visitorsBlock], lrn: "+17162401000"),
        (ocn: telnyx, blocks: ["1716330-4"], lrn: "+17163304000"),
        (ocn: tMobile, blocks: ["1716420-7"], lrn: "+17164207000"),
    ]

    /// A customer and its run of consecutive numbers.
    private struct Customer {
        let ocn: String
        let name: String
        let reference: String
        let first: Int
        let count: Int
        let callerName: String
        let type: String
        let tags: [String]

        func numbers(_ count: Int) -> [String] { (first..<first + count).map { "+1\($0)" } }
    }

    private static let freight = Customer(
        ocn: verizon,
        name: "Placeholder Freight",
        reference: "BUF-2001",
        first: 716_240_1200,
        count: 120,
        callerName: "PLACEHOLDER FRT",
        type: "voip",
        tags: ["sip-trunk", "dispatch"]
    )
    private static let bakery = Customer(
        ocn: verizon,
        name: "Sample Street Bakery",
        reference: "BUF-2002",
        first: 716_240_1010,
        count: 3,
        callerName: "SAMPLE BAKERY",
        type: "landline",
        tags: ["retail"]
    )
    private static let hotel = Customer(
        ocn: telnyx,
        name: "Fictional Falls Hotel",
        reference: "BUF-3001",
        first: 716_330_4200,
        count: 60,
        callerName: "FICTIONAL HOTEL",
        type: "voip",
        tags: ["sip-trunk", "rooms"]
    )
    private static let taxi = Customer(
        ocn: telnyx,
        name: "Imaginary Taxi",
        reference: "BUF-3002",
        first: 716_330_4010,
        count: 4,
        callerName: "IMAGINARY TAXI",
        type: "voip",
        tags: ["dispatch"]
    )
    private static let couriers = Customer(
        ocn: tMobile,
        name: "Make-Believe Couriers",
        reference: "BUF-4001",
        first: 716_420_7100,
        count: 25,
        callerName: "WIRELESS CALLER",
        type: "mobile",
        tags: ["fleet"]
    )
    private static let customers = [
        freight, bakery, hotel, taxi, couriers,
        Customer(
            ocn: verizon,
            name: "Example Dental Group",
            reference: "BUF-2003",
            first: 716_240_1020,
            count: 12,
            callerName: "EXAMPLE DENTAL",
            type: "landline",
            tags: ["front-desk"]
        ),
        Customer(
            ocn: verizon,
            name: "Specimen County Library",
            reference: "BUF-2004",
            first: 716_240_1500,
            count: 40,
            callerName: "COUNTY LIBRARY",
            type: "landline",
            tags: ["centrex", "government"]
        ),
        Customer(
            ocn: telnyx,
            name: "Mockup Software",
            reference: "BUF-3003",
            first: 716_330_4020,
            count: 30,
            callerName: "MOCKUP SOFTWARE",
            type: "voip",
            tags: ["support"]
        ),
    ]

    /// Loads everything.
    ///
    /// - Returns: The ID of the customer that has a login.
    func load() async throws -> String? {
        for supply in Self.supplies { try await grant(supply.blocks, lrn: supply.lrn, to: supply.ocn) }
        var ids: [String: String] = [:]
        for customer in Self.customers { ids[customer.reference] = try await add(customer) }
        try await addPorts()
        try await addUpkeep()
        return ids[Self.freight.reference]
    }

    /// Sends requests as a carrier.
    private func act(as ocn: String, _ send: (RegistryClient) async throws -> Void) async throws {
        guard let client = carriers[ocn] else { return }
        try await DemoLoader.unlessDone { try await send(client) }
    }

    private func grant(_ blocks: [String], lrn: String, to ocn: String) async throws {
        for block in blocks {
            // Granting a block to its holder again succeeds.
            _ = try await administrator.v1.blocks.grant {
                $0[text: \.block] = block
                $0[text: \.ocn] = ocn
            }
        }
        // An LRN for one area code leaves the routes of all other numbers as they are.
        try await act(as: ocn) { client in
            _ = try await client.v1.carriers.update(ocn) { $0[json: \.areaLRNs] = ["716": .string(lrn)] }
            _ = try await client.v1.numbers.administrative(lrn)
        }
    }

    private func add(_ customer: Customer) async throws -> String? {
        var id: String?
        try await act(as: customer.ocn) { client in
            id = try await client.v1.customers.list { $0[text: \.text] = customer.reference }.items.first?.id
            if id == nil {
                id = try await client.v1.customers.create {
                    $0.name = customer.name
                    $0.details[text: \.reference] = customer.reference
                }.id
            }
            _ = try await client.v1.orders.place {
                $0[text: \.operation] = "allocate"
                $0[json: \.numbers] = .array(customer.numbers(customer.count).map { .string($0) })
                $0.fields = Model<API.NumberFields> {
                    $0[text: \.customer] = customer.reference
                    $0[text: \.cnam] = customer.callerName
                    $0[text: \.type] = customer.type
                    $0[text: \.locationZIP] = "14202"
                    $0[json: \.tags] = .array(customer.tags.map { .string($0) })
                }
            }
        }
        return id
    }

    /// Verizon and Telnyx each get a port and a port order to answer. One more port is scheduled, and one is complete.
    private func addPorts() async throws {
        for (gaining, single, many) in [
            (Self.telnyx, Self.bakery, Self.freight), (Self.verizon, Self.taxi, Self.hotel),
        ] {
            try await requestPort(from: single, to: gaining)
            try await act(as: gaining) { client in
                let inTenDays = Date().addingTimeInterval(10 * 86_400).timeIntervalSince1970
                _ = try await client.v1.portOrders.place {
                    $0.numbers = many.numbers(10)
                    $0.dueAt = Timestamp(millisecondsSinceEpoch: UInt64(inTenDays / 3_600) * 3_600_000)
                    $0.reference = "PON-\(many.reference.suffix(4))"
                    $0.details = Self.serviceRecord(of: many)
                }
            }
        }
        let mobiles = Self.couriers.numbers(2)
        try await requestPort(from: Self.couriers, to: Self.verizon)
        try await act(as: Self.tMobile) { _ = try await $0.v1.ports.approve(mobiles[0]) }
        try await act(as: Self.tMobile) { client in
            _ = try await client.v1.ports.handOver(mobiles[1]) { $0[text: \.ocn] = Self.telnyx }
        }
    }

    private func requestPort(from customer: Customer, to ocn: String) async throws {
        try await act(as: ocn) { client in
            _ = try await client.v1.ports.create(customer.numbers(1)[0]) {
                $0.details = Self.serviceRecord(of: customer)
            }
        }
    }

    private static func serviceRecord(of customer: Customer) -> Model<API.ServiceRecordDraft> {
        Model {
            $0.name = customer.name
            $0.accountNumber = customer.reference
            $0.postalCode = "14202"
        }
    }

    /// Numbers in other states, and a block request for the administrator to answer.
    private func addUpkeep() async throws {
        try await act(as: Self.verizon) { _ = try await $0.v1.numbers.reserve("+17162401013") }
        try await act(as: Self.verizon) { _ = try await $0.v1.numbers.release("+17162401031") }
        try await act(as: Self.telnyx) { _ = try await $0.v1.numbers.suspend("+17163304013") }
        try await act(as: Self.verizon) { client in
            let purpose = "A new office park needs 600 lines."
            guard try await !client.v1.blockRequests.list().items.contains(where: { $0.purpose == purpose }) else {
                return
            }
            _ = try await client.v1.blockRequests.create {
                $0[text: \.areaCode] = "716"
                $0.purpose = purpose
            }
        }
    }
}
