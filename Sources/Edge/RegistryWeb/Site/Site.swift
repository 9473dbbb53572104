import Hummingbird
import Logging
import Mustache
import Registry
import RegistryAPI

/// What all pages share: the registry, the templates and the files.
package final class Site: Sendable {
    /// For clock, bounds and companies' names.
    let records: Records
    /// Who shows a session's token.
    let sessions: Sessions
    /// For the ports that wait for a carrier's answer, which every page of its counts, and for what can be done with a port.
    let ports: Ports
    /// For those that wait for an answer, likewise.
    let portOrders: PortOrders
    /// For customers' names in lists of numbers.
    let customers: Customers
    let configuration: WebConfiguration
    let templates: MustacheLibrary
    let assets: AssetStore
    let streams: StreamGuard

    init(registry: Registry, configuration: WebConfiguration, logger: Logger) throws {
        records = registry.records
        sessions = registry.sessions
        ports = registry.ports
        portOrders = registry.portOrders
        customers = registry.customers
        self.configuration = configuration
        templates = try TemplateLibrary.make()
        assets = AssetStore(folders: configuration.assetFolders)
        streams = StreamGuard(sessions: registry.sessions, configuration: configuration.api)
        for missing in assets.missing {
            logger.error(
                "a file of the console is missing; pages are plain without it: install the package and start again",
                metadata: ["file": "\(missing.name)", "package": "\(missing.package)"]
            )
        }
    }

    /// Whether a visitor came by HTTPS, to this node or to a proxy before it.
    func isSecure(_ request: Request, _ context: APIRequestContext) -> Bool {
        configuration.isSecure || context.isSecure(request, through: configuration.api.proxies)
    }

    /// The header that tells browsers what pages may load: our own files, and nothing that stands in the page itself.
    var contentSecurityPolicy: String {
        let tiles = configuration.tiles?.origin.map { " " + $0 } ?? ""
        return """
            default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:\(tiles); connect-src 'self'; \
            font-src 'self'; manifest-src 'self'; form-action 'self'; frame-ancestors 'none'; base-uri 'none'
            """
    }
}

/// Why the console's own files do not hang together.
public struct WebFilesError: Error, CustomStringConvertible, Sendable {
    public let description: String
}
