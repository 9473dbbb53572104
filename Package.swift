// swift-tools-version: 6.2
import PackageDescription

/// What to build: everything by default, or only a part with `E164_SCOPE`, to get the results of a few tests sooner.
/// `core` has no dependencies. `registry` is the core, the registry's rules, and their tests.
let scope: String? = Context.environment["E164_SCOPE"]

/// With `E164_TESTS=NumberingTests,RegistryTests`, only those test targets are compiled.
let chosenTests: [String]? = Context.environment["E164_TESTS"]?.split(separator: ",").map(String.init)

let settings: [SwiftSetting] = [
    .enableUpcomingFeature("ExistentialAny"),
    .enableUpcomingFeature("MemberImportVisibility"),
    .enableUpcomingFeature("NonisolatedNonsendingByDefault"),
]

/// Tests are compiled without optimization, which takes a third of the time. The code under test is optimized.
let testSettings: [SwiftSetting] = settings + [.unsafeFlags(["-Onone"])]

/// A module in the folder of its tier.
func module(
    _ name: String,
    in tier: String,
    _ dependencies: [Target.Dependency] = [],
    exclude: [String] = []
) -> Target {
    .target(
        name: name,
        dependencies: dependencies,
        path: "Sources/\(tier)/\(name)",
        exclude: exclude,
        swiftSettings: settings
    )
}

/// The tests of a module. Set `isOptimized` for tests that do long computations themselves.
func tests(_ name: String, isOptimized: Bool = false, _ dependencies: [Target.Dependency]) -> Target {
    .testTarget(name: name, dependencies: dependencies, swiftSettings: isOptimized ? settings : testSettings)
}

/// A module that only tests use. Set `isOptimized` if it does long computations.
func testSupport(_ name: String, isOptimized: Bool = false, _ dependencies: [Target.Dependency]) -> Target {
    .target(
        name: name,
        dependencies: dependencies,
        path: "Tests/\(name)",
        swiftSettings: isOptimized ? settings : testSettings
    )
}

/// A system library.
func library(_ name: String, pkgConfig: String? = nil, debian package: String) -> Target {
    .systemLibrary(name: name, path: "Sources/Adapters/\(name)", pkgConfig: pkgConfig, providers: [.apt([package])])
}

// MARK: - Packages

