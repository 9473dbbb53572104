import Glibc
import Paxos
import SystemPackage

/// Errors that stop a store from opening or running. Each error message explains how to recover.
extension StoreError {
    static func missing(_ path: String, what: String) -> StoreError {
        StoreError(
            .missing,
            """
            \(path): this node has no store: \(what). A node never starts on an empty directory, because it would \
            lose writes that it has acknowledged. If the disk is not mounted or the path is wrong, correct that. For \
            a node that has never run, move the contents of the `data` directory that came with its node.yaml here, \
            once and by hand. If the data is lost, this node can't rejoin under its old \
            identity: replace it with a new one.
            """
        )
    }

    static func notEmpty(_ path: String, found: String) -> StoreError {
        StoreError(
            .notEmpty,
            """
            \(path): the directory is not empty (it contains "\(found)"), so it was not formatted. Use a new or \
            empty directory. To discard a store in this one, move it away first.
            """
        )
    }

    static func unfinished(_ path: String) -> StoreError {
        StoreError(
            .notAStore,
            """
            \(path): the store is incomplete: the file "identity" is missing or unreadable. Check the path. If \
            formatting was interrupted, remove the directory and format it again. If files were lost, \
            this node can't rejoin under its old identity: replace it with a new one.
            """
        )
    }

    static func wrongIdentity(
        _ path: String,
        found: StoreIdentity,
        expected: (clusterID: String, node: NodeID)
    ) -> StoreError {
        StoreError(
            .wrongIdentity,
            """
            \(path): the store belongs to cluster \(found.clusterID), node \(found.node.rawValue); this node is \
            configured as cluster \(expected.clusterID), node \(expected.node.rawValue). Correct the configuration or \
            the path. A store can't be reused by another node or cluster.
            """
        )
    }

    static func mixed(_ path: String, file: String, database: String) -> StoreError {
        StoreError(
            .wrongIdentity,
            """
            \(path): the file "identity" (\(file)) and the database beside it (\(database)) belong to different \
            stores. Files from two stores were mixed. Put the original files back. If that is impossible, \
            replace this node with a new one.
            """
        )
    }

    static func newerFormat(_ path: String, found: UInt32) -> StoreError {
        StoreError(
            .newerFormat,
            """
            \(path): the store has format \(found), but this version supports up to \(StoreIdentity.currentFormat). \
            It was written by a later version. Start that version.
            """
        )
    }

    static func inUse(_ path: String) -> StoreError {
        StoreError(
            .inUse,
            """
            \(path): another process has this store open. Stop the other process first, or \
            give this node its own directory. There is no lock file to remove: the lock is released on exit.
            """
        )
    }

    static func noRoom(_ path: String, free: UInt64, needed: UInt64) -> StoreError {
        let cause = "No space left on device"
        return StoreError(
            .noRoom,
            """
            \(path): \(cause): \(free >> 20) MB are free, and opening the store needs \(needed >> 20 + 1) MB. \
            Free up space and start again. Nothing is lost.
            """,
            cause: cause
        )
    }

    static func corrupted(_ path: String, cause: String) -> StoreError {
        StoreError(
            .corrupted,
            """
            \(path): the store is damaged: \(cause). It can't be opened, because a node that has lost data must not \
            rejoin the cluster. Don't repair it. Check the disk, keep the directory for inspection, and replace this \
            node with a new one.
            """
        )
    }

    static func failedBefore(_ path: String, reason: String) -> StoreError {
        StoreError(
            .failedBefore,
            """
            \(path): a write to this store failed earlier (\(reason)). Acknowledged writes may be missing, \
            even if the disk is readable now, so the store stays closed. Check the disk, keep the directory for \
            inspection, and replace this node with a new one.
            """
        )
    }

    static func unopenable(_ path: String, cause: String) -> StoreError {
        StoreError(
            .system,
            """
            \(path): the store can't be opened: \(cause). Fix the cause, such as file ownership, the open file \
            limit or a full disk, and start again.
            """
        )
    }

    static func readFailed(_ path: String, _ error: any Error) -> StoreError {
        let cause: String =
            (error as? DatabaseError)?.text ?? (error as? MalformedRow).map { "a \($0.what) row is malformed" }
            ?? "\(error)"
        return StoreError(
            .corrupted,
            """
            \(path): reading the store failed: \(cause). The node stops, because it can't tell which writes it \
            acknowledged. Check the disk; if the error persists, replace this node with a new one.
            """
        )
    }

    static func writeFailed(_ path: String, cause: String, isMarked: Bool) -> StoreError {
        let marker =
            isMarked
            ? "The store is marked as failed."
            : "Writing the failure marker failed too, so the store may open again: keep the node from restarting."
        return StoreError(
            .system,
            """
            \(path): writing the store failed: \(cause). The node stops without retrying, because a retry could \
            report success without saving the data. \(marker) Check the disk, and replace this node with a new one.
            """,
            cause: cause
        )
    }

    static func overflow(_ path: String, limit: Int) -> StoreError {
        StoreError(
            .overflow,
            """
            \(path): more than \(limit) writes are waiting for the disk, far beyond the point where the node rejects \
            new work. The node stops. No acknowledged change is lost. Check the disk's speed and start again.
            """
        )
    }

    static func uncopyable(_ reason: String) -> StoreError {
        StoreError(.uncopyable, "the store can't be copied: \(reason)")
    }

    static func system(_ path: String, _ action: String, _ error: any Error = Errno(rawValue: errno)) -> StoreError {
        StoreError(.system, "\(path): can't \(action): \(error).")
    }
}
