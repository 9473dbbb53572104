// swift-tools-version: 6.2.3
import PackageDescription

/// `release` or `development` under `scripts/build`, and `nil` in a plain build or in a package that depends on this one.
let build: String? = Context.environment["E164_BUILD"]

/// Only these tests are compiled, named by tier or by target: `E164_TESTS=deep` or `E164_TESTS=NodeTests,ServerTests`.
let chosenTests: [String]? = Context.environment["E164_TESTS"]?.split(separator: ",").map(String.init)

/// The test files that `scripts/test --filter` doesn't need, one path per line.
let leftOut: [Substring] = Context.environment["E164_TESTS_LEFT_OUT"]?.split(separator: "\n") ?? []

/// When a module is optimized, which triples its compile time. Debug builds optimize nothing.
enum Optimization {
    /// Also in the development build, because the demo or the first tier of tests would be slow without it.
    case always
    /// Like `always`, for a module that imports only `once` modules. Both builds give it the same flags, and share it.
    case once
    case inRelease
    /// For code off the hot path. Its `@inlinable` parts are still optimized in the modules that call them.
    case never
}

/// The selections that `scripts/test` runs. `core` is the part of the first tier that `--quick` runs, and
/// `sanitized` is what `--release --sanitize` runs.
enum Tier: String {
    case first, core, system, deep, sanitized
}

@MainActor
func settings(_ optimization: Optimization) -> [SwiftSetting] {
    var settings: [SwiftSetting] = [
        .enableUpcomingFeature("ExistentialAny"),
        .enableUpcomingFeature("MemberImportVisibility"),
        .enableUpcomingFeature("NonisolatedNonsendingByDefault"),
    ]
    // SwiftPM would use the name of the clone's folder, and then clones could not share compiled modules.
    if build != nil { settings.append(.unsafeFlags(["-package-name", "e164"])) }
    if build == "development", optimization != .once { settings.append(.define("DEVELOPMENT")) }
    // Generic and small functions are then specialized and inlined in the modules that call them.
    if build == "release", optimization == .inRelease { settings.append(.unsafeFlags(["-cross-module-optimization"])) }
    if optimization == .never || optimization == .inRelease && build == "development" {
        // Assertions stay off, so that the module behaves as it does when optimized.
        settings.append(.unsafeFlags(["-Onone", "-assert-config", "Release"], .when(configuration: .release)))
    }
    return settings
}

/// Tests compile 10 to 30% faster without the compiler's checks of itself, and without a second pass for their
/// interface, which would expand every `@Test` again.
let quickCompilation: SwiftSetting = .unsafeFlags(
    ["-no-emit-module-separately-wmo", "-Xfrontend", "-disable-llvm-verify", "-Xfrontend", "-sil-verify-none"],
    .when(configuration: .release)
)

/// Swift optimizes only public declarations across modules, unless their module is testable. This is for the hot modules
/// whose declarations are `package` because the client's library would otherwise export them.
let inlinedAcrossModules: [SwiftSetting] = build == "release" ? [.unsafeFlags(["-enable-testing"])] : []

/// A module in the folder of its layer.
@MainActor
func module(
    _ name: String,
    in layer: String,
    optimized: Optimization = .inRelease,
    _ dependencies: [Target.Dependency] = [],
    exclude: [String] = [],
    flags: [SwiftSetting] = []
) -> Target {
    .target(
        name: name,
        dependencies: dependencies,
        path: "Sources/\(layer)/\(name)",
        exclude: exclude,
        packageAccess: build == nil,
        swiftSettings: settings(optimized) + flags
    )
}

