/// Limits on the size and duration of a request.
public struct RegistryLimits: Hashable, Sendable {
    /// The timeout for one command or one read.
    public var commandTimeout: Duration = .seconds(5)
    /// The timeout for a batch of commands.
    public var batchTimeout: Duration = .seconds(30)
    /// How long work that is under way waits for a busy node to admit its next batch.
    package var admissionTimeout: Duration = .seconds(300)
    /// How long a request waits for a two-phase deactivation to finish before it reports that the deactivation is still
    /// in progress.
    public var deactivationTimeout: Duration = .seconds(3)
    /// How long a node tries one step of a two-phase deactivation before it starts the step over.
    public var deactivationStep: Duration = .seconds(20)
    /// How long the result of a quorum read of reference data is used before the record is read again.
    package var quorumReadLifetime: Duration = .seconds(1)
    /// How long a request waits for a change that is probably on its way to this node.
    package var gossipDelay: Duration = .milliseconds(250)
    /// How many changes of another company's administrators are read to find one that concerns the reader.
    package var administrationBudget: Int = 2_000
    /// The maximum count of telephone numbers in a bulk lookup.
    public var lookUpSize = 10_000
    /// The maximum number of entries on a page of a list.
    public var pageSize = 1_000
    /// The maximum size of a job that runs while the client waits.
    public var orderSize = 10_000
    /// The maximum size of a background job.
    public var jobSize = 1_000_000
    /// The time without a heartbeat after which another node takes over a job or merger, in milliseconds.
    public var jobSilence: Int64 = 30_000
    /// The same for a node that is reachable and able to work, whose batch may only be waiting for its turn.
    package var busyJobSilence: Int64 = 600_000
    /// How long a merger works before it saves its progress, to show that its node is alive.
    package var mergerHeartbeat: Duration = .seconds(2)
    /// The delay between successive nodes' turns at background work that is due, in milliseconds.
    public var takeoverDelay: Int64 = 1_500
    /// The maximum count of a customer's numbers that one request can cover when it sets a PIN, stops ports, or sets or
    /// removes locks.
    public var customerNumbersPerRequest = 20_000
    /// The maximum number of results from a search for available numbers.
    public var searchSize = 1_000
    /// The work budget of one search for available numbers. When the budget runs out, the search returns a cursor.
    /// Examining a candidate or block costs 1, scanning a record costs 3, and looking up a record costs 10.
    public var searchSteps = 20_000
    /// The maximum number of records that the filters may reject for one page of holdings or ports.
    public var examinedRecords = 500
    /// The maximum number of index rows or log entries examined for one page of a list, or for its total.
    public var examinedRows = 10_000
    /// The maximum number of records that the filters may reject for one page of past holdings, where each number needs
    /// a history lookup.
    public var examinedHistories = 500
    /// The maximum number of rows on a page of a report.
    public var reportRows = 100
    /// The maximum number of contaminated numbers (those held by other carriers) that are listed when a block is
    /// granted.
    public var contaminatedNumbers = 1_000
    /// The number of records in a full page of a route server's snapshot.
    public var routePageRecords = 40_000
    /// The maximum number of changes that are read for a page of the route feed.
    public var routeChanges = 2_000

    /// The rate limit on login attempts, and separately on attempts to use one-time codes, per client address. Many
    /// users can share an address.
    public var attemptsPerAddress = RateLimit(burst: 30, perMinute: 30)
    /// The rate limit on login attempts, and separately on attempts to use one-time codes, per account or number,
    /// across all client addresses.
    public var attemptsPerHolder = RateLimit(burst: 10, perMinute: 10)
    /// The rate at which one client address may look up numbers in the public directory.
    public var directoryPerAddress = RateLimit(burst: 60, perMinute: 60)
    /// The rate at which one client address may read number records without logging in. Route lookups are not limited.
    public var anonymousLookups = RateLimit(burst: 100, perMinute: 60)
    /// The minimum delay before reporting a wrong password or code, so that timing does not reveal why the attempt
    /// failed.
    public var refusalDelay: Duration = .milliseconds(300)
    /// Whether to record when API keys and sessions were last used.
    public var recordsUse = true

    public init() {}
}
