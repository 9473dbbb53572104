import HTTPTypes
import Hummingbird
import NIOCore
import Registry
import RegistryContract
import RegistryHTTP

/// The registry's HTTP API: JSON resources under `/v1`, RFC 9457 error responses, and health check endpoints.
public enum RegistryAPI {
    /// Returns a router that serves the whole API, with `ExchangeMiddleware` as the outermost middleware. More routes
    /// can be added afterward.
    public static func router(registry: Registry, configuration: APIConfiguration) -> Router<APIRequestContext> {
        let router = Router(context: APIRequestContext.self, options: .autoGenerateHeadEndpoints)
        addRoutes(to: router, registry: registry, configuration: configuration)
        return router
    }

    /// Adds the API to a router. The router must have no routes yet, because middleware applies only to routes that are
    /// added later.
    public static func addRoutes(
        to router: Router<APIRequestContext>,
        registry: Registry,
        configuration: APIConfiguration
    ) {
        let methods = addEndpoints(to: router, registry: registry, configuration: configuration)
        RDAPErrors.addFallback(to: router)
        for (path, own) in methods {
            // The router adds a HEAD route for every GET route.
            let allowed = own.contains(.get) ? own + [.head] : own
            let parsed = RouterPath(path)
            for method in MethodNotAllowedResponder.methods where !allowed.contains(method) {
                router.on(parsed, method: method, responder: MethodNotAllowedResponder(allowed: allowed))
            }
        }
    }

    /// Adds the declared endpoints without the routes that only refuse, and returns each path's methods.
    @discardableResult
    package static func addEndpoints(
        to router: Router<APIRequestContext>,
        registry: Registry,
        configuration: APIConfiguration
    ) -> [String: [HTTPRequest.Method]] {
        let unmeasured = Self.table(registry: registry, configuration: configuration, metrics: RequestMetrics([]))
        let document = OpenAPIController.route(describing: unmeasured.map(\.endpoint))
        let metrics = RequestMetrics(
            (unmeasured + [document]).flatMap { route in route.paths.map { (route.method, $0) } }
        )
        let table = table(registry: registry, configuration: configuration, metrics: metrics) + [document]
        // The dry-run versions of the routes, backed by a registry that writes nothing.
        let dryRun =
            Self.table(registry: registry.dryRun(), configuration: configuration, metrics: metrics) + [document]
        router.add(middleware: ExchangeMiddleware(metrics: metrics))
        var methods: [String: [HTTPRequest.Method]] = [:]
        for (route, dryRunRoute) in zip(table, dryRun) {
            let responder = RouteResponder(
                route: route,
                dryRunRoute: dryRunRoute,
                records: registry.records,
                callRoutes: registry.routes,
                sessions: registry.sessions,
                configuration: configuration
            )
            for path in route.paths {
                router.on(RouterPath(path), method: route.method, responder: responder)
                methods[path, default: []].append(route.method)
            }
        }
        return methods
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
            PortListController(registry: registry, configuration: configuration).routes,
            PortQueueController(registry: registry).routes,
            PortOrderController(registry: registry, configuration: configuration).routes,
            PortReversalController(registry: registry).routes,
            RouteController(registry: registry, configuration: configuration).routes,
            RouteFeedController(registry: registry, configuration: configuration).routes,
            RDAPController(registry: registry, configuration: configuration).routes,
            CertificateFileController(registry: registry).routes,
            NumberController(registry: registry).routes,
            OrderController(registry: registry, configuration: configuration).routes,
            ReportController(registry: registry).routes,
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
