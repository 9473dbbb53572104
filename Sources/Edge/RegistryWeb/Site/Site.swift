import Hummingbird
import Logging
import Registry
import RegistryHTTP

/// What all pages share: the registry, the templates and the files.
package final class Site: Sendable {
    /// Provides the clock, limits and company names.
    let records: Records
    /// Resolves session tokens to callers.
    let sessions: Sessions
    /// Determines a number's available actions.
    let numbers: Numbers
    /// Determines a port's available actions.
    let ports: Ports
    /// Counts the ports that need the visitor's attention.
    let portQueue: PortQueue
    let portReversals: PortReversals
    /// Says where a number's calls go.
    let routes: Routes
    let mergers: Mergers
    let certificates: Certificates
    /// Counts the block requests that await a decision.
    let blockRequests: BlockRequests
    /// Provides customer names for number lists.
    let customers: Customers
    /// Previews the numbers on the page of a background job.
    let jobs: Jobs
    let log: Log
    /// Tells the demo's checklist which nodes are reachable.
    let changes: Changes
    let configuration: WebConfiguration
    let templates: TemplateLibrary
    let assets: AssetStore
    let streams: StreamGuard
    let largeForms = LargeForms()

    init(registry: Registry, configuration: WebConfiguration, logger: Logger) {
        records = registry.records
        sessions = registry.sessions
        numbers = registry.numbers
        ports = registry.ports
        portQueue = registry.portQueue
        portReversals = registry.portReversals
        routes = registry.routes
        mergers = registry.mergers
        certificates = registry.certificates
        blockRequests = registry.blockRequests
        customers = registry.customers
        (jobs, log) = (registry.jobs, registry.log)
        changes = registry.changes
        self.configuration = configuration
        templates = configuration.templates ?? TemplateLibrary()
        assets = AssetStore(folders: configuration.assetFolders)
        streams = StreamGuard(sessions: registry.sessions, configuration: configuration.api)
        for missing in assets.missing {
            logger.error(
                "A console file is missing, so pages are unstyled. Install the package and restart the node.",
                metadata: ["file": "\(missing.name)", "package": "\(missing.package)"]
            )
        }
    }

    /// Whether the visitor used HTTPS, to this node or to a proxy in front of it.
    func isSecure(_ request: Request, _ context: APIRequestContext) -> Bool {
        configuration.isSecure || context.isSecure(request, through: configuration.api.proxies)
    }

    /// The Content Security Policy, which allows the console's own files and no inline code.
    var contentSecurityPolicy: String {
        let tiles = configuration.tiles?.origin.map { " " + $0 } ?? ""
        return """
            default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:\(tiles); connect-src 'self'; \
            font-src 'self'; manifest-src 'self'; form-action 'self'; frame-ancestors 'none'; base-uri 'none'
            """
    }
}