/// Use at most one trait each: SwiftPM passes several in a varying order, which rebuilds the package.
let packages: [Package.Dependency] = [
    .package(url: "https://github.com/apple/swift-argument-parser", exact: "1.8.2"),
    .package(url: "https://github.com/apple/swift-asn1", exact: "1.7.4"),
    .package(url: "https://github.com/apple/swift-certificates", exact: "1.21.1"),
    .package(url: "https://github.com/apple/swift-crypto", exact: "4.5.2"),
    .package(url: "https://github.com/apple/swift-http-types", exact: "1.8.0"),
    .package(url: "https://github.com/apple/swift-log", exact: "1.16.2"),
    .package(url: "https://github.com/apple/swift-nio", exact: "2.101.2"),
    .package(url: "https://github.com/apple/swift-nio-extras", exact: "1.35.2"),
    .package(url: "https://github.com/apple/swift-nio-ssl", exact: "2.37.6"),
    .package(url: "https://github.com/apple/swift-protobuf", exact: "1.39.0", traits: []),
    .package(url: "https://github.com/HdrHistogram/hdrhistogram-swift", exact: "0.2.0"),
    .package(url: "https://github.com/hummingbird-project/hummingbird", exact: "2.28.1", traits: ["FullFoundation"]),
    .package(url: "https://github.com/hummingbird-project/swift-mustache", exact: "2.1.1"),
    .package(url: "https://github.com/jpsim/Yams", exact: "6.2.2"),
    .package(url: "https://github.com/swift-server/async-http-client", exact: "1.37.0"),
    .package(url: "https://github.com/swift-server/swift-service-lifecycle", exact: "2.13.0"),
]
let argumentParser: Target.Dependency = .product(name: "ArgumentParser", package: "swift-argument-parser")
let asyncHTTPClient: Target.Dependency = .product(name: "AsyncHTTPClient", package: "async-http-client")
let crypto: Target.Dependency = .product(name: "Crypto", package: "swift-crypto")
let cryptoExtras: Target.Dependency = .product(name: "CryptoExtras", package: "swift-crypto")
let httpTypes: Target.Dependency = .product(name: "HTTPTypes", package: "swift-http-types")
let hummingbird: Target.Dependency = .product(name: "Hummingbird", package: "hummingbird")
let hummingbirdTesting: Target.Dependency = .product(name: "HummingbirdTesting", package: "hummingbird")
let hummingbirdCore: Target.Dependency = .product(name: "HummingbirdCore", package: "hummingbird")
let hummingbirdTLS: Target.Dependency = .product(name: "HummingbirdTLS", package: "hummingbird")
let logging: Target.Dependency = .product(name: "Logging", package: "swift-log")
let mustache: Target.Dependency = .product(name: "Mustache", package: "swift-mustache")
let nioCore: Target.Dependency = .product(name: "NIOCore", package: "swift-nio")
let nioEmbedded: Target.Dependency = .product(name: "NIOEmbedded", package: "swift-nio")
let nioHTTP1: Target.Dependency = .product(name: "NIOHTTP1", package: "swift-nio")
let nioHTTPTypes: Target.Dependency = .product(name: "NIOHTTPTypes", package: "swift-nio-extras")
let nioHTTPTypesHTTP1: Target.Dependency = .product(name: "NIOHTTPTypesHTTP1", package: "swift-nio-extras")
let nioPosix: Target.Dependency = .product(name: "NIOPosix", package: "swift-nio")
let nioSSL: Target.Dependency = .product(name: "NIOSSL", package: "swift-nio-ssl")
let nioTLS: Target.Dependency = .product(name: "NIOTLS", package: "swift-nio")
let protobuf: Target.Dependency = .product(name: "SwiftProtobuf", package: "swift-protobuf")
let serviceLifecycle: Target.Dependency = .product(name: "ServiceLifecycle", package: "swift-service-lifecycle")
let unixSignals: Target.Dependency = .product(name: "UnixSignals", package: "swift-service-lifecycle")
let swiftASN1: Target.Dependency = .product(name: "SwiftASN1", package: "swift-asn1")
let x509: Target.Dependency = .product(name: "X509", package: "swift-certificates")
let yams: Target.Dependency = .product(name: "Yams", package: "Yams")
let histogram: Target.Dependency = .product(name: "Histogram", package: "hdrhistogram-swift")

// MARK: - Core: pure, standard library only

let core: [Target] = [
    module("Paxos", in: "Core"),
    module("Replication", in: "Core", ["Paxos"]),
    module("Numbering", in: "Core"),
    module("Formats", in: "Core"),
    module("NumberingLists", in: "Core", ["Formats", "Numbering"]),
    module("ENUM", in: "Core", ["Formats", "Numbering"]),
    module("RegistryContract", in: "Core", ["Formats", "Numbering"]),
    module("Routing", in: "Core", ["ENUM", "Formats", "Numbering"]),
    module("Simulation", in: "Core", ["Paxos", "Replication", "Numbering"]),
]
let coreTests: [Target] = [
    tests("PaxosTests", isOptimized: true, ["Paxos", "Replication", "Simulation"]),
    tests("ReplicationTests", isOptimized: true, ["Paxos", "Replication", "Simulation"]),
    tests("NumberingTests", ["Numbering", "Replication"]),
    tests("FormatsTests", isOptimized: true, ["Formats", "Replication"]),
    tests("NumberingListsTests", ["Formats", "Numbering", "NumberingLists"]),
    tests("ENUMTests", ["ENUM", "Formats", "Numbering"]),
    tests("RegistryContractTests", ["RegistryContract", "Formats", "Numbering"]),
    tests("RoutingTests", ["ENUM", "Numbering", "Replication", "Routing"]),
    testSupport("ExhaustiveChecker", isOptimized: true, ["Paxos", "Replication", "Simulation"]),
    tests(
        "SimulationTests",
        isOptimized: true,
        ["ExhaustiveChecker", "Paxos", "Replication", "Numbering", "Simulation"]
    ),
]

