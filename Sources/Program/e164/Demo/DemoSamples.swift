import Commands
import Formats
import Foundation
import Numbering
import RegistryClient
import RegistryContract

/// Sample work for the demo's carriers, so that no page is empty: blocks, customers, inventory and pending ports.
///
/// Loading them again adds only what is missing.
struct DemoSamples {
    let country: DemoCountry
    /// A client with the system administrator's key.
    let administrator: RegistryClient
    /// A client with each carrier's key, by OCN.
    let carriers: [String: RegistryClient]

    /// A customer and its run of consecutive numbers.
    private struct Customer {
        let carrier: any KeyPath<DemoCountry, DemoCountry.Carrier> & Sendable
        let name: String
        let account: Int
        /// The offset of the first number from the carrier's `base`.
        let first: Int
        let count: Int
        let callerName: String
        let type: String
        let tags: [String]
    }

    private static let freight = Customer(
        carrier: \.losing,
        name: "Placeholder Freight",
        account: 2001,
        first: 200,
        count: 120,
        callerName: "PLACEHOLDER FRT",
        type: "voip",
        tags: ["sip-trunk", "dispatch"]
    )
    private static let bakery = Customer(
        carrier: \.losing,
        name: "Sample Street Bakery",
        account: 2002,
        first: 10,
        count: 3,
        callerName: "SAMPLE BAKERY",
        type: "landline",
        tags: ["retail"]
    )
    private static let hotel = Customer(
        carrier: \.gaining,
        name: "Fictional Falls Hotel",
        account: 3001,
        first: 200,
        count: 60,
        callerName: "FICTIONAL HOTEL",
        type: "voip",
        tags: ["sip-trunk", "rooms"]
    )
    private static let taxi = Customer(
        carrier: \.gaining,
        name: "Imaginary Taxi",
        account: 3002,
        first: 10,
        count: 4,
        callerName: "IMAGINARY TAXI",
        type: "voip",
        tags: ["dispatch"]
    )
    private static let couriers = Customer(
        carrier: \.wireless,
        name: "Make-Believe Couriers",
        account: 4001,
        first: 100,
        count: 25,
        callerName: "WIRELESS CALLER",
        type: "mobile",
        tags: ["fleet"]
    )
    private static let customers = [
        freight, bakery, hotel, taxi, couriers,
        Customer(
            carrier: \.losing,
            name: "Example Dental Group",
            account: 2003,
            first: 20,
            count: 12,
            callerName: "EXAMPLE DENTAL",
            type: "landline",
            tags: ["front-desk"]
        ),
        Customer(
            carrier: \.losing,
            name: "Specimen County Library",
            account: 2004,
            first: 500,
            count: 40,
            callerName: "COUNTY LIBRARY",
            type: "landline",
            tags: ["centrex", "government"]
        ),
        Customer(
            carrier: \.gaining,
            name: "Mockup Software",
            account: 3003,
            first: 20,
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
        for carrier in country.carriers { try await supply(carrier) }
        var ids: [Int: String] = [:]
        for customer in Self.customers { ids[customer.account] = try await add(customer) }
        try await addPorts()
        try await addUpkeep()
        return ids[Self.freight.account]
    }

    private func reference(of customer: Customer) -> String { "\(country.customers.prefix)-\(customer.account)" }

    private func numbers(_ count: Int, of customer: Customer) -> [String] {
        (customer.first..<customer.first + count).map(country[keyPath: customer.carrier].number)
    }

    /// Sends requests as a carrier.
    private func act(as ocn: String, _ send: (RegistryClient) async throws -> Void) async throws {
        guard let client = carriers[ocn] else { return }
        try await DemoLoader.unlessDone { try await send(client) }
    }

    private func supply(_ carrier: DemoCountry.Carrier) async throws {
        let ocn: String = carrier.ocn
        for block in carrier.blocks {
            // Granting a block to its holder again succeeds.
            _ = try await administrator.v1.blocks.grant {
                $0[text: \.block] = block
                $0[text: \.ocn] = ocn
            }
        }
        try await act(as: ocn) { _ = try await $0.v1.numbers.administrative(carrier.number(0)) }
    }

    private func add(_ customer: Customer) async throws -> String? {
        var id: String?
        try await act(as: country[keyPath: customer.carrier].ocn) { client in
            id = try await client.v1.customers.list { $0[text: \.text] = reference(of: customer) }.items.first?.id
            if id == nil {
                id = try await client.v1.customers.create {
                    $0.name = customer.name
                    $0.details[text: \.reference] = reference(of: customer)
                }.id
            }
            _ = try await client.v1.orders.place {
                $0[text: \.operation] = "allocate"
                $0[json: \.numbers] = .array(numbers(customer.count, of: customer).map { .string($0) })
                $0.fields = Model<API.NumberFields> {
                    $0[text: \.customer] = reference(of: customer)
                    $0[text: \.cnam] = customer.callerName
                    $0[text: \.type] = customer.type
                    $0[text: \.locationZIP] = country.customers.postalCode
                    $0[json: \.tags] = .array(customer.tags.map { .string($0) })
                }
            }
        }
        return id
    }

    /// Two carriers each get a port and a port order to answer. One more port is scheduled, and one is complete.
    private func addPorts() async throws {
        for (gaining, single, many) in [
            (country.gaining.ocn, Self.bakery, Self.freight), (country.losing.ocn, Self.taxi, Self.hotel),
        ] {
            try await requestPort(from: single, to: gaining)
            try await act(as: gaining) { client in
                let inTenDays = Date().addingTimeInterval(10 * 86_400).timeIntervalSince1970
                _ = try await client.v1.ports.portIn {
                    $0.numbers = numbers(10, of: many)
                    $0.dueAt = Timestamp(millisecondsSinceEpoch: UInt64(inTenDays / 3_600) * 3_600_000)
                    $0.reference = "PON-\(many.account)"
                    $0.details = serviceRecord(of: many)
                }
            }
        }
        let mobiles = numbers(2, of: Self.couriers)
        try await requestPort(from: Self.couriers, to: country.losing.ocn)
        try await act(as: country.wireless.ocn) { _ = try await $0.v1.ports.byNumber.approve(mobiles[0]) }
        try await act(as: country.wireless.ocn) { client in
            _ = try await client.v1.ports.handOver(mobiles[1]) { $0[text: \.ocn] = country.gaining.ocn }
        }
    }

    private func requestPort(from customer: Customer, to ocn: String) async throws {
        try await act(as: ocn) { client in
            _ = try await client.v1.ports.create(numbers(1, of: customer)[0]) {
                $0.details = serviceRecord(of: customer)
            }
        }
    }

    private func serviceRecord(of customer: Customer) -> Model<API.ServiceRecordDraft> {
        Model {
            $0.name = customer.name
            $0.accountNumber = reference(of: customer)
            $0.postalCode = country.customers.postalCode
        }
    }

    /// Numbers in other states, and a block request for the administrator to answer.
    private func addUpkeep() async throws {
        try await act(as: country.losing.ocn) { _ = try await $0.v1.numbers.reserve(country.losing.number(13)) }
        try await act(as: country.losing.ocn) { _ = try await $0.v1.numbers.release(country.losing.number(31)) }
        try await act(as: country.gaining.ocn) { _ = try await $0.v1.numbers.suspend(country.gaining.number(13)) }
        try await act(as: country.losing.ocn) { client in
            let purpose = country.blockPurpose
            guard try await !client.v1.blockRequests.list().items.contains(where: { $0.purpose == purpose }) else {
                return
            }
            _ = try await client.v1.blockRequests.create {
                $0[text: \.areaCode] = country.areaCode
                $0.purpose = purpose
            }
        }
    }
}
