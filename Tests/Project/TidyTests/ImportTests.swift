import Testing

/// Which modules can import which. The table matches docs/internals/ARCHITECTURE.md.
struct ImportTests {
    /// These can import only the standard library and the listed modules. `Paxos` and `Replication` use no library.
    static let core: [(module: String, may: Set<String>)] = [
        ("Paxos", []),
        ("Replication", ["Paxos"]),
        ("Numbering", ["Algorithms"]),
        ("Formats", ["FoundationEssentials"]),
        ("NumberingLists", ["Formats", "Numbering", "Algorithms"]),
        ("ENUM", ["Formats", "Numbering"]),
        ("Routing", ["ENUM", "Formats", "Numbering", "Algorithms"]),
        ("RegistryContract", ["Formats", "Numbering"]),
        ("Simulation", ["Paxos", "Replication", "Numbering", "Algorithms", "HeapModule"]),
    ]

    /// These can import any external module, but only the listed project modules.
    static let above: [(module: String, may: Set<String>)] = [
        ("Wire", ["Paxos", "Replication", "Numbering"]),
        ("Compression", ["CE164Zlib", "CZip"]),
        ("TextDecoding", ["CICU"]),
        ("Networks", []),
        ("Workbooks", ["CExpat", "Compression", "Formats", "TextDecoding"]),
        ("Storage", ["Paxos", "Replication", "Wire", "CRocksDB", "CTableCheck"]),
        ("PeerTransport", ["Paxos", "Replication", "Wire", "TextDecoding"]),
        ("PhoneNumbers", ["Numbering", "CPhoneNumber"]),
        ("NumberCertificates", ["Numbering", "TextDecoding"]),
        ("GuardedHTTP", ["Numbering", "Networks"]),
        ("OpenIDConnect", ["Numbering", "Formats", "GuardedHTTP"]),
        ("Places", ["CPlaceData", "Numbering", "Formats", "GuardedHTTP"]),
        ("Notification", ["Numbering", "Formats", "GuardedHTTP", "Networks", "CCurl"]),
        ("Registry", ["Paxos", "Replication", "Numbering", "Formats", "Wire", "CZxcvbn"]),
        (
            "RegistryHTTP",
            [
                "RegistryContract", "Paxos", "Replication", "Numbering", "Formats", "NumberingLists", "Registry",
                "Networks", "Compression", "TextDecoding", "Workbooks",
            ]
        ),
        (
            "RegistryAPI",
            [
                "RegistryContract", "Paxos", "Replication", "Numbering", "Formats", "NumberingLists", "ENUM", "Routing",
                "Compression", "Workbooks", "Registry", "RegistryHTTP", "TextDecoding",
            ]
        ),
        (
            "RegistryWeb",
            [
                "CConsoleFiles", "RegistryContract", "Paxos", "Replication", "Numbering", "Formats", "NumberingLists",
                "Compression", "Workbooks", "Registry", "RegistryHTTP", "TextDecoding",
            ]
        ),
        ("RegistryClient", ["RegistryContract", "Numbering", "Formats"]),
        (
            "Node",
            [
                "Paxos", "Replication", "Numbering", "Formats", "Wire", "Storage", "PeerTransport", "Registry",
                "TextDecoding", "Networks",
            ]
        ),
        (
            "Server",
            [
                "RegistryContract", "Paxos", "Replication", "Numbering", "ENUM", "Wire", "Storage", "PeerTransport",
                "PhoneNumbers", "NumberCertificates", "Places", "GuardedHTTP", "OpenIDConnect", "Notification",
                "Registry", "RegistryHTTP", "RegistryAPI", "RegistryWeb", "Node", "Formats", "Networks", "TextDecoding",
            ]
        ),
        ("RouteServer", ["Numbering", "Formats", "ENUM", "Routing", "CDatagrams", "CE164Zlib", "Networks"]),
        (
            "FileImport",
            [
                "Numbering", "Formats", "NumberingLists", "Compression", "TextDecoding", "Workbooks",
            ]
        ),
        (
            "Commands",
            [
                "CPublishedTables", "RegistryContract", "Numbering", "NumberingLists", "NumberCertificates", "Formats",
                "RegistryClient", "Workbooks", "FileImport", "TextDecoding",
            ]
        ),
        (
            "Bench",
            [
                "RegistryContract", "Paxos", "Replication", "Numbering", "Formats", "Simulation", "Wire", "Storage",
                "PeerTransport", "ENUM", "Routing", "RouteServer", "Registry", "RegistryClient", "Node", "Commands",
            ]
        ),
        (
            "e164",
            [
                "RegistryContract", "Numbering", "Formats", "Simulation", "RegistryClient", "Node", "Server",
                "RouteServer", "Commands", "Bench", "TextDecoding", "CJemalloc",
            ]
        ),
    ]

    static var own: Set<String> {
        Set((core + above).map(\.module)).union([
            "CRocksDB", "CTableCheck", "CPhoneNumber", "CE164Zlib", "CCurl", "CDatagrams", "CPlaceData",
            "CConsoleFiles",
            "CPublishedTables", "CExpat", "CICU", "CZip", "CZxcvbn", "CJemalloc",
        ])
    }

    @Test("The core imports only the standard library and what its row lists", arguments: core.map(\.module))
    func coreIsPure(module: String) throws {
        let may = try #require(ImportTests.core.first { $0.module == module }).may
        let files = Tree.module(module)
        #expect(!files.isEmpty)
        for file in files {
            let excess = try Tree.imports(file).subtracting(may)
            #expect(excess.isEmpty, "\(file) imports \(excess.sorted())")
        }
    }

    @Test("Imports between our modules go in the direction of the architecture", arguments: above.map(\.module))
    func importsGoUpward(module: String) throws {
        let may = try #require(ImportTests.above.first { $0.module == module }).may
        let files = Tree.module(module)
        #expect(!files.isEmpty)
        for file in files {
            let excess = try Tree.imports(file).intersection(ImportTests.own).subtracting(may)
            #expect(excess.isEmpty, "\(file) imports \(excess.sorted())")
        }
    }

    @Test("Every module of the package has its row in the table")
    func everyModuleIsListed() throws {
        #expect(Set(Tree.modules.keys) == ImportTests.own)
    }
}
