import Logging
import Numbering
import Paxos
import Replication
import Wire

/// The registry, which authorizes, decides and proposes changes. The console, API and CLI are front ends to it.
///
/// This type builds and starts the components and makes no decisions itself. Each component depends only on those
/// declared above it. The only state that the components keep is a copy of the small tables (`ReferenceData`) and
/// `KeptCounts`. All other state is in the replicated records, so any node can serve any request.
public final class Registry: Sendable {
    public let records: Records
    public let portOrderBook: PortOrderBook
    public let customers: Customers
    public let numbers: Numbers
    public let ports: Ports
    public let portOrders: PortOrders
    public let portReversals: PortReversals
    public let portQueue: PortQueue
    public let ocns: OCNs
    public let certificates: Certificates
    public let countries: Countries
    public let areaCodes: AreaCodes
    public let blocks: Blocks
    public let blockRequests: BlockRequests
    public let routes: Routes
    public let directory: NumberDirectory
    public let freeNumbers: FreeNumbers
    public let jobs: Jobs
    public let identityProviders: IdentityProviders
    public let apiKeys: APIKeys
    public let sessions: Sessions
    public let accounts: Accounts
    public let erasures: Erasures
    public let mergers: Mergers
    public let reports: Reports
    public let changes: Changes
    public let messages: Messages
    public let hooks: Hooks
    public let cluster: Cluster
    public let nodes: Nodes
    package let forks: Forks
    public let policies: Policies
    package let companies: Companies
    package let admissions: Admissions
    package let proposals: Proposals
    package let log: Log
    public let deactivations: Deactivations
    /// The locations of postal codes.
    package let places: any PlaceDirectory

    private let scheduler: Scheduler
    private let secrets: Secrets
    private let resealer: Resealer

    /// The checks that every command passes. If several refuse it, the first one gives the reason.
    private static let guards: [any WriteGuard] = [
        RouteGuard.Entry(), BoundaryGuard(), SealingGuard(), ClockGuard(), ForkGuard(),
    ]

    /// Creates a registry on top of a node's `registers`.
    ///
    /// `policy` is the node's own, which applies until the cluster has decided one. `audit` runs anti-entropy
    /// checks and `backup` writes backups. `certificates` checks proofs of authority over a number, and `revocation`
    /// signs revocation lists. `identityProviders` contacts carriers' identity providers, `places` locates postal
    /// codes, and `messenger` delivers codes and notices. `clock` is the node's wall clock, and `programs` tells
    /// which program each node runs. `logger` receives the failures of background work. `keyring` has the keys to
    /// the private data of the node's company.
    package convenience init(
        registers: any Registers,
        keyring: Keyring = .empty,
        programs: any NodePrograms = SameProgram(),
        audit: any ClusterAudit = NoAudit(),
        backup: any ClusterBackup = NoBackup(),
        certificates: any NumberCertificateChecking = NoNumberCertificates(),
        revocation: any RevocationListSigning = NoRevocationList(),
        identityProviders: any IdentityProviderAccess = NoIdentityProviders(),
        places: any PlaceDirectory = NoPlaces(),
        policy: ClusterPolicy = ClusterPolicy(),
        limits: RegistryLimits = RegistryLimits(),
        clock: @escaping @Sendable () -> Timestamp,
        identifiers: IdentifierSource = .system,
        messenger: any Messenger = NoMessenger(),
        hasher: PasswordHasher = PasswordHasher(),
        logger: Logger? = nil
    ) {
        let (tables, forks) = (ReferenceData(policy: policy), ForkTable())
        self.init(
            records: Records(
                registers: SealedRegisters(registers, keyring: keyring, tables: tables, forks: forks),
                stored: registers,
                guards: Self.guards,
                keyring: keyring,
                forks: forks,
                programs: programs,
                tables: tables,
                limits: limits,
                identifiers: identifiers,
                clock: clock
            ),
            scheduler: Scheduler(logger: logger),
            audit: audit,
            backup: backup,
            certificates: certificates,
            revocation: revocation,
            identityProviders: identityProviders,
            places: places,
            messenger: messenger,
            hasher: hasher
        )
    }

