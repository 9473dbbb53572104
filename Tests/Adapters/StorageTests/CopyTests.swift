import FoundationEssentials
import Paxos
import Replication
import Storage
import Testing

@Suite("Copying a store for a new node")
struct CopyTests {
    private let keys = [RegisterKey("n12125551000"), RegisterKey("n12125551001")]
    private let rows = [sampleRow(sampleVersion(1), at: 1), sampleRow(sampleVersion(1, mark: 2), at: 2)]
    private let identity = StoreIdentity(clusterID: StoreDriver.cluster, node: NodeID(3), store: StoreID(3))
    private let directory: TemporaryDirectory
    private let driver: StoreDriver

    /// The source has a promise, a settled register and an unsettled one.
    init() throws {
        directory = try TemporaryDirectory()
        driver = try StoreDriver(in: directory, rules: .listingContent)
        try Store.format(at: directory.path + "/new", identity)
        let membership = Membership(epoch: 2, members: [.init(node: NodeID(2), store: StoreDriver.identity.store)])
        driver.write(
            .roundBound(7),
            .seal(membership),
            .activate(membership),
            .cursor(StoreID(9), 5),
            .accept(keys[0], rows[0], replacing: 0, settledBase: nil),
            .accept(keys[1], rows[1], replacing: 0, settledBase: nil),
            .settledThrough(1)
        )
    }

    private func openNew() throws -> Store {
        try Store.open(
            at: directory.path + "/new",
            expecting: (identity.clusterID, identity.node),
            indexRules: .listingContent
        )
    }

    private func stream() throws -> [UInt8] {
        let checkpoint = try driver.store.checkpoint()
        var bytes: [UInt8] = []
        while case let piece = try checkpoint.read(), !piece.isEmpty { bytes += piece }
        return bytes
    }

    private func install(_ bytes: [UInt8], inPiecesOf size: Int = 4_096, into store: Store) throws {
        let copy = try IncomingCopy(for: store)
        for start in stride(from: 0, to: bytes.count, by: size) {
            try bytes[start...].prefix(size).withUnsafeBytes { try copy.write($0) }
        }
        try copy.install()
    }

    private func scratch(of store: Store) throws -> [String] {
        try TemporaryDirectory.files(in: store.path + "/scratch", suffix: "")
    }

    @Test("C3: the copy has the rows and cursors, but not the identity, promises or epoch", arguments: [7, 4_096])
    func copies(pieceSize: Int) throws {
        try install(try stream(), inPiecesOf: pieceSize, into: openNew())
        driver.write(.accept(keys[0], sampleRow(sampleVersion(1), round: 2, at: 3), replacing: 1, settledBase: nil))
        let copy = try openNew()
        #expect(copy.identity == identity && copy.registers(keys) == rows)
        let unsettled = RecoveredState.Unsettled(key: keys[1], ballot: rows[1].accepted.ballot, feedSequence: 2)
        let cursors = [StoreID(9): UInt64(5), StoreDriver.identity.store: 1]
        #expect(copy.recover() == RecoveredState(feedSequence: 2, unsettled: [unsettled], cursors: cursors))
        #expect(copy.origin?.node == StoreDriver.node && copy.origin?.through == 1)
        let indexed = copy.indexScan(prefix: [], limit: 9)
        #expect(indexed.count == 1 && indexed == driver.store.indexScan(prefix: [], limit: 9))
        #expect(try scratch(of: copy) + scratch(of: driver.store) == [])
    }

    @Test("C1: a store that has made a promise is not overwritten")
    func keepsPromises() throws {
        let new = try openNew()
        #expect(throws: StoreError.self) { try new.copy(into: driver.store) }
        #expect(driver.store.recover().roundBound == 7)
    }

    @Test(
        "C2: a store that the peer has seen running gets no copy, and neither does a quarantined peer give one",
        arguments: [StoreWrite.witness(StoreID(3), StoreWitness(feedSequence: 1, roundBound: 0)), .quarantine]
    )
    func hidesNoLoss(write: StoreWrite) throws {
        driver.write(write)
        let new = try openNew()
        #expect(#expect(throws: StoreError.self) { try install(try stream(), into: new) }?.code == .uncopyable)
        #expect(try new.isNew && scratch(of: new) == [])
    }

    @Test("A truncated, oversized or malformed copy leaves the store empty and no files behind")
    func refusesDamage() throws {
        let new = try openNew()
        let texts = ["", "\n", "4\n../evil 4\nevil", "4\nfile 5\n12345", "4\nfile 4\n1234", "\(UInt64.max)\n"]
        for bytes in [Array(try stream().dropLast()), [UInt8](repeating: 49, count: 200)]
            + texts.map({ Array($0.utf8) })
        {
            #expect(throws: StoreError.self) { try install(bytes, into: new) }
            #expect(try new.isNew && scratch(of: new) == [])
        }
    }

    @Test("No purge counts as complete while a checkpoint keeps the old files")
    func delaysPurge() throws {
        let store = driver.store
        var checkpoint: Checkpoint? = try store.checkpoint()
        #expect(throws: StoreError.self) { try store.checkpoint() }
        #expect(checkpoint != nil && !store.markPurged([(keys[0], 2)]) && store.purgedVersion(of: keys[0]) == 0)
        // The next start deletes a checkpoint that a crash left.
        let crashed = directory.path + "/new/scratch"
        try FileManager.default.copyItem(atPath: store.path + "/scratch", toPath: crashed)
        #expect(try scratch(of: openNew()) == [])
        checkpoint = nil
        #expect(try store.markPurged([(keys[0], 2)]) && scratch(of: store) == [])
    }
}
