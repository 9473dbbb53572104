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
        for (handler, dryRun) in zip(handlers(site, registry), handlers(site, registry.dryRun())) {
            let responder = PageResponder(handler: Confirmation.asking(before: handler, dryRun: dryRun), site: site)
            router.on(RouterPath(handler.path), method: handler.method, responder: responder)
        }
        return SiteResponder(api: api, pages: router.buildResponder(), site: site)
    }

    /// Every page and form, each with the parts of the registry that it needs.
    package static func handlers(_ site: Site, _ registry: Registry) -> [PageHandler] {
        let number = NumberPages(numbers: registry.numbers)
        let ocns = OCNPages(
            ocns: registry.ocns,
            blocks: registry.blocks,
            certificates: registry.certificates,
            identityProviders: registry.identityProviders
        )
        let profile = ProfilePages(sessions: registry.sessions, accounts: registry.accounts)
        let company = CompanyLogInPages(sessions: registry.sessions)
        let jobs = BulkPages(jobs: registry.jobs)
        let port = PortPage(numbers: registry.numbers, portOrders: registry.portOrders, queue: registry.portQueue)
        let search = SiteSearch(
            freeNumbers: registry.freeNumbers,
            numbers: registry.numbers,
            portQueue: registry.portQueue
        )
        let forEverybody: [[PageHandler]] = [
            HomePages(changes: registry.changes).handlers,
            LookUpPages(list: LookUpListPages(numbers: registry.numbers), search: search).handlers,
            FindPages(freeNumbers: registry.freeNumbers, bulkPages: jobs).handlers,
            HelpPages().handlers,
            CountryPages().handlers,
            PickerPages().handlers,
            DraftPages().handlers,
            CheckPages(places: registry.places).handlers,
            SubscriptionPages(sessions: registry.sessions, accounts: registry.accounts, page: number).handlers,
        ]
        let forPeople: [[PageHandler]] = [
            LogInPages(sessions: registry.sessions, company: company).handlers,
            company.handlers,
            PasswordPages(accounts: registry.accounts).handlers,
            profile.handlers,
            DashboardPages(
                queue: registry.portQueue,
                numbers: registry.numbers,
                blockRequests: registry.blockRequests,
                hooks: registry.hooks,
                changes: registry.changes,
                blocks: registry.blocks,
                companies: CompanyNews(cluster: registry.cluster)
            ).handlers,
            PasskeyPages(sessions: registry.sessions, profile: profile).handlers,
            ProgramPages(sessions: registry.sessions).handlers,
        ]
        let forCarriers: [[PageHandler]] = [
            HoldingsPages(numbers: registry.numbers).handlers,
            HoldingsActionPages(bulkPages: jobs, list: HoldingsPages(numbers: registry.numbers)).handlers,
            number.handlers,
            NumberActionPages(numbers: registry.numbers, accounts: registry.accounts, page: number).handlers,
            BlockPages(numbers: registry.numbers, blocks: registry.blocks, bulkPages: jobs).handlers,
            jobs.handlers,
            JobPages(jobs: registry.jobs).handlers,
            ImportPages(registry: registry)
                .handlers,
            ReportPages(reports: registry.reports).handlers,
            ActivityPages().handlers,
            DisconnectionPages(reports: registry.reports).handlers,
            KeyPages(apiKeys: registry.apiKeys).handlers,
            ErasurePages(erasures: registry.erasures, dryRun: registry.dryRun().erasures).handlers,
            HookPages(hooks: registry.hooks).handlers,
            FieldPages(fields: registry.records.customFields).handlers,
            AccountPages(accounts: registry.accounts).handlers,
            DeparturePages(registry: registry).handlers,
            PortPages(queue: registry.portQueue).handlers,
            port.handlers,
            PortInPages(portOrders: registry.portOrders).handlers,
            PortStepPages(page: port, numberPage: number).handlers,
            PortReversalPages(reversals: registry.portReversals, dryRun: registry.dryRun().portReversals).handlers,
            NumberPortPages(ports: registry.ports, page: number).handlers,
            ContactPages(accounts: registry.accounts, page: number).handlers,
            BlockRequestPages(
                blockRequests: registry.blockRequests,
                freeNumbers: registry.freeNumbers,
                reports: registry.reports
            ).handlers,
            CustomerPages(
                customers: registry.customers,
                numbers: registry.numbers,
                ports: registry.ports,
                people: CustomerPeoplePages(customers: registry.customers, accounts: registry.accounts)
            ).handlers,
            OwnNumbersPages(numbers: registry.numbers, ports: registry.ports, bulkPages: jobs).handlers,
        ]
        let forAdministrators: [[PageHandler]] = [
            ocns.handlers,
            OCNCertificatePages(page: ocns).handlers,
            IdentityProviderPages(page: ocns).handlers,
            AreaCodePages(areaCodes: registry.areaCodes).handlers,
            MergerPages(mergers: registry.mergers, dryRun: registry.dryRun().mergers).handlers,
            ClusterPages(changes: registry.changes, nodes: registry.nodes, forks: registry.forks).handlers,
            PolicyPages(policies: registry.policies, dryRun: registry.dryRun().policies).handlers,
            CompanyPages(companies: registry.companies, proposals: registry.proposals).handlers,
            MessagePages(messages: registry.messages).handlers,
            OutboxPages(messages: registry.messages).handlers,
            ExperimentPages(numbers: registry.numbers, freeNumbers: registry.freeNumbers).handlers,
        ]
        let pages = [forEverybody, forPeople, forCarriers, forAdministrators].flatMap { $0.flatMap(\.self) }
        let demo = DemoPages(
            sessions: registry.sessions,
            accounts: registry.accounts,
            freeNumbers: registry.freeNumbers
        )
        return pages + AssetPages(site: site).handlers + (site.configuration.demo == nil ? [] : demo.handlers)
    }
}
