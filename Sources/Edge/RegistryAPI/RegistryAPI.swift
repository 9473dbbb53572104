import HTTPTypes
import Hummingbird
import NIOCore
import Registry
import RegistryContract
import RegistryHTTP

/// The registry's HTTP API: JSON resources under `/v1`, RFC 9457 error responses, and health check endpoints.
public enum RegistryAPI {
    /// Returns a responder that serves the whole API.
    public static func responder(registry: Registry, configuration: APIConfiguration) -> APIResponder {
        let router = Router(context: APIRequestContext.self, options: .autoGenerateHeadEndpoints)
        let (middleware, responders) = endpoints(registry: registry, configuration: configuration)
        let methods = add(responders, behind: middleware, to: router)
        RDAPErrors.addFallback(to: router)
        for (path, own) in methods {
            // The router adds a HEAD handler for every GET handler.
            let allowed = own.contains(.get) ? own + [.head] : own
            let parsed = RouterPath(path)
            for method in MethodNotAllowedResponder.methods where !allowed.contains(method) {
                router.on(parsed, method: method, responder: MethodNotAllowedResponder(allowed: allowed))
            }
        }
        return APIResponder(router: router.buildResponder(), middleware: middleware, responders: responders)
    }

    /// Adds the declared endpoints without the handlers that only refuse. The router must have no handlers yet, because
    /// middleware applies only to handlers that are added later.
    package static func addEndpoints(
        to router: Router<APIRequestContext>,
        registry: Registry,
        configuration: APIConfiguration
    ) {
        let (middleware, responders) = endpoints(registry: registry, configuration: configuration)
        _ = add(responders, behind: middleware, to: router)
    }

    /// Returns each path's methods.
    private static func add(
        _ responders: [EndpointResponder],
        behind middleware: ExchangeMiddleware,
        to router: Router<APIRequestContext>
    ) -> [String: [HTTPRequest.Method]] {
        router.add(middleware: middleware)
        var methods: [String: [HTTPRequest.Method]] = [:]
        for responder in responders {
            for path in responder.handler.paths {
                router.on(RouterPath(path), method: responder.handler.method, responder: responder)
                methods[path, default: []].append(responder.handler.method)
            }
        }
        return methods
    }

    private static func endpoints(registry: Registry, configuration: APIConfiguration) -> (
        ExchangeMiddleware, [EndpointResponder]
    ) {
        let unmeasured = Self.table(registry: registry, configuration: configuration, metrics: RequestMetrics([]))
        let document = OpenAPIController.handler(describing: unmeasured.map(\.endpoint))
        let metrics = RequestMetrics(
            (unmeasured + [document]).flatMap { handler in handler.paths.map { (handler.method, $0) } }
        )
        let table = table(registry: registry, configuration: configuration, metrics: metrics) + [document]
        // The dry-run versions of the handlers, backed by a registry that writes nothing.
        let dryRun =
            Self.table(registry: registry.dryRun(), configuration: configuration, metrics: metrics) + [document]
        let responders = zip(table, dryRun).map {
            EndpointResponder(handler: $0, dryRunHandler: $1, registry: registry, configuration: configuration)
        }
        let refusedNames = RefusedNameLog(records: registry.records, configuration: configuration)
        return (ExchangeMiddleware(metrics: metrics, refusedNames: refusedNames), responders)
    }

    /// Returns every API handler except the handler that serves the OpenAPI document.
    static func table(registry: Registry, configuration: APIConfiguration, metrics: RequestMetrics) -> [Handler] {
        let groups: [[Handler]] = [
            HoldingsController(registry: registry).handlers,
            ExportController(registry: registry).handlers,
            ImportController(registry: registry, configuration: configuration).handlers,
            LookUpController(registry: registry, configuration: configuration).handlers,
            LifeCycleController(registry: registry).handlers,
            PINController(registry: registry).handlers,
            PortController(registry: registry).handlers,

            PortQueueController(registry: registry).handlers,
            PortStepController(registry: registry, configuration: configuration).handlers,
            PortReversalController(registry: registry).handlers,
            RouteController(registry: registry, configuration: configuration).handlers,
            RouteFeedController(registry: registry, configuration: configuration).handlers,
            RDAPController(registry: registry, configuration: configuration).handlers,
            CertificateFileController(registry: registry).handlers,
            NumberController(registry: registry).handlers,
            OrderController(registry: registry, configuration: configuration).handlers,
            ReportController(registry: registry).handlers,
            LogController(registry: registry, configuration: configuration).handlers,
            ChangeController(registry: registry, configuration: configuration).handlers,
            SnapshotController(registry: registry, configuration: configuration).handlers,
            BlockController(registry: registry).handlers,
            AreaCodeController(registry: registry).handlers,
            OCNController(registry: registry, configuration: configuration).handlers,
            MergerController(registry: registry).handlers,
            OCNCertificateController(registry: registry).handlers,
            IdentityProviderController(registry: registry, configuration: configuration).handlers,
            APIKeyController(registry: registry).handlers,
            HookController(registry: registry).handlers,
            PlaceController(registry: registry).handlers,
            BlockRequestController(registry: registry).handlers,
            CustomerController(registry: registry, configuration: configuration).handlers,
            CustomerPINController(registry: registry, configuration: configuration).handlers,
            CustomerProtectionController(registry: registry).handlers,
            AccountController(registry: registry).handlers,
            SessionController(registry: registry).handlers,
            ErasureController(registry: registry).handlers,
            PasswordController(registry: registry).handlers,
            ContactController(registry: registry, configuration: configuration).handlers,
            OutboxController(registry: registry, configuration: configuration).handlers,
            PolicyController(registry: registry).handlers,
            CompanyController(registry: registry, configuration: configuration).handlers,
            ProposalController(registry: registry).handlers,
            CountryController(registry: registry).handlers,
            FieldController(registry: registry).handlers,
            PortInController(registry: registry, configuration: configuration).handlers,
            OperationsController(registry: registry, configuration: configuration, metrics: metrics).handlers,
        ]
        return Array(groups.joined())
    }

    /// Returns the method and path of every handler, for use in tests.
    package static func names(registry: Registry, configuration: APIConfiguration) -> [String] {
        table(registry: registry, configuration: configuration, metrics: RequestMetrics([])).map(\.endpoint.name)
            + [API.v1.cluster.openAPIDocument.details.name]
    }
}