    private init(
        records: Records,
        scheduler: Scheduler,
        original: Registry? = nil,
        audit: any ClusterAudit,
        backup: any ClusterBackup,
        certificates: any NumberCertificateChecking,
        revocation: any RevocationListSigning,
        identityProviders access: any IdentityProviderAccess,
        places: any PlaceDirectory,
        messenger: any Messenger,
        hasher: PasswordHasher
    ) {
        self.records = records
        self.scheduler = scheduler
        self.places = places
        secrets = Secrets(records: records, hasher: hasher)
        let ended = EndedCertificates(records: records, checker: certificates)
        self.certificates = Certificates(records: records, ended: ended, checker: certificates, signer: revocation)
        // A dry run sees the state of the registry that it stands in for.
        let quota = original?.numbers.quota ?? PoolQuota(records: records)
        let counts = original?.numbers.counts ?? KeptCounts(records: records)
        portOrderBook = PortOrderBook(records: records)
        customers = Customers(records: records, messenger: messenger)
        routes = Routes(records: records, portOrderBook: portOrderBook)
        let makeNumbers = { [customers, routes] (portOrderBook: PortOrderBook) in
            Numbers(
                portOrderBook: portOrderBook,
                customers: customers,
                routes: routes,
                quota: quota,
                counts: counts,
                places: places,
                certificates: certificates,
                endedCertificates: ended
            )
        }
        numbers = makeNumbers(portOrderBook)

        ports = Ports(records: records, numbers: numbers, routes: routes, secrets: secrets, messenger: messenger)
        portOrders = PortOrders(records: records, ports: ports)
        portReversals = PortReversals(records: records, ports: ports)
        portQueue = PortQueue(records: records, customers: customers, portOrders: portOrders, reversals: portReversals)
        let noticeSources = NoticeSources()
        erasures = Erasures(
            records: records,
            customers: customers,
            holds: original?.erasures.holds ?? LegalHolds(records: records),
            noticeSources: noticeSources
        )
        mergers = Mergers(records: records, erasures: erasures, counts: counts, scheduler: scheduler)
        deactivations = Deactivations(records: records, mergers: mergers, scheduler: scheduler)
        ocns = OCNs(records: records, deactivations: deactivations)
        countries = Countries(records: records)
        areaCodes = AreaCodes(records: records, deactivations: deactivations)
        blocks = Blocks(records: records, routes: routes, deactivations: deactivations)
        blockRequests = BlockRequests(records: records, blocks: blocks, messenger: messenger)
        directory = NumberDirectory(records: records, routes: routes)
        freeNumbers = FreeNumbers(records: records, places: places)
        jobs = Jobs(records: records, numbers: numbers, freeNumbers: freeNumbers, scheduler: scheduler)
        let uses = UseRecorder(records: records)
        apiKeys = APIKeys(records: records, uses: uses)
        identityProviders = IdentityProviders(records: records, access: access)
        sessions = Sessions(
            records: records,
            portOrderBook: portOrderBook,
            apiKeys: apiKeys,
            secrets: secrets,
            messenger: messenger,
            uses: uses,
            identityProviders: identityProviders
        )
        accounts = Accounts(
            records: records,
            customers: customers,
            numbers: numbers,
            dryRunNumbers: makeNumbers(PortOrderBook(records: Records(forDryRunsOf: records))),
            secrets: secrets,
            messenger: messenger
        )
        reports = Reports(records: records, blocks: blocks, counts: counts)
        changes = Changes(records: records, numbers: numbers)
        messages = Messages(records: records, messenger: messenger, noticeSources: noticeSources)
        hooks = Hooks(records: records, portOrderBook: portOrderBook)
        cluster = Cluster(records: records, audit: audit, backup: backup)
        nodes = Nodes(records: records, scheduler: scheduler)
        forks = Forks(records: records, logger: scheduler.logger)
        resealer = Resealer(records: records, logger: scheduler.logger)
        policies = Policies(records: records)
        let ending = CredentialEnding(
            records: records,
            apiKeys: apiKeys,
            identityProviders: identityProviders,
            hooks: hooks
        )
        companies = Companies(records: records, cluster: cluster, apiKeys: apiKeys, accounts: accounts, ending: ending)
        admissions = Admissions(records: records, cluster: cluster, apiKeys: apiKeys, ending: ending)
        proposals = Proposals(
            records: records,
            admissions: admissions,
            companies: companies,
            identityProviders: identityProviders,
            policies: policies,
            mergers: mergers,
            referee: Referee(
                records: records,
                reversals: portReversals,
                blocks: blocks,
                ocns: ocns,
                areaCodes: areaCodes,
                countries: countries,
                forks: forks
            )
        )
        log = Log(
            records: records,
            cluster: cluster,
            numbers: numbers,
            jobs: jobs,
            apiKeys: apiKeys,
            accounts: accounts
        )
    }

    /// Returns a registry for dry runs, which evaluates commands without writing records or sending notifications.
    public func dryRun() -> Registry {
        Registry(
            records: Records(forDryRunsOf: records),
            scheduler: Scheduler(),
            original: self,
            audit: NoAudit(),
            backup: NoBackup(),
            certificates: numbers.certificates,
            revocation: NoRevocationList(),
            identityProviders: identityProviders.access,
            places: places,
            messenger: NoMessenger(),
            hasher: secrets.hasher
        )
    }

    // MARK: - Starting

