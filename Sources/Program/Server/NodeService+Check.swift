import Logging
import NIOCore
import Node
import NumberCertificates
import PeerTransport
import Places

extension NodeService {
    /// Reads a configuration and the files it refers to, as startup does. It opens no store or port, so it is safe
    /// while the node is running.
    ///
    /// - Throws: `ConfigurationError`, or `PeerTransportError` if the peer certificates are unusable.
    public static func check(configuration path: String) throws {
        let configuration = try NodeConfiguration.loadForServer(path)
        let logger = Logger(label: "check") { _ in SwiftLogNoOpLogHandler() }
        let budget = try DescriptorBudget(limit: DescriptorBudget.raiseLimit(), cores: System.coreCount)
        let service = NodeService(configuration: configuration, path: path, budget: budget, logger: logger)
        try service.peerFiles.check(clusterID: configuration.cluster, node: configuration.nodeID)
        _ = try service.neededKeys.keyring()
        _ = try service.openAPICertificate()
        _ = try configuration.outgoingProxy()
        _ = try MessageProviders(configuration)
        _ = try configuration.enum.map { try ENUMSettings($0, configuration, beside: path) }
        _ = try NumberCertificateChecker(configuration, beside: path)
        try ListSigner(configuration, beside: path, logger: service.logger).open()
        _ = try PlaceFinder(configuration, logger: logger)
    }
}