/// The tests of a module, or `nil` if they are not chosen. Optimize only tests that do long computations themselves.
@MainActor
func tests(
    _ folder: String,
    in tiers: [Tier],
    optimized: Optimization = .never,
    _ dependencies: [Target.Dependency]
) -> Target? {
    let path: String = "Tests/\(folder)"
    let name = String(folder.drop { $0 != "/" }.dropFirst())
    guard chosenTests?.contains(where: ([name] + tiers.map(\.rawValue)).contains) ?? true else { return nil }
    return .testTarget(
        name: name,
        dependencies: dependencies + ["CTestWidth", "TestTiers"],
        path: path,
        exclude: leftOut.filter { $0.hasPrefix(path + "/") }.map { String($0.dropFirst(path.count + 1)) },
        packageAccess: build == nil,
        swiftSettings: settings(optimized) + [quickCompilation]
    )
}

/// A module that only tests use.
@MainActor
func testSupport(_ name: String, optimized: Optimization = .never, _ dependencies: [Target.Dependency]) -> Target {
    .target(
        name: name,
        dependencies: dependencies,
        path: "Tests/Support/\(name)",
        packageAccess: build == nil,
        swiftSettings: settings(optimized)
    )
}

/// A system library.
func library(_ name: String, pkgConfig: String? = nil, debian package: String) -> Target {
    .systemLibrary(name: name, path: "Sources/Adapters/\(name)", pkgConfig: pkgConfig, providers: [.apt([package])])
}

// MARK: - Packages

/// A package that the client library needs. Its users choose the version, and `scripts/build` takes the tested one.
@MainActor
func clientPackage(url: String, from oldest: Version, tested: Version) -> Package.Dependency {
    build == nil ? .package(url: url, from: oldest) : .package(url: url, exact: tested)
}

/// Use at most one trait each: SwiftPM passes several in a varying order, which rebuilds the package.
let packages: [Package.Dependency] = [
    clientPackage(url: "https://github.com/apple/swift-algorithms", from: "1.2.0", tested: "1.2.1"),
    .package(url: "https://github.com/apple/swift-argument-parser", exact: "1.8.2"),
    .package(url: "https://github.com/apple/swift-asn1", exact: "1.7.4"),
    .package(url: "https://github.com/apple/swift-certificates", exact: "1.21.1"),
    .package(url: "https://github.com/apple/swift-collections", exact: "1.6.0"),
    .package(url: "https://github.com/apple/swift-crypto", exact: "4.5.2"),
    .package(url: "https://github.com/apple/swift-http-types", exact: "1.8.0"),
    .package(url: "https://github.com/apple/swift-log", exact: "1.16.2"),
    clientPackage(url: "https://github.com/apple/swift-nio", from: "2.81.0", tested: "2.101.2"),
    .package(url: "https://github.com/apple/swift-nio-extras", exact: "1.35.2"),
    clientPackage(url: "https://github.com/apple/swift-nio-ssl", from: "2.30.0", tested: "2.37.6"),
    .package(url: "https://github.com/apple/swift-protobuf", exact: "1.39.0", traits: []),
    .package(url: "https://github.com/apple/swift-system", exact: "1.8.1"),
    .package(url: "https://github.com/HdrHistogram/hdrhistogram-swift", exact: "0.2.0"),
    .package(url: "https://github.com/hummingbird-project/hummingbird", exact: "2.28.1", traits: ["FullFoundation"]),
    .package(url: "https://github.com/hummingbird-project/swift-mustache", exact: "2.1.1"),
    .package(url: "https://github.com/jpsim/Yams", exact: "6.2.2"),
    clientPackage(url: "https://github.com/swift-server/async-http-client", from: "1.26.0", tested: "1.37.0"),
    .package(url: "https://github.com/swift-server/swift-service-lifecycle", exact: "2.13.0"),
    .package(url: "https://github.com/vapor/jwt-kit", exact: "5.7.1"),
]

