import Numbering
import Registry
import RegistryTestSupport
import Replication
import Testing

/// Nodes can be far apart, so what an operation costs is how often it waits for a quorum.
@Suite("Round trips")
struct RoundTripTests {
    struct Row: Sendable, CustomTestStringConvertible {
        typealias Scene = @Sendable (RoundTripScenes) -> () async throws -> Int

        let testDescription: String
        let budget: Int
        let sizes: [Int]
        let scene: Scene

        init(_ name: String, _ budget: Int, of sizes: [Int] = [10, 100], _ scene: @escaping Scene) {
            (testDescription, self.budget, self.sizes, self.scene) = (name, budget, sizes, scene)
        }
    }

    /// The most round trips that each operation may take. A read takes one and a write two.
    static let budgets: [Row] = [
        Row("Log in", 4, of: [1]) { $0.logIn },
        Row("Look up routes, and list numbers and ports", 0, of: [10]) { $0.browse },
        Row("Read a number", 1, of: [1]) { $0.read },
        Row("Allocate numbers, a request each", 2) { $0.allocateEach },
        Row("Update a number", 2, of: [1]) { $0.update },
        Row("Order numbers", 2) { $0.order },
        Row("Release numbers", 2) { $0.release },
        Row("Reclaim the numbers of many customers", 3) { $0.reclaim },
        Row("Create a PIN", 2, of: [1]) { $0.createPINs },
        Row("Port with a PIN", 3, of: [1]) { $0.portWithPINs },
        Row("Port with PINs, a request each", 3, of: [5, 20]) { $0.portWithPINs },
        Row("Port in a list with PINs", 5, of: [5, 50]) { $0.portInWithPINs },
        Row("Port in a list with PINs as orders", 12, of: [5, 50]) { $0.portInAsOrders },
        Row("Request a port", 2, of: [1]) { $0.requestPorts },
        Row("Approve a port", 2, of: [1]) { $0.approvePorts },
        Row("Complete the ports that are due", 2) { $0.completePorts },
        Row("Place a port order", 8) { $0.placePortOrder },
        Row("Show a port order", 1) { $0.showPortOrder },
        Row("Approve a port order", 5) { $0.approvePortOrder },
        Row("Complete the port orders that are due", 7) { $0.completePortOrders },
        Row("Update the numbers of open port orders at startup", 2) { $0.copyOpenOrders },
        Row("Remove a customer's numbers from a port order", 6) { $0.leavePortOrder },
        // It finds and reads the orders (3), takes the numbers out of them (2) and writes the locks (2).
        Row("Lock numbers in many port orders", 7) { $0.lockOrdered },
        Row("Reverse a port order of many customers", 17) { $0.reverse },
        Row("Import numbers with new customers", 6) { $0.importNumbers },
        Row("Import numbers with unknown customers", 1) { $0.importStrangers },
        Row("Preview an import", 3, of: [10, 1_000]) { $0.previewImport },
        Row("Preview a file that was already imported", 3) { $0.previewRepeatedImport },
        Row("Import blocks", 5) { $0.importBlocks },
        Row("Import a country's blocks with new carriers", 10) { $0.importCountry },
        // It reads claims (3), the block (1) and a majority's logs (3), and writes its claim (2) and the block (2).
        Row("Grant a range at a node that missed many grants", 11, of: [20, 100]) { $0.grantAfterMissedClaims },
        Row("Give a company carriers that its node has missed", 11) { $0.addMissedCarriers },
        Row("Remove a company with many administrators", 20) { $0.removeCompany },
        Row("Store the progress of many messages", 2) { $0.keepMarks },
        Row("Apply the retention period", 5) { $0.applyRetention },
        Row("Merge numbers, customers and blocks", 42, of: [10, 1_300]) { $0.merge },
        Row("Merge chosen blocks", 34) { $0.mergeBlocks },
        Row("Merge a carrier with many port orders", 36) { $0.mergePortOrders },
    ]

    @Test("An operation keeps to its budget, and more items take no more round trips", arguments: budgets)
    func budget(_ row: Row) async throws {
        var counts: [Int] = []
        for size in row.sizes { counts.append(try await row.scene(RoundTripScenes(size: size))()) }
        #expect(
            counts.allSatisfy { (min(1, row.budget)...row.budget).contains($0) },
            "\(row.sizes) items took \(counts)"
        )
        #expect(counts.max() == counts.first, "\(row.sizes) items took \(counts)")
    }

    @Test("Changes of one number are counted in turn, and only the first has two phases")
    func queue() async throws {
        #expect(try await RoundTripScenes(size: 5).update() == 6)
    }

    @Test("Requests in a loop are counted one after the other")
    func loop() async throws {
        #expect(try await RoundTripScenes(size: 5).read() == 5)
    }

    @Test("A background task's last round trip doesn't leave the counted work waiting")
    func background() async throws {
        let fixture = try await RegistryFixture()
        let trips = try await fixture.roundTrips {
            let reading = Task { await fixture.registers.read(RegisterKey("f1"), timeout: .seconds(1)) }
            // No round trip passes meanwhile, so the read gets in first.
            for _ in 0..<1_000 { await Task.yield() }
            _ = await fixture.registers.catchUpWithMajority(timeout: .seconds(1))
            _ = await reading.value
        }
        #expect((3...4).contains(trips), "the read runs beside the other three trips, or after them")
    }
}
