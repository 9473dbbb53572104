import Hummingbird
import Logging
import Registry
import RegistryHTTP

/// The server-rendered web console for the public, subscribers, carriers and administrators.
public enum RegistryWeb {
    /// Serves the API and the console on one address. Paths outside the API go to the console.
    public static func responder(
        api: any HTTPResponder<APIRequestContext>,
        registry: Registry,
        configuration: WebConfiguration,
        logger: Logger
    ) -> SiteResponder {
        let site = Site(registry: registry, configuration: configuration, logger: logger)
        let router = Router(context: APIRequestContext.self, options: .autoGenerateHeadEndpoints)
        router.add(middleware: ErrorPages(site: site))
        for (route, dryRun) in zip(routes(site, registry), routes(site, registry.dryRun())) {
            let responder = PageResponder(route: Confirmation.asking(before: route, dryRun: dryRun), site: site)
            router.on(RouterPath(route.path), method: route.method, responder: responder)
        }
        return SiteResponder(api: api, pages: router.buildResponder(), site: site)
    }

    /// Every page and form, each with the parts of the registry that it needs.
    package static func routes(_ site: Site, _ registry: Registry) -> [PageRoute] {
        let number = NumberPages(numbers: registry.numbers)
        let ocns = OCNPages(
            ocns: registry.ocns,
            blocks: registry.blocks,
            certificates: registry.certificates,
            identityProviders: registry.identityProviders
        )
        let profile = ProfilePages(sessions: registry.sessions, accounts: registry.accounts)
        let company = CompanyLogInPages(sessions: registry.sessions)
        let orders = OrderPages(orders: registry.orders)
        let port = PortPage(numbers: registry.numbers, portOrders: registry.portOrders, queue: registry.portQueue)
        let search = SiteSearch(
            freeNumbers: registry.freeNumbers,
            numbers: registry.numbers,
            portQueue: registry.portQueue
        )
        let forEverybody: [[PageRoute]] = [
            HomePages(changes: registry.changes).routes,
            LookUpPages(list: LookUpListPages(numbers: registry.numbers), search: search).routes,
            FindPages(freeNumbers: registry.freeNumbers, orderPages: orders).routes,
            HelpPages().routes,
            CountryPages().routes,
            PickerPages().routes,
            DraftPages().routes,
            CheckPages(places: registry.places).routes,
            SubscriptionPages(sessions: registry.sessions, accounts: registry.accounts, page: number).routes,
        ]
        let forPeople: [[PageRoute]] = [
            LogInPages(sessions: registry.sessions, company: company).routes,
            company.routes,
            PasswordPages(accounts: registry.accounts).routes,
            profile.routes,
            DashboardPages(
                queue: registry.portQueue,
                numbers: registry.numbers,
                blockRequests: registry.blockRequests,
                hooks: registry.hooks,
                changes: registry.changes,
                blocks: registry.blocks,
                companies: CompanyNews(cluster: registry.cluster)
            ).routes,
            PasskeyPages(sessions: registry.sessions, profile: profile).routes,
            ProgramPages(sessions: registry.sessions).routes,
        ]
        let forCarriers: [[PageRoute]] = [
            HoldingsPages(numbers: registry.numbers).routes,
            HoldingsActionPages(orderPages: orders, list: HoldingsPages(numbers: registry.numbers)).routes,
            number.routes,
            NumberActionPages(numbers: registry.numbers, accounts: registry.accounts, page: number).routes,
            BlockPages(numbers: registry.numbers, blocks: registry.blocks, orderPages: orders).routes,
            orders.routes,
            JobPages(orders: registry.orders).routes,
            ImportPages(registry: registry)
                .routes,
            ReportPages(reports: registry.reports).routes,
            ActivityPages().routes,
            DisconnectionPages(reports: registry.reports).routes,
            KeyPages(apiKeys: registry.apiKeys).routes,
            ErasurePages(erasures: registry.erasures, dryRun: registry.dryRun().erasures).routes,
            HookPages(hooks: registry.hooks).routes,
            FieldPages(fields: registry.records.customFields).routes,
            AccountPages(accounts: registry.accounts).routes,
            DeparturePages(registry: registry).routes,
            PortPages(queue: registry.portQueue).routes,
            port.routes,
            PortInPages(portOrders: registry.portOrders).routes,
            PortStepPages(page: port, numberPage: number).routes,
            PortReversalPages(reversals: registry.portReversals, dryRun: registry.dryRun().portReversals).routes,
            NumberPortPages(ports: registry.ports, page: number).routes,
            ContactPages(accounts: registry.accounts, page: number).routes,
            BlockRequestPages(
                blockRequests: registry.blockRequests,
                freeNumbers: registry.freeNumbers,
                reports: registry.reports
            ).routes,
            CustomerPages(
                customers: registry.customers,
                numbers: registry.numbers,
                ports: registry.ports,
                people: CustomerPeoplePages(customers: registry.customers, accounts: registry.accounts)
            ).routes,
            OwnNumbersPages(numbers: registry.numbers, ports: registry.ports, orderPages: orders).routes,
        ]
        let forAdministrators: [[PageRoute]] = [
            ocns.routes,
            OCNCertificatePages(page: ocns).routes,
            IdentityProviderPages(page: ocns).routes,
            AreaCodePages(areaCodes: registry.areaCodes).routes,
            MergerPages(mergers: registry.mergers, dryRun: registry.dryRun().mergers).routes,
            ClusterPages(changes: registry.changes, nodes: registry.nodes, forks: registry.forks).routes,
            PolicyPages(policies: registry.policies, dryRun: registry.dryRun().policies).routes,
            CompanyPages(companies: registry.companies, proposals: registry.proposals).routes,
            MessagePages(messages: registry.messages).routes,
            OutboxPages(messages: registry.messages).routes,
            ExperimentPages(numbers: registry.numbers, freeNumbers: registry.freeNumbers).routes,
        ]
        let pages = [forEverybody, forPeople, forCarriers, forAdministrators].flatMap { $0.flatMap(\.self) }
        let demo = DemoPages(
            sessions: registry.sessions,
            accounts: registry.accounts,
            freeNumbers: registry.freeNumbers
        )
        return pages + AssetPages(site: site).routes + (site.configuration.demo == nil ? [] : demo.routes)
    }
}