// MARK: - Registry: permissions and decisions

let registry: [Target] = [
    module("Wire", in: "Adapters", ["Paxos", "Replication", "Numbering", crypto]),
    .target(
        name: "Registry",
        dependencies: ["Formats", "Paxos", "Replication", "Numbering", "Wire", crypto, cryptoExtras, logging],
        swiftSettings: settings
    ),
    // In-memory registers for the registry and API tests.
    testSupport("RegistryTestSupport", ["Paxos", "Replication", "Numbering", "Wire", "Registry", crypto, logging]),
    tests(
        "RegistryTests",
        ["Paxos", "Replication", "Numbering", "Wire", "Registry", "RegistryTestSupport", logging]
    ),
]

// MARK: - Adapters: one external system each

let adapters: [Target] = [
    library("CRocksDB", debian: "librocksdb-dev"),
    library("CZlib", pkgConfig: "zlib", debian: "zlib1g-dev"),
    library("CExpat", debian: "libexpat1-dev"),
    library("CCurl", pkgConfig: "libcurl", debian: "libcurl4-openssl-dev"),
    .target(
        name: "CPhoneNumber",
        path: "Sources/Adapters/CPhoneNumber",
        linkerSettings: [.linkedLibrary("phonenumber"), .linkedLibrary("geocoding"), .linkedLibrary("icuuc")]
    ),
    .target(name: "CDatagrams", path: "Sources/Adapters/CDatagrams"),
    module("Compression", in: "Adapters", ["CZlib"]),
    module("Workbooks", in: "Adapters", ["CExpat", "Compression", "Formats"]),
    module("Storage", in: "Adapters", ["Paxos", "Replication", "CRocksDB"], exclude: ["DESIGN.md"]),
    module(
        "PeerTransport",
        in: "Adapters",
        [
            "Paxos", "Replication", nioCore, nioPosix, nioHTTP1, nioTLS, nioSSL, x509, swiftASN1, crypto, logging,
            serviceLifecycle,
        ],
        exclude: ["DESIGN.md"]
    ),
    module("PhoneNumbers", in: "Adapters", ["CPhoneNumber", "Numbering"]),
    module("GuardedHTTP", in: "Adapters", ["Numbering", asyncHTTPClient, nioCore, nioHTTP1, nioPosix]),
    module(
        "OpenIDConnect",
        in: "Adapters",
        ["Numbering", "Formats", "GuardedHTTP", asyncHTTPClient, crypto, cryptoExtras, nioCore, nioHTTP1]
    ),
    module("CPlaceData", in: "Adapters", exclude: ["codes.bin", "names.txt"]),
    module("Places", in: "Adapters", ["CPlaceData", "Formats", "Numbering", asyncHTTPClient, nioCore, nioHTTP1]),
    module(
        "Notification",
        in: "Adapters",
        ["Formats", "Numbering", "GuardedHTTP", "CCurl", asyncHTTPClient, crypto, nioCore, nioHTTP1],
        exclude: ["DESIGN.md"]
    ),
    module("NumberCertificates", in: "Adapters", ["Numbering", x509, swiftASN1, crypto, cryptoExtras]),
    // A loopback server that returns the responses that a test specifies and records the requests.
    testSupport("HTTPTestSupport", [hummingbird, hummingbirdCore, httpTypes, logging, nioCore, serviceLifecycle]),
    tests("WireTests", ["Wire", "Paxos", "Replication", "Numbering", protobuf]),
    tests("CompressionTests", ["Compression"]),
    tests("WorkbooksTests", ["Compression", "Formats", "Replication", "Workbooks"]),
    tests("StorageTests", ["Storage"]),
    tests(
        "PeerTransportTests",
        [
            "PeerTransport", "Paxos", "Replication", logging, nioCore, nioPosix, nioHTTP1, nioSSL, serviceLifecycle,
        ]
    ),
    tests("PhoneNumbersTests", ["PhoneNumbers", "Replication"]),
    tests("PlacesTests", ["Places", "Numbering", "HTTPTestSupport", asyncHTTPClient, httpTypes]),
    tests(
        "NotificationTests",
        [
            "Notification", "Numbering", "GuardedHTTP", "HTTPTestSupport", asyncHTTPClient, httpTypes, nioCore, x509,
            swiftASN1, crypto,
        ]
    ),
    tests(
        "OpenIDConnectTests",
        [
            "OpenIDConnect", "GuardedHTTP", "Numbering", "Formats", "HTTPTestSupport", httpTypes, crypto, cryptoExtras,
            nioCore,
        ]
    ),
    tests(
        "NumberCertificatesTests",
        ["NumberCertificates", "Numbering", "Replication", x509, swiftASN1, crypto, cryptoExtras]
    ),
]

