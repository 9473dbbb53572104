/// Tells the readers of tables that nobody waits for their result any longer.
///
/// Canceling a request's task would do that too, but it would also break off the writes that follow the reading.
package enum Reading {
    /// The client of the current request. Swift 6.3 miscompiles the binding of a task-local closure, so this is an object.
    @TaskLocal package static var client: Client?

    package static var isAbandoned: Bool { Task.isCancelled || client?.hasLeft() == true }

    package final class Client: Sendable {
        fileprivate let hasLeft: @Sendable () -> Bool

        package init(hasLeft: @escaping @Sendable () -> Bool) { self.hasLeft = hasLeft }
    }
}