/// The packages that those depend on, each with its tested version and any one of its products. Only the scripts fix
/// these versions, so that the client library's users can choose theirs.
let indirect: [(name: String, tested: Version, product: String)] = [
    ("swift-async-algorithms", "1.1.4", "AsyncAlgorithms"),
    ("swift-atomics", "1.3.0", "Atomics"),
    ("swift-configuration", "1.4.0", "Configuration"),
    ("swift-distributed-tracing", "1.7.3", "Tracing"),
    ("swift-http-structured-headers", "1.7.0", "RawStructuredFieldValues"),
    ("swift-metrics", "2.13.0", "Metrics"),
    ("swift-nio-http2", "1.46.0", "NIOHTTP2"),
    ("swift-nio-transport-services", "1.28.0", "NIOTransportServices"),
    ("swift-numerics", "1.1.1", "RealModule"),
    ("swift-service-context", "1.5.1", "ServiceContextModule"),
]
let pins: [Package.Dependency] = (build == nil ? [] : indirect).map {
    .package(
        url: "https://github.com/apple/\($0.name)",
        exact: $0.tested,
        traits: $0.name == "swift-configuration" ? [] : [.defaults]
    )
}
/// SwiftPM warns about a package that no target names. The condition never holds, so nothing more is built.
let pinnedProducts: [Target.Dependency] = (build == nil ? [] : indirect).map {
    .product(name: $0.product, package: $0.name, condition: .when(platforms: [.wasi]))
}

let algorithms: Target.Dependency = .product(name: "Algorithms", package: "swift-algorithms")
let argumentParser: Target.Dependency = .product(name: "ArgumentParser", package: "swift-argument-parser")
let asyncHTTPClient: Target.Dependency = .product(name: "AsyncHTTPClient", package: "async-http-client")
let crypto: Target.Dependency = .product(name: "Crypto", package: "swift-crypto")
let cryptoExtras: Target.Dependency = .product(name: "CryptoExtras", package: "swift-crypto")
let heap: Target.Dependency = .product(name: "HeapModule", package: "swift-collections")
let httpTypes: Target.Dependency = .product(name: "HTTPTypes", package: "swift-http-types")
let hummingbird: Target.Dependency = .product(name: "Hummingbird", package: "hummingbird")
let hummingbirdTesting: Target.Dependency = .product(name: "HummingbirdTesting", package: "hummingbird")
let hummingbirdCore: Target.Dependency = .product(name: "HummingbirdCore", package: "hummingbird")
let hummingbirdTLS: Target.Dependency = .product(name: "HummingbirdTLS", package: "hummingbird")
let jwtKit: Target.Dependency = .product(name: "JWTKit", package: "jwt-kit")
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
let system: Target.Dependency = .product(name: "SystemPackage", package: "swift-system")
let x509: Target.Dependency = .product(name: "X509", package: "swift-certificates")
let yams: Target.Dependency = .product(name: "Yams", package: "Yams")
let histogram: Target.Dependency = .product(name: "Histogram", package: "hdrhistogram-swift")

// MARK: - Core: no I/O, clock or randomness

let core: [Target?] = [
    module("Paxos", in: "Core", optimized: .once),
    module("Replication", in: "Core", optimized: .once, ["Paxos"]),
    module("Numbering", in: "Core", [algorithms], flags: inlinedAcrossModules),
    module("Formats", in: "Core", optimized: .once),
    module("NumberingLists", in: "Core", ["Formats", "Numbering", algorithms], flags: inlinedAcrossModules),
    module("ENUM", in: "Core", ["Formats", "Numbering"]),
    module("RegistryContract", in: "Core", ["Formats", "Numbering"]),
    module("Routing", in: "Core", ["ENUM", "Formats", "Numbering", algorithms]),
    module("Simulation", in: "Core", optimized: .always, ["Paxos", "Replication", "Numbering", heap, algorithms]),
    .target(name: "CTestWidth", path: "Tests/Support/CTestWidth", publicHeadersPath: "."),
    testSupport("TestTiers", []),
    tests("Core/PaxosTests", in: [.first, .core], ["ExhaustiveChecker", "Paxos", "Replication", "Simulation"]),
    tests("Core/ReplicationTests", in: [.first, .core, .deep], ["Paxos", "Replication", "Simulation"]),
    tests("Core/NumberingTests", in: [.first, .core, .deep, .sanitized], ["Numbering", "Replication"]),
    tests("Core/FormatsTests", in: [.first, .core, .sanitized], ["Formats", "Replication"]),
    tests("Core/NumberingListsTests", in: [.first, .core, .sanitized], ["Formats", "Numbering", "NumberingLists"]),
    tests("Core/ENUMTests", in: [.first, .core, .sanitized], ["ENUM", "Formats", "Numbering"]),
    tests("Core/RegistryContractTests", in: [.first, .core], ["RegistryContract", "Formats", "Numbering"]),
    tests("Core/RoutingTests", in: [.first, .core, .sanitized], ["ENUM", "Numbering", "Replication", "Routing"]),
    testSupport("ExhaustiveChecker", optimized: .always, ["Paxos", "Replication", "Simulation"]),
    tests(
        "Core/SimulationTests",
        in: [.first, .core, .deep],
        optimized: .inRelease,
        ["ExhaustiveChecker", "Paxos", "Replication", "Numbering", "Simulation"]
    ),
]

