import ENUM
import Node
import Numbering
import Registry

extension NodeService {
    /// Creates the PowerDNS backend, or returns `nil` if none is configured.
    func openENUM(_ registry: Registry, _ connections: ConnectionTable) throws -> ENUMServer? {
        guard let names = configuration.enum else { return nil }
        let settings = try ENUMSettings(names, configuration, beside: path)
        let backend = RemoteBackend(
            zone: settings.zone,
            nameServer: settings.nameServer,
            signingKey: settings.signingKey,
            directory: RouteDirectory(routes: registry.routes)
        )
        return ENUMServer(socket: settings.socket, backend: backend, connections: connections, logger: logger)
    }
}

/// The registry's routes, for ENUM.
private struct RouteDirectory: ENUMDirectory {
    let routes: Routes

    var isReady: Bool { routes.isReady }

    func entry(of number: TelephoneNumber) -> (route: NumberRoute, reachability: [ReachabilityEntry]) {
        let entry = routes.entry(of: number)
        return (entry.route, entry.reachability)
    }
}