    /// Loads the reference tables, keeps them current, and writes the first API key and account of a new cluster.
    /// Call this method once, after the store is open. Returns when the node is ready or the task is canceled.
    public func start(firstKey: BootstrapKey? = nil, firstAccount: BootstrapAccount? = nil) async {
        let (tables, registers) = (records.tables, records.registers)
        // Start observing first so that no change is missed. The tables keep the newest version that they receive.
        registers.observe(kinds: ReferenceData.kinds) { [weak deactivations] key, accepted in
            tables.note(key, accepted.version)
            if tables.isDeactivating(key) { deactivations?.note(key) }
        }
        registers.observe(kinds: NewerData.tableKinds) { [newerData = records.newerData] key, accepted in
            newerData.check(key, accepted.version)
        }
        registers.observe(kinds: [RegisterKind.block.letter]) {
            [weak deactivations, newerData = records.newerData] key, accepted in
            guard let block = newerData.noting(try? RecordCodec.decodeBlockListing(accepted.version.content)) else {
                return
            }
            tables.blocks.note(block, version: accepted.version.number)
            if block.isChanging { deactivations?.note(key) }
        }
        await records.restores.load(from: registers)
        await forks.start()
        await loadTables()
        guard await awaitIndex() else { return }
        await numbers.counts.load()
        if let firstKey { await establish(firstKey, firstAccount) }
        tables.markLoaded()
        for key in await deactivations.deactivating() where RegisterKeys.kind(of: key) != .merger {
            deactivations.note(key)
        }
    }

    /// Waits for a rebuild of the index, which rules and lists need and calls don't. Returns `false` if the task is canceled.
    private func awaitIndex() async -> Bool {
        var nextReport: ContinuousClock.Instant = .now
        while let percent = records.stored.indexRebuildPercent {
            records.tables.markLoadedForCalls()
            if nextReport <= .now {
                scheduler.logger?.notice(
                    "rebuilding the index: the node is ready after that",
                    metadata: ["percent": "\(percent)"]
                )
                nextReport = .now + .seconds(10)
            }
            guard (try? await Task.sleep(for: .milliseconds(20))) != nil else { return false }
        }
        return true
    }

    private func loadTables() async {
        for prefix in ReferenceData.kinds.sorted().map(String.init) + BlockDirectory.rangePrefixes {
            let start = prefix == RegisterKeys.prefix(.session) ? oldestSession : nil
            for await page in records.registers.scan(records: prefix, after: start).whole {
                for entry in page {
                    records.tables.note(entry.key, entry.accepted.version)
                    records.newerData.check(entry.key, entry.accepted.version)
                }
            }
        }
    }

    /// The record key below which all sessions have expired, allowing a day for clock skew. Session keys sort by time,
    /// so older sessions need not be read.
    private var oldestSession: RegisterKey {
        let time = records.now.adding(milliseconds: -sessions.policy.absolute).adding(days: -1)
        return RegisterKeys.key(session: Identifier(high: time.millisecondsSinceEpoch << 16, low: 0))
    }

    // MARK: - Background work

    package var sealing: BackgroundTask { SealingPass(nodes: nodes, logger: scheduler.logger).task }

    private var tasks: [BackgroundTask] {
        [
            deactivations.steps, jobs.progress, mergers.progress, portReversals.completion, ports.completion,
            portOrders.progress, UnroutedPorts(orders: portOrders).postponement,
            UnroutedPorts(orders: portOrders).marking, UnansweredPorts(records: records).waits,
            UnansweredPorts(records: records).verdicts, numbers.expiration,
            erasures.retention, erasures.oldJobs,
            certificates.expiration, customers.removals, forks.reports,
            sealing, proposals.progress, resealer.task,
            RouteClaims(records: records).cleanup(after: mergers), SharedCredentials.upgrade(with: companies.ending),
        ]
    }

    /// Runs the registry's background work until the task is canceled. `file` is the summary of the configuration file
    /// that this node publishes.
    package func work(file: NodeFile? = nil) async {
        await withTaskGroup { group in
            group.addTask {
                await self.scheduler.run(
                    self.tasks + [
                        self.nodes.announcement(file), self.nodes.authorityAnnouncement, self.records.keyAdoption,
                    ]
                )
            }
            // These begin at each start and have no items that become due, so they are not background tasks.
            group.addTask { [policies] in await policies.establish() }
            group.addTask { [numbers] in await numbers.counts.run() }
            group.addTask { [records] in await records.tables.blocks.coCodes.loadAll(from: records.registers) }
            group.addTask { [portOrders] in await portOrders.copyOpenOrdersOnce() }
        }
    }

    /// Makes one pass over all the work that is due on this node, one step at a time, and returns when it has ended.
    ///
    /// Neither a task's schedule nor an item's backoff applies, so the pass includes the daily tasks. It leaves out
    /// items that were given up, and items for which it is still another node's turn.
    package func runDueWork() async {
        for task in tasks { await scheduler.runOnce(task) }
    }
}