// MARK: - Registry: permissions and decisions

let registry: [Target?] = [
    module("Wire", in: "Adapters", ["Paxos", "Replication", "Numbering", crypto]),
    .target(
        name: "Registry",
        dependencies: [
            "Formats", "Paxos", "Replication", "Numbering", "Wire", "CZxcvbn", algorithms, crypto, cryptoExtras,
            logging,
        ],
        packageAccess: build == nil,
        swiftSettings: settings(.inRelease)
    ),
    // In-memory registers for the registry and API tests.
    testSupport("RegistryTestSupport", ["Paxos", "Replication", "Numbering", "Wire", "Registry", crypto, logging]),
    tests(
        "Registry/RegistryTests",
        in: [.first],
        ["Paxos", "Replication", "Numbering", "Wire", "Registry", "RegistryTestSupport", logging]
    ),
]

// MARK: - Adapters: one external system each

let adapters: [Target?] = [
    library("CRocksDB", debian: "librocksdb-dev"),
    library("CE164Zlib", pkgConfig: "zlib", debian: "zlib1g-dev"),
    library("CExpat", debian: "libexpat1-dev"),
    library("CZip", pkgConfig: "libzip", debian: "libzip-dev"),
    library("CJemalloc", debian: "libjemalloc-dev"),
    library("CZxcvbn", debian: "libzxcvbn-dev"),
    library("CCurl", pkgConfig: "libcurl", debian: "libcurl4-openssl-dev"),
    .target(
        name: "CPhoneNumber",
        path: "Sources/Adapters/CPhoneNumber",
        linkerSettings: [.linkedLibrary("phonenumber"), .linkedLibrary("geocoding"), .linkedLibrary("icuuc")]
    ),
    .target(name: "CTableCheck", path: "Sources/Adapters/CTableCheck", linkerSettings: [.linkedLibrary("rocksdb")]),
    .target(name: "CICU", path: "Sources/Adapters/CICU", linkerSettings: [.linkedLibrary("icuuc")]),
    .target(name: "CDatagrams", path: "Sources/Adapters/CDatagrams"),
    module("Compression", in: "Adapters", ["CE164Zlib", "CZip", system]),
    module("TextDecoding", in: "Adapters", optimized: .once, ["CICU"]),
    module("Networks", in: "Adapters", [nioCore]),
    module("Workbooks", in: "Adapters", ["CExpat", "Compression", "Formats", "TextDecoding", algorithms]),
    module(
        "Storage",
        in: "Adapters",
        ["Paxos", "Replication", "CRocksDB", "CTableCheck", algorithms, system],
        exclude: ["DESIGN.md"]
    ),
    module(
        "PeerTransport",
        in: "Adapters",
        [
            "Paxos", "Replication", "TextDecoding", nioCore, nioPosix, nioHTTP1, nioTLS, nioSSL, x509, swiftASN1,
            crypto, logging, serviceLifecycle, algorithms, system,
        ],
        exclude: ["DESIGN.md"]
    ),
    module("PhoneNumbers", in: "Adapters", ["CPhoneNumber", "Numbering"]),
    module("GuardedHTTP", in: "Adapters", ["Numbering", "Networks", asyncHTTPClient, nioCore, nioHTTP1, nioPosix]),
    module(
        "OpenIDConnect",
        in: "Adapters",
        optimized: .never,
        ["Numbering", "Formats", "GuardedHTTP", jwtKit, asyncHTTPClient, crypto, nioCore, nioHTTP1]
    ),
    module("CPlaceData", in: "Adapters", exclude: ["codes.bin", "names.txt"]),
    module(
        "Places",
        in: "Adapters",
        ["CPlaceData", "Formats", "GuardedHTTP", "Numbering", algorithms, asyncHTTPClient, nioCore, nioHTTP1]
    ),
    module(
        "Notification",
        in: "Adapters",
        optimized: .never,
        [
            "Formats", "Numbering", "GuardedHTTP", "Networks", "CCurl", nioPosix, asyncHTTPClient, crypto, nioCore,
            nioHTTP1,
        ],
        exclude: ["DESIGN.md"]
    ),
    module(
        "NumberCertificates",
        in: "Adapters",
        optimized: .never,
        ["Numbering", "TextDecoding", x509, swiftASN1, crypto, cryptoExtras]
    ),
    // A loopback server that returns the responses that a test specifies and records the requests.
    testSupport("HTTPTestSupport", [hummingbird, hummingbirdCore, httpTypes, logging, nioCore, serviceLifecycle]),
    testSupport("ProcessTestSupport", ["TestTiers", asyncHTTPClient, nioCore, nioHTTP1]),
    tests("Adapters/WireTests", in: [.system, .sanitized], ["Wire", "Paxos", "Replication", "Numbering", protobuf]),
    tests("Adapters/CompressionTests", in: [.system, .sanitized], ["Compression"]),
    tests(
        "Adapters/WorkbooksTests",
        in: [.system, .deep, .sanitized],
        ["Compression", "Formats", "Replication", "Workbooks"]
    ),
    tests("Adapters/TextDecodingTests", in: [.system, .sanitized], ["TextDecoding"]),
    tests("Adapters/StorageTests", in: [.system, .deep], ["Storage", "Paxos", "Replication"]),
    tests(
        "Adapters/PeerTransportTests",
        in: [.system],
        [
            "PeerTransport", "Paxos", "ProcessTestSupport", "Replication", logging, nioCore, nioPosix, nioHTTP1, nioSSL,
            serviceLifecycle,
        ]
    ),
    tests("Adapters/PhoneNumbersTests", in: [.system], ["PhoneNumbers", "Replication", "Numbering"]),
    tests(
        "Adapters/PlacesTests",
        in: [.system],
        ["Places", "Numbering", "HTTPTestSupport", asyncHTTPClient, httpTypes]
    ),
    tests(
        "Adapters/NotificationTests",
        in: [.system],
        [
            "Notification", "Numbering", "GuardedHTTP", "HTTPTestSupport", "Networks", nioPosix, asyncHTTPClient,
            httpTypes, nioCore, x509, swiftASN1, crypto,
        ]
    ),
    tests(
        "Adapters/OpenIDConnectTests",
        in: [.system],
        [
            "OpenIDConnect", "GuardedHTTP", "Numbering", "Formats", "HTTPTestSupport", "Networks", httpTypes, crypto,
            cryptoExtras, nioCore,
        ]
    ),
    tests(
        "Adapters/NumberCertificatesTests",
        in: [.system],
        ["NumberCertificates", "Numbering", "Replication", x509, swiftASN1, crypto, cryptoExtras]
    ),
]

