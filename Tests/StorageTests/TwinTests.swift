import Paxos
import Replication
import Storage
import Testing

@Suite("Copying a store for another node")
struct TwinTests {
    private let key = RegisterKey("n12125551000")
    private let row = sampleRow(sampleVersion(1), at: 1)
    private let identity = StoreIdentity(clusterID: StoreDriver.cluster, node: NodeID(3), store: StoreID(3))
    private let directory: TemporaryDirectory
    private let driver: StoreDriver

    init() throws {
        directory = try TemporaryDirectory()
        driver = try StoreDriver(in: directory)
        try Store.format(at: directory.path + "/twin", identity)
    }

    private func openTwin() throws -> Store {
        try Store.open(at: directory.path + "/twin", expecting: (identity.clusterID, identity.node))
    }

    @Test("The copy opens under its own identity with the same rows, and gets no later writes")
    func copies() throws {
        driver.write(.accept(key, row, replacing: 0, settledBase: nil))
        try driver.store.copy(into: openTwin())
        driver.write(.accept(key, sampleRow(sampleVersion(1), round: 2, at: 2), replacing: 1, settledBase: nil))
        let twin = try openTwin()
        #expect(twin.identity == identity)
        #expect(twin.register(key) == row)
    }

    @Test("A store that has made a promise is not overwritten")
    func refuses() throws {
        driver.write(.roundBound(7))
        let twin = try openTwin()
        #expect(throws: StoreError.self) { try twin.copy(into: driver.store) }
        #expect(driver.store.recover().roundBound == 7)
    }
}