// MARK: - Edge: the interfaces for people and programs

let edge: [Target] = [
    module(
        "RegistryHTTP",
        in: "Edge",
        [
            "RegistryContract", "Registry", "Formats", "Numbering", "NumberingLists", "Paxos", "Replication",
            hummingbird, nioCore, logging, httpTypes,
        ]
    ),
    module(
        "RegistryAPI",
        in: "Edge",
        [
            "RegistryContract",
            "Registry", "Formats", "Numbering", "NumberingLists", "ENUM", "Routing", "Compression", "Paxos",
            "Replication", "RegistryHTTP", "Workbooks",
            hummingbird, nioCore, logging, httpTypes, serviceLifecycle,
        ]
    ),
    module("CConsoleFiles", in: "Edge"),
    module(
        "RegistryWeb",
        in: "Edge",
        [
            "RegistryContract",
            "Registry", "RegistryHTTP", "Formats", "Numbering", "NumberingLists", "Compression", "Paxos", "Replication",
            "Workbooks", "CConsoleFiles", hummingbird, mustache, crypto, nioCore, logging, httpTypes, serviceLifecycle,
        ],
        exclude: ["Files"]
    ),
    module(
        "RegistryClient",
        in: "Edge",
        [
            "RegistryContract",
            "Formats", "Numbering", "NumberingLists", "Compression", asyncHTTPClient, nioCore, nioPosix, nioHTTP1,
            nioSSL, "Workbooks",
        ]
    ),
    tests(
        "RegistryAPITests",
        [
            "RegistryContract",
            "Compression", "Formats", "NumberingLists", "Paxos", "Replication", "Numbering", "Registry", "RegistryAPI",
            "RegistryHTTP", "RegistryTestSupport", "Workbooks",
            hummingbird, hummingbirdTesting, httpTypes, nioCore, logging,
        ]
    ),
    tests(
        "RegistryModelTests",
        [
            "Compression", "Formats", "Notification", "Numbering", "Paxos", "Replication", "Registry", "RegistryAPI",
            "RegistryHTTP", "RegistryTestSupport", "Wire", hummingbird, httpTypes, nioCore, nioEmbedded, logging,
        ]
    ),
    tests(
        "RegistryWebTests",
        [
            "Formats", "Paxos", "Replication", "Numbering", "Registry", "RegistryAPI", "RegistryWeb", "Workbooks",
            "RegistryHTTP", "RegistryTestSupport", hummingbird, hummingbirdTesting, httpTypes, nioCore, logging,
        ]
    ),
    tests(
        "RegistryClientTests",
        [
            "RegistryContract",
            "RegistryClient", "Formats", "Numbering", "NumberingLists", "Compression", hummingbird, httpTypes, nioCore,
            logging,
        ]
    ),
]

// MARK: - Program

