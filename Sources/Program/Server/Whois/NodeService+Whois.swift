import Node
import Registry
import RegistryAPI
import RegistryHTTP

extension NodeService {
    /// Creates the whois server, or returns `nil` if none is configured.
    func openWhois(_ registry: Registry, _ connections: ConnectionTable) -> WhoisServer? {
        guard let whois = configuration.whois else { return nil }
        let reading = APIConfiguration().following(registry)
        return WhoisServer(
            host: ListeningHost.address(for: whois.host ?? configuration.api.host),
            port: whois.port,
            answer: WhoisAnswer(directory: registry.directory, configuration: reading),
            connections: connections,
            logger: logger
        )
    }
}
