import Hummingbird
import HummingbirdCore
import HummingbirdTLS
import Logging
import NIOCore
import Node
import Numbering
import Paxos
import PeerTransport
import PhoneNumbers
import Registry
import RegistryAPI
import RegistryHTTP
import RegistryWeb
import Replication
import ServiceLifecycle

extension NodeService {
    /// Serves the API and the console on one port.
    func openAPI(
        _ registry: Registry,
        _ imports: ImportJobs,
        _ replica: ReplicaDriver,
        _ peers: PeerTransport,
        _ metrics: NodeMetrics,
        _ connections: ListenerConnections,
        _ gate: ExperimentGate?,
        _ certificates: NodeCertificates,
        _ certificate: APICertificate?,
        on threads: any EventLoopGroup
    ) throws -> any Service {
        var api = apiConfiguration(replica) { await metrics.text + connections.metrics }.following(registry)
        api.streams = StreamSettings(connections: budget.clients)
        api.imports = imports
        api.streamSlots = connections.streams
        api.certificates = { certificates.terms }
        api.clones = { peers.status.reduce(into: [:]) { $0[$1.node] = $1.clone?.description } }
        api.isClone = { peers.status.contains(where: \.refusesAsClone) && !peers.status.contains(where: \.isLinkUp) }
        api.isSignedByCA = { certificates.peers.isSignedByIssuer($0, signature: $1) }
        api.proxies = configuration.api.proxies.flatMap { TrustedProxies($0) } ?? .nobody
        let site = RegistryWeb.responder(
            api: RegistryAPI.responder(registry: registry, configuration: api),
            registry: registry,
            configuration: webConfiguration(api, gate),
            logger: logger
        )
        let clients = ClientChannel(
            connections: connections.api,
            answer: RootResponder(responder: site, logger: logger).answer
        )
        return try server(for: clients, connections.api.limits, certificate, on: threads)
    }

    private func server(
        for clients: ClientChannel,
        _ limits: ConnectionLimits,
        _ certificate: APICertificate?,
        on threads: any EventLoopGroup
    ) throws -> any Service {
        let address = BindAddress.hostname(
            ListeningHost.address(for: configuration.api.host),
            port: configuration.api.port
        )
        let onOpen: @Sendable (any Channel) -> Void = { [logger] channel in
            let address = PeerAddress(channel.localAddress).map { "\($0)" } ?? ""
            logger.notice("API open", metadata: ["address": "\(address)", "connections.limit": "\(limits.count)"])
        }
        guard let certificate else {
            return clients.listening(at: address, limits: limits, on: threads, logger: logger, onOpen: onOpen)
        }
        return try TLSChannel(clients, tlsConfiguration: certificate.tls())
            .listening(at: address, limits: limits, on: threads, logger: logger, onOpen: onOpen)
    }

    /// Returns `nil` if no certificate is configured and clients use plain HTTP.
    func openAPICertificate() throws -> APICertificate? {
        guard let certificate = configuration.api.certificate, let privateKey = configuration.api.privateKey else {
            return nil
        }
        return try APICertificate(
            certificateFile: configuration.resolve(certificate, beside: path),
            keyFile: configuration.resolve(privateKey, beside: path)
        )
    }

    private func apiConfiguration(_ replica: ReplicaDriver, metrics: @escaping @Sendable () async -> String)
        -> APIConfiguration
    {
        var api = APIConfiguration(
            members: {
                // Clients and browsers take their credentials to these addresses, so leave out other companies' nodes.
                let status = replica.status
                let own = (status.latest.member(status.node) ?? status.membership.member(status.node))?.owner?.company
                return status.latest.members.map {
                    ClusterMember(id: $0.node, api: $0.owner?.company == own ? $0.api : nil, isVoter: $0.isVoter)
                }
            },
            moment: { MonotonicClock.now },
            additionalMetrics: metrics
        )
        api.cluster = configuration.cluster
        api.publicURL = configuration.api.publicURL
        return api
    }

    private func webConfiguration(_ api: APIConfiguration, _ gate: ExperimentGate?) -> WebConfiguration {
        var web = WebConfiguration(api: api, isSecure: configuration.api.certificate != nil)
        // The system's libphonenumber can be older than a plan, so what it writes is checked.
        web.national = { number in
            let home = api.numbering().homePlan?.code
            return api.written(
                number,
                as: { PhoneNumberFormatter.national($0, home: home) },
                PhoneNumberFormatter.international
            )
        }
        web.international = { api.written($0, as: PhoneNumberFormatter.international) }
        web.placeName = { PlaceNames.place(of: $0) }
        web.registrar = configuration.registrar.flatMap { OCN($0) }
        web.passkeyDomain = configuration.logIn?.domain
        web.hasOutbox = configuration.development?.outbox ?? false
        if let gate {
            let members = configuration.members.map { (UInt16($0.node), $0.api) }
            web.experiment = NodeExperiment(gate: gate, members: Dictionary(members) { first, _ in first })
        }
        if let folders = configuration.web?.libraries { web.assetFolders = folders }
        web.tiles = configuration.tiles
        web.demo = demo
        return web
    }
}
