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
            // The router adds a HEAD route for every GET route.
            let allowed = own.contains(.get) ? own + [.head] : own
            let parsed = RouterPath(path)
            for method in MethodNotAllowedResponder.methods where !allowed.contains(method) {
                router.on(parsed, method: method, responder: MethodNotAllowedResponder(allowed: allowed))
            }
        }
        return APIResponder(router: router.buildResponder(), middleware: middleware, responders: responders)
    }

    /// Adds the declared endpoints without the routes that only refuse. The router must have no routes yet, because
    /// middleware applies only to routes that are added later.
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
        _ responders: [RouteResponder],
        behind middleware: ExchangeMiddleware,
        to router: Router<APIRequestContext>
    ) -> [String: [HTTPRequest.Method]] {
        router.add(middleware: middleware)
        var methods: [String: [HTTPRequest.Method]] = [:]
        for responder in responders {
            for path in responder.route.paths {
                router.on(RouterPath(path), method: responder.route.method, responder: responder)
                methods[path, default: []].append(responder.route.method)
            }
        }
        return methods
    }

    private static func endpoints(registry: Registry, configuration: APIConfiguration) -> (
        ExchangeMiddleware, [RouteResponder]
    ) {
        let unmeasured = Self.table(registry: registry, configuration: configuration, metrics: RequestMetrics([]))
        let document = OpenAPIController.route(describing: unmeasured.map(\.endpoint))
        let metrics = RequestMetrics(
            (unmeasured + [document]).flatMap { route in route.paths.map { (route.method, $0) } }
        )
        let table = table(registry: registry, configuration: configuration, metrics: metrics) + [document]
        // The dry-run versions of the routes, backed by a registry that writes nothing.
        let dryRun =
            Self.table(registry: registry.dryRun(), configuration: configuration, metrics: metrics) + [document]
        let responders = zip(table, dryRun).map {
            RouteResponder(route: $0, dryRunRoute: $1, registry: registry, configuration: configuration)
        }
        let refusedNames = RefusedNameLog(records: registry.records, configuration: configuration)
        return (ExchangeMiddleware(metrics: metrics, refusedNames: refusedNames), responders)
    }

    /// Returns every API route except the route that serves the OpenAPI document.
    static func table(registry: Registry, configuration: APIConfiguration, metrics: RequestMetrics) -> [Route] {
        let groups: [[Route]] = [
            HoldingsController(registry: registry).routes,
            ExportController(registry: registry).routes,
            ImportController(registry: registry, configuration: configuration).routes,
            LookUpController(registry: registry, configuration: configuration).routes,
            LifeCycleController(registry: registry).routes,
            PINController(registry: registry).routes,
            PortController(registry: registry).routes,

            PortQueueController(registry: registry).routes,
            PortStepController(registry: registry, configuration: configuration).routes,
            PortReversalController(registry: registry).routes,
            RouteController(registry: registry, configuration: configuration).routes,
            RouteFeedController(registry: registry, configuration: configuration).routes,
            RDAPController(registry: registry, configuration: configuration).routes,
            CertificateFileController(registry: registry).routes,
            NumberController(registry: registry).routes,
            OrderController(registry: registry, configuration: configuration).routes,
            ReportController(registry: registry).routes,
            LogController(registry: registry, configuration: configuration).routes,
            ChangeController(registry: registry, configuration: configuration).routes,
            SnapshotController(registry: registry, configuration: configuration).routes,
            BlockController(registry: registry).routes,
            AreaCodeController(registry: registry).routes,
            OCNController(registry: registry, configuration: configuration).routes,
            MergerController(registry: registry).routes,
            OCNCertificateController(registry: registry).routes,
            IdentityProviderController(registry: registry, configuration: configuration).routes,
            APIKeyController(registry: registry).routes,
            HookController(registry: registry).routes,
            PlaceController(registry: registry).routes,
            BlockRequestController(registry: registry).routes,
            CustomerController(registry: registry, configuration: configuration).routes,
            CustomerPINController(registry: registry, configuration: configuration).routes,
            CustomerProtectionController(registry: registry).routes,
            AccountController(registry: registry).routes,
            SessionController(registry: registry).routes,
            ErasureController(registry: registry).routes,
            PasswordController(registry: registry).routes,
            ContactController(registry: registry, configuration: configuration).routes,
            OutboxController(registry: registry, configuration: configuration).routes,
            PolicyController(registry: registry).routes,
            CompanyController(registry: registry, configuration: configuration).routes,
            ProposalController(registry: registry).routes,
            CountryController(registry: registry).routes,
            FieldController(registry: registry).routes,
            PortInController(registry: registry, configuration: configuration).routes,
            OperationsController(registry: registry, configuration: configuration, metrics: metrics).routes,
        ]
        return Array(groups.joined())
    }

    /// Returns the method and path of every route, for use in tests.
    package static func names(registry: Registry, configuration: APIConfiguration) -> [String] {
        table(registry: registry, configuration: configuration, metrics: RequestMetrics([])).map(\.endpoint.name)
            + [API.v1.cluster.openAPIDocument.details.name]
    }
}
