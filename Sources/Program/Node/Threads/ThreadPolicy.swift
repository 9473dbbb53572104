import Foundation
import Storage

/// How the system shares its processors among this program's threads.
package enum ThreadPolicy {
    /// Asks Linux not to interrupt a running thread whenever another one has something to do (`SCHED_BATCH`, sched(7)).
    ///
    /// A node's threads hand work to each other in batches. Interrupted at each hand-over they make many small batches;
    /// left alone for a moment, few large ones, with fewer flushes and system calls. An idle machine makes no difference.
    /// Holds for all threads of the process and for those that they start; a system that refuses is left as it is.
    package static func preferThroughput() {
        let batch: Int32 = 3  // SCHED_BATCH, which the C library shows to GNU sources only
        var parameters = sched_param()
        for name in (try? FileManager.default.contentsOfDirectory(atPath: "/proc/self/task")) ?? [] {
            if let thread = pid_t(name) { _ = sched_setscheduler(thread, batch, &parameters) }
        }
    }

    /// Whether this process may give its threads a higher priority, as the runtime does for the disk's.
    package static let mayRaisePriorities: Bool = {
        let thisThread = (which: __priority_which_t(PRIO_PROCESS.rawValue), who: id_t(0))
        let priority = getpriority(thisThread.which, thisThread.who)
        guard setpriority(thisThread.which, thisThread.who, priority - 1) == 0 else { return false }
        return setpriority(thisThread.which, thisThread.who, priority) == 0
    }()

    /// Keeps the runtime from complaining in the system's log, at each start of the program, that it may not raise
    /// priorities. Has no effect once there are other threads.
    package static func acceptPriorities() {
        if !mayRaisePriorities { setenv("LIBDISPATCH_LOG", "NO", 0) }
    }

    /// Lets threads reuse memory that other threads freed (`SharedHeaps`). Call it before starting any thread.
    package static func shareHeaps() { SharedHeaps.use() }
}
