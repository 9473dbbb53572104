/// Tells the readers of tables that nobody waits for their result any longer.
///
/// Canceling a request's task would do that too, but it would also break off the writes that follow the reading.
package enum Reading {
    /// Whether the client of the current request has disconnected.
    @TaskLocal package static var hasClientLeft: (@Sendable () -> Bool)?

    package static var isAbandoned: Bool { Task.isCancelled || hasClientLeft?() == true }
}
