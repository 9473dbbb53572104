import Replication

/// Boxes a noncopyable replica so that a copyable type can hold it.
package final class ReplicaBox {
    package var core: Replica

    package init(_ core: consuming Replica) {
        self.core = core
    }
}
