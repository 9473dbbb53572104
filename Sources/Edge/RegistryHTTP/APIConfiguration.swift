import Formats
import Numbering
import Paxos
import Registry
import RegistryContract
import Replication

/// The settings and dependencies, other than the registry, that the API and the console share.
public struct APIConfiguration: Sendable {
    /// Returns the numbering plans and the home country, which can change at any time.
    package var numbering: @Sendable () -> NumberingPolicy = { NumberingPolicy() }
    /// Returns whether this node has a record of a number.
    private var isRecorded: @Sendable (TelephoneNumber) -> Bool = { _ in false }
    /// The country that the current request asks to be read in, which takes the place of the home country.
    @TaskLocal package static var pinnedCountry: NumberingPlan?
    /// The country of an import, which takes the place of both.
    private var country: NumberingPlan?
    /// Returns the cluster's current members. The status of each member comes from the registry instead.
    public var members: @Sendable () -> [ClusterMember]
    /// The monotonic clock that the replica uses. If `nil`, the API omits the time since each peer was last heard from.
    public var moment: (@Sendable () -> Moment)?
    /// More lines for `/metrics`, in Prometheus text format.
    public var additionalMetrics: @Sendable () async -> String
    /// The current expiration times of the node's certificates.
    public var certificates: @Sendable () -> [CertificateTerm] = { [] }
    /// Whether the CA that issued the node's certificate made a signature.
    public var isSignedByCA: @Sendable (_ statement: [UInt8], _ signature: [UInt8]) -> Bool = { _, _ in false }
    /// The proxies that are trusted to report client addresses.
    public var proxies = TrustedProxies.nobody
    /// The URL of the load balancer in front of this node, if there is one.
    public var publicURL: String?
    /// The maximum size of an ordinary request body, in bytes.
    public var bodyLimit = 64 << 10
    /// The maximum size of an order or another long list, in bytes.
    public var bulkBodyLimit = 8 << 20
    /// The cluster's ID, by which route servers and other followers notice that a backup was restored.
    public var cluster = ""
    package var clusterID: String? { cluster.isEmpty ? nil : cluster }
    /// Returns the addresses of the processes that run a copy of a peer's store.
    package var clones: @Sendable () -> [NodeID: String] = { [:] }
    /// Returns whether the peers refuse this process because another one runs its store.
    package var isClone: @Sendable () -> Bool = { false }
    public var streams = StreamSettings()
    /// The limiter for concurrent streams and downloads, shared by the API and the console.
    package var streamSlots = StreamSlots()
    /// The threads and the limits for uploads, shared by the API and the console.
    package var uploads = Uploads()
    /// This node's imports, shared by the API and the console.
    package var imports = ImportJobs()
    /// The numbers of the orders in progress. One carrier's half keeps the largest window for bulk work nearly full.
    package var orderQueue: RequestQueue = RequestQueue(limit: 60_000, waitingLimit: 256, timeout: .seconds(15))

    public init(
        members: @escaping @Sendable () -> [ClusterMember] = { [] },
        moment: (@Sendable () -> Moment)? = nil,
        additionalMetrics: @escaping @Sendable () async -> String = { "" }
    ) {
        self.members = members
        self.moment = moment
        self.additionalMetrics = additionalMetrics
    }

    /// Why the node can't commit changes, or `nil` if it can. An expired certificate is the cause of whatever else the
    /// node would report.
    package func problem(of records: Records) -> String? {
        guard let problem = records.readiness.problem else { return nil }
        let isExpired = certificates().contains { $0.use == .node && $0.daysLeft(now: records.now) < 0 }
        return isExpired ? "this node's certificate has expired, so other nodes reject it" : problem
    }

    /// Sends a client to another node, and says why.
    package func notReady(_ records: Records) -> Problem {
        Problem(
            .notReady,
            "Retry on another node, because \(problem(of: records) ?? "this node is still catching up")."
        )
    }

    /// The redirect URIs that a carrier configures at its identity provider: the load balancer's, and one per node.
    package var providerReturnAddresses: [String] {
        ([publicURL] + members().map(\.api)).compactMap(\.self).map {
            ($0.hasSuffix("/") ? String($0.dropLast()) : $0) + ProviderRoundTrip.returnPath
        }
    }

    /// Returns this configuration, reading numbers by a registry's plans and home country.
    package func following(_ registry: Registry) -> APIConfiguration {
        var configuration = self
        let records = registry.records
        configuration.numbering = {
            var numbering = records.tables.policy.numbering
            if let plan = Self.pinnedCountry { numbering.homeCountry = plan.country }
            return numbering
        }
        configuration.isRecorded = { records.hasRecord(of: $0) }
        return configuration
    }

    /// Returns this configuration, reading numbers without a country code in the given country, if there is one.
    package func reading(in plan: NumberingPlan?) -> APIConfiguration {
        var configuration = self
        configuration.country = plan ?? country
        return configuration
    }

    package var reader: NumberReader { readers() }

    /// Makes readers with the plans of this moment, for work that goes on in several tasks.
    var readers: @Sendable () -> NumberReader {
        let numbering = numbering()
        return { [plans = numbering.plans, home = country ?? numbering.homePlan, isRecorded] in
            NumberReader(plans: plans, home: home, isRecorded: isRecorded)
        }
    }
}

/// A node as it is listed in the cluster's configuration.
public struct ClusterMember: Hashable, Sendable {
    public var id: NodeID
    /// The node's client URL, such as `http://127.0.0.1:8441`, or `nil` if unknown.
    public var api: String?
    /// The name of the node's operator, or `nil` if unknown.
    public var name: String?
    public var isVoter: Bool

    public init(id: NodeID, api: String? = nil, name: String? = nil, isVoter: Bool = true) {
        self.id = id
        self.isVoter = isVoter
        self.api = api
        self.name = name
    }
}
