/// The bounds of what one request may ask for, and how long it may take.
public struct RegistryLimits: Hashable, Sendable {
    /// One command or one read.
    public var commandTimeout: Duration = .seconds(5)
    /// A batch of commands.
    public var batchTimeout: Duration = .seconds(30)
    /// How long a client waits for a two-phase deactivation before it is told that it is still in progress.
    public var closingPatience: Duration = .seconds(3)
    /// How long a node tries a step of a closing before it begins again.
    public var closingStep: Duration = .seconds(20)
    /// Numbers that are looked up at once.
    public var lookUpSize = 10_000
    /// Entries of one page of a list.
    public var pageSize = 1_000
    /// Numbers of an order that is carried out while the client waits.
    public var orderSize = 10_000
    /// Numbers of an order that is carried out as a job.
    public var jobSize = 1_000_000
    /// The time without a heartbeat after which another node takes over a job, in milliseconds.
    public var jobSilence: Int64 = 30_000
    /// How long a node waits for each node ahead of it to complete a due port, in milliseconds.
    public var portPatience: Int64 = 1_500
    /// Rows of one chunk of an import.
    public var importRows = 20_000
    /// Numbers of a customer that get one porting PIN.
    public var customerPINSize = 20_000
    /// Numbers of one search for free numbers.
    public var searchSize = 1_000
    /// What one search may cost before it hands out a cursor instead of going on: 1 for a candidate or block that is
    /// looked at, 3 for a record that is scanned, 10 for one that is looked up.
    public var searchSteps = 20_000
    /// Records that one page of holdings or ports looks at in vain, because its filters leave them out.
    public var examinedRecords = 500
    /// Rows of the index that one page of holdings looks at.
    public var examinedRows = 10_000
    /// The limit for a page of past holdings, where each number needs a history lookup.
    public var examinedHistories = 500
    /// Rows of one page of a report.
    public var reportRows = 100
    /// The maximum number of other carriers' numbers listed for a granted block.
    public var contaminatedNumbers = 1_000

    /// The rate limit on login attempts, and separately on code attempts, per client address. Many users can share an
    /// address.
    public var attemptsPerAddress = RateLimit(burst: 30, perMinute: 30)
    /// The corresponding rate limit per account or number, from any address.
    public var attemptsPerHolder = RateLimit(burst: 10, perMinute: 10)
    /// Numbers that one client address may look up in the public directory.
    public var directoryPerAddress = RateLimit(burst: 60, perMinute: 60)
    /// Number records that one client address may read without logging in. Route lookups are not limited.
    public var anonymousLookups = RateLimit(burst: 100, perMinute: 60)
    /// The minimum delay before reporting a wrong password or code, so that timing does not reveal the reason.
    public var refusalDelay: Duration = .milliseconds(300)
    /// Whether the last use of keys and sessions is written down.
    public var recordsUse = true

    public init() {}
}
