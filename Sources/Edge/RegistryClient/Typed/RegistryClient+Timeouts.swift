extension RegistryClient {
    /// How long an attempt of a bulk request waits for a node that answers no health check either.
    static var bulkAttemptTimeout: Duration { .seconds(35) }
    static var bulkTimeout: Duration { .seconds(120) }
    /// How long a bulk request waits for overloaded nodes to admit it.
    static var busyTimeout: Duration { .seconds(600) }
}
