import Paxos
import Replication
import Storage
import Testing

@Suite("Damaged table files")
struct DamageTests {
    private let key = RegisterKey("n12125551000")
    private let directory: TemporaryDirectory
    private let driver: StoreDriver

    init() throws {
        directory = try TemporaryDirectory()
        driver = try StoreDriver(in: directory, rules: .listingContent)
        let first = sampleVersion(1)
        let pending = sampleRow(sampleVersion(2, after: first), round: 2, at: 2)
        driver.write(chosenAtOnce(key, sampleRow(first, at: 1)))
        driver.write(.accept(key, pending, replacing: 1, settledBase: first))
        driver.store.emptyLog()
    }

    private func flip(_ file: String, at place: Int = 5) throws {
        var bytes = try TemporaryDirectory.bytes(of: file)
        bytes[place] ^= 4
        try TemporaryDirectory.write(bytes, to: file)
    }

    private func file(of family: String) throws -> String {
        try #require(
            try driver.store.tableFiles.first {
                try TemporaryDirectory.bytes(of: $0).contains(Array(("name" + family).utf8))
            }
        )
    }

    @Test("A flipped bit is found anywhere before the footer's padding, and is remembered until a pass finds none")
    func found() throws {
        let (store, file) = (driver.store, try file(of: "register"))
        for place in stride(from: 0, to: Int(try store.check(tableFile: file)) - 53, by: 23) {
            try flip(file, at: place)
            #expect(
                #expect(throws: StoreError.self) { try store.check(tableFile: file) }?.code == .corrupted,
                "\(place)"
            )
            try flip(file, at: place)
        }
        #expect(store.damage != nil && Store.damage(at: store.path) == store.damage)
        store.noteIntact()
        #expect(try store.check(tableFile: store.path + "/rocksdb/replaced.sst") == 0)
        #expect(store.damage == nil && Store.damage(at: store.path) == nil)
    }

    @Test("C5: a new node doesn't install a damaged copy")
    func notCopied() throws {
        try flip(file(of: "history"))
        let identity = StoreIdentity(clusterID: StoreDriver.cluster, node: NodeID(3), store: StoreID(3))
        try Store.format(at: directory.path + "/new", identity)
        let new = try Store.open(
            at: directory.path + "/new",
            expecting: (identity.clusterID, identity.node),
            indexRules: .none
        )
        let (checkpoint, copy) = (try driver.store.checkpoint(), try IncomingCopy(for: new))
        while case let piece = try checkpoint.read(), !piece.isEmpty {
            try piece.withUnsafeBytes { try copy.write($0) }
        }
        let error = try #require(throws: StoreError.self) { try copy.install() }
        #expect(error.message.contains("damaged") && new.isNew)
    }

    @Test("A stopped store gives its undecided version, skips damaged history, and refuses damaged records")
    func stopped() throws {
        let (history, registers) = (try file(of: "history"), try file(of: "register"))
        driver.close()
        func versions() throws -> [UInt64] {
            let store = try StoppedStore(at: driver.store.path)
            #expect(store.state.unsettled.map(\.key) == [key])
            var numbers: [UInt64] = []
            try store.forEachRegister { key, current in
                store.forEachVersion(of: key, below: current.number) { numbers.append($0.number) }
                numbers.append(current.number)
            }
            return numbers
        }
        #expect(try versions() == [1, 2])
        try flip(history)
        #expect(try versions() == [2])
        try flip(registers)
        #expect(throws: StoreError.self) { try versions() }
    }
}