// MARK: - Edge: the interfaces for people and programs

let edge: [Target?] = [
    module(
        "RegistryHTTP",
        in: "Edge",
        [
            "RegistryContract", "Registry", "Formats", "Numbering", "NumberingLists", "Paxos", "Replication",
            "Networks", "Compression", "TextDecoding", "Workbooks", algorithms, system, hummingbird, nioCore, logging,
            httpTypes,
        ]
    ),
    module(
        "RegistryAPI",
        in: "Edge",
        [
            "RegistryContract", "Registry", "Formats", "Numbering", "NumberingLists", "ENUM", "Routing", "Compression",
            "Paxos", "Replication", "RegistryHTTP", "Workbooks", "TextDecoding", hummingbird, nioCore, logging,
            httpTypes, serviceLifecycle,
        ]
    ),
    module("CConsoleFiles", in: "Edge"),
    module(
        "RegistryWeb",
        in: "Edge",
        optimized: .never,
        [
            "RegistryContract", "Registry", "RegistryHTTP", "Formats", "Numbering", "NumberingLists", "Compression",
            "Paxos", "Replication", "Workbooks", "CConsoleFiles", "TextDecoding", algorithms, hummingbird, mustache,
            crypto,
            nioCore, logging, httpTypes, serviceLifecycle,
        ],
        exclude: ["Files"]
    ),
    module(
        "RegistryClient",
        in: "Edge",
        ["RegistryContract", "Formats", "Numbering", asyncHTTPClient, nioCore, nioPosix, nioHTTP1, nioSSL]
    ),
    // A node that gives the answers that a test specifies.
    testSupport("ClientTestSupport", ["Formats", "RegistryClient", hummingbird, httpTypes, nioCore, logging]),
    tests(
        "Edge/RegistryAPITests",
        in: [.first],
        [
            "RegistryContract", "Compression", "Formats", "NumberingLists", "Paxos", "Replication", "Numbering",
            "Registry", "RegistryAPI", "RegistryHTTP", "RegistryTestSupport", "Wire", "Workbooks", "Routing",
            hummingbird, hummingbirdTesting, httpTypes, nioCore, logging,
        ]
    ),
    tests(
        "Edge/RegistryModelTests",
        in: [.first, .deep],
        [
            "Compression", "Formats", "Notification", "Numbering", "Paxos", "Replication", "Registry", "RegistryAPI",
            "RegistryHTTP", "RegistryTestSupport", "Wire", hummingbird, httpTypes, nioCore, nioEmbedded,
            logging,
        ]
    ),
    tests(
        "Edge/RegistryWebTests",
        in: [.first, .deep],
        [
            "Formats", "Paxos", "Replication", "Numbering", "Registry", "RegistryAPI", "RegistryWeb", "Workbooks",
            "RegistryHTTP", "RegistryTestSupport", hummingbird, hummingbirdTesting, httpTypes, nioCore,
            logging,
        ]
    ),
    tests(
        "Edge/RegistryClientTests",
        in: [.system],
        ["RegistryContract", "ClientTestSupport", "RegistryClient", "Formats", "Numbering", nioHTTP1]
    ),
]