let program: [Target] = [
    module(
        "Node",
        in: "Program",
        [
            "Formats", "Paxos", "Replication", "Numbering", "Wire", "Storage", "PeerTransport", "Registry",
            httpTypes, hummingbirdCore, yams, logging, crypto, nioCore, nioHTTP1, nioHTTPTypes, nioHTTPTypesHTTP1,
            nioPosix,
        ]
    ),
    module(
        "Server",
        in: "Program",
        [
            "RegistryContract",
            "Node", "Paxos", "Replication", "Numbering", "ENUM", "Wire", "Storage", "PeerTransport", "PhoneNumbers",
            "NumberCertificates", "Places", "Notification", "GuardedHTTP", "OpenIDConnect", "Registry", "RegistryAPI",
            "RegistryHTTP", "RegistryWeb", hummingbird,
            hummingbirdCore, hummingbirdTLS, unixSignals, nioSSL, logging, serviceLifecycle, nioCore, nioPosix,
            nioHTTP1, asyncHTTPClient,
        ]
    ),
    module("CPublishedTables", in: "Program", exclude: ["area-codes.csv", "ocns.csv", "plans"]),
    // Independent of the registry and node: it compiles in parallel with them and is not rebuilt with them.
    module(
        "Commands",
        in: "Program",
        [
            "RegistryContract",
            "RegistryClient", "Formats", "Numbering", "NumberingLists", "NumberCertificates", argumentParser, yams,
            "CPublishedTables", "PhoneNumbers", "Workbooks", crypto, hummingbird, logging,
        ]
    ),
    module(
        "RouteServer",
        in: "Program",
        [
            "Routing", "ENUM", "Formats", "Numbering", "PhoneNumbers", "CDatagrams", "CZlib", asyncHTTPClient, logging,
            nioCore, nioHTTP1, nioPosix, nioSSL, unixSignals,
        ]
    ),
    module(
        "Bench",
        in: "Program",
        [
            "RegistryContract",
            "RouteServer", "Routing", "ENUM",
            "Commands", "Node", "Paxos", "Replication", "Simulation", "Numbering", "Formats", "Wire", "Storage",
            "PeerTransport", "Registry", "RegistryClient", argumentParser, asyncHTTPClient, histogram, hummingbird,
            hummingbirdCore, unixSignals, logging, serviceLifecycle, nioCore, nioHTTP1, nioPosix, nioSSL,
        ]
    ),
    .executableTarget(
        name: "e164",
        dependencies: [
            "RouteServer",
            "Bench", "Commands", "Server", "Node", "RegistryClient", "RegistryContract", "Formats", "Simulation",
            "Numbering",
            argumentParser, logging,
        ],
        path: "Sources/Program/e164",
        swiftSettings: settings
    ),
    tests(
        "NodeTests",
        [
            "Node", "Numbering", "Paxos", "Registry", "Replication", httpTypes, hummingbirdCore, logging, nioCore,
            nioPosix, serviceLifecycle,
        ]
    ),
    tests(
        "ServerTests",
        [
            "Server", "Node", "Paxos", "Registry", "RegistryAPI", "RegistryWeb", "RegistryTestSupport", "ENUM",
            "Numbering", "Formats", "Notification", "GuardedHTTP", "HTTPTestSupport", "Replication", "Wire", httpTypes,
            "RegistryHTTP", logging, nioCore, nioPosix,
        ]
    ),
    tests("RouteServerTests", ["Numbering", "RouteServer", "Routing", nioCore]),
    tests("BenchTests", ["Bench", "Formats", logging]),
    tests(
        "ProcessTests",
        ["Compression", "Paxos", "Replication", "Storage", "Wire", asyncHTTPClient, nioCore, nioHTTP1]
    ),
    tests("TidyTests", []),
]

let targets: [Target] =
    switch scope {
    case "core": core + coreTests
    case "registry": core + registry
    default: core + coreTests + registry + adapters + edge + program
    }

/// The program, and the libraries that other packages can use. A library's dependencies must not have unsafe flags,
/// because SwiftPM rejects those in packages that others depend on.
let products: [Product] = [
    .executable(name: "e164", targets: ["e164"]),
    // `RegistryContract` declares the requests and responses, `Numbering` their values, and `Formats` raw JSON.
    .library(name: "RegistryClient", targets: ["RegistryClient", "RegistryContract", "Formats", "Numbering"]),
]

let package = Package(
    name: "e164.space",
    products: scope == nil ? products : [],
    dependencies: scope == "core" ? [] : packages,
    targets: targets.filter { !$0.isTest || chosenTests?.contains($0.name) ?? true },
    swiftLanguageModes: [.v6]
)