// MARK: - Program

let program: [Target?] = [
    module(
        "Node",
        in: "Program",
        [
            "Formats", "Paxos", "Replication", "Numbering", "Wire", "Storage", "PeerTransport", "Registry",
            "TextDecoding", "Networks", algorithms, system, serviceLifecycle, httpTypes, hummingbirdCore, yams, logging,
            crypto,
            nioCore,
            nioHTTP1, nioHTTPTypes, nioHTTPTypesHTTP1, nioPosix,
        ]
    ),
    module(
        "Server",
        in: "Program",
        [
            "RegistryContract", "Node", "Paxos", "Replication", "Numbering", "ENUM", "Wire", "Storage", "PeerTransport",
            "PhoneNumbers", "NumberCertificates", "Places", "Notification", "GuardedHTTP", "OpenIDConnect", "Registry",
            "RegistryAPI", "RegistryHTTP", "RegistryWeb", "Formats", "Networks", "TextDecoding", httpTypes, hummingbird,
            hummingbirdCore, hummingbirdTLS, unixSignals, nioSSL, logging, serviceLifecycle, nioCore, nioPosix,
            nioHTTP1, asyncHTTPClient,
        ]
    ),
    module("CPublishedTables", in: "Program", exclude: ["area-codes.csv", "ocns.csv", "plans", "regions.tsv"]),
    module(
        "FileImport",
        in: "Program",
        [
            "Formats", "Numbering", "NumberingLists", "Compression", "Workbooks", "TextDecoding", system,
        ]
    ),
    // Independent of the registry and node: it compiles in parallel with them and is not rebuilt with them.
    module(
        "Commands",
        in: "Program",
        optimized: .never,
        [
            "RegistryContract", "RegistryClient", "Formats", "Numbering", "NumberingLists", "NumberCertificates",
            "CPublishedTables", "FileImport", "Workbooks", "TextDecoding", algorithms, unixSignals, argumentParser,
            yams, crypto, system, hummingbird, logging,
        ]
    ),
    module(
        "RouteServer",
        in: "Program",
        [
            "Routing", "ENUM", "Formats", "Numbering", "CDatagrams", "CE164Zlib", "Networks", asyncHTTPClient, logging,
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
            "RouteServer", "Bench", "Commands", "Server", "Node", "RegistryClient", "RegistryContract", "Formats",
            "Simulation", "Numbering", "TextDecoding", "CJemalloc", unixSignals, argumentParser, logging,
        ] + pinnedProducts,
        path: "Sources/Program/e164",
        packageAccess: build == nil,
        swiftSettings: settings(.never)
    ),
    tests(
        "Program/NodeTests",
        in: [.system],
        [
            "Formats",
            "Node", "Numbering", "Paxos", "Registry", "Replication", "Wire", httpTypes, hummingbirdCore, logging,
            nioCore, nioPosix, serviceLifecycle,
        ]
    ),
    tests(
        "Program/ServerTests",
        in: [.system],
        [
            "Server", "Node", "Paxos", "Registry", "RegistryAPI", "RegistryWeb", "RegistryTestSupport", "ENUM",
            "Numbering", "Formats", "Notification", "GuardedHTTP", "HTTPTestSupport", "Replication", "Wire",
            "RegistryHTTP", "Networks", "PeerTransport", httpTypes, logging, nioCore, nioPosix,
        ]
    ),
    tests(
        "Program/FileImportTests",
        in: [.system],
        ["FileImport", "NumberingLists", "Compression"]
    ),
    tests(
        "Program/RouteServerTests",
        in: [.system],
        ["Numbering", "RouteServer", "Routing", "Networks", "ClientTestSupport", nioCore]
    ),
    tests("Program/BenchTests", in: [.system], ["Bench", "Formats", logging]),
    tests("Program/SmokeTests", in: [.first, .system], ["ProcessTestSupport"]),
    tests(
        "Program/ProcessTests",
        in: [.system],
        [
            "ClientTestSupport", "Compression", "Paxos", "ProcessTestSupport", "Replication", "Storage", "Wire",
            asyncHTTPClient, nioCore, nioHTTP1,
        ]
    ),
    tests("Project/TidyTests", in: [.first], []),
]

let package = Package(
    name: "e164.space",
    // Only the client library is meant for macOS.
    platforms: [.macOS(.v15)],
    // SwiftPM adds the `e164` product by itself. If it were listed here, the client library's users would have to
    // resolve the node's dependencies too.
    products: [
        // `RegistryContract` declares the requests and responses, `Numbering` their values, and `Formats` raw JSON.
        .library(name: "RegistryClient", targets: ["RegistryClient", "RegistryContract", "Formats", "Numbering"])
    ],
    dependencies: packages + pins,
    targets: (core + registry + adapters + edge + program).compactMap(\.self),
    swiftLanguageModes: [.v6],
    // Recent releases of RocksDB need this for their headers.
    cxxLanguageStandard: .gnucxx20
)
