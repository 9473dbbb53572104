import Foundation

/// CPU scheduling settings for this program's threads.
package enum ThreadPolicy {
    /// Asks Linux not to preempt a running thread whenever another one wakes up (`SCHED_BATCH`, sched(7)).
    ///
    /// A node's threads hand work to each other in batches. Preemption at each handoff produces many small batches.
    /// Without it there are fewer, larger ones, with fewer flushes and system calls. It makes no difference on an idle
    /// machine. Applies to all current and future threads of the process. Failure is ignored.
    package static func preferThroughput() {
        let batch: Int32 = 3  // SCHED_BATCH, which the C library shows to GNU sources only
        var parameters = sched_param()
        for name in (try? FileManager.default.contentsOfDirectory(atPath: "/proc/self/task")) ?? [] {
            if let thread = pid_t(name) { _ = sched_setscheduler(thread, batch, &parameters) }
        }
    }

    /// Whether this process may raise the priority of its threads, as the runtime does for disk threads.
    package static let mayRaisePriorities: Bool = {
        let thisThread = (which: __priority_which_t(PRIO_PROCESS.rawValue), who: id_t(0))
        let priority = getpriority(thisThread.which, thisThread.who)
        guard setpriority(thisThread.which, thisThread.who, priority - 1) == 0 else { return false }
        return setpriority(thisThread.which, thisThread.who, priority) == 0
    }()

    /// Suppresses the warning that the runtime writes to the system log at startup when it is not allowed to raise
    /// thread priorities. This has no effect once other threads exist.
    package static func acceptPriorities() {
        if !mayRaisePriorities { setenv("LIBDISPATCH_LOG", "NO", 0) }
    }
}
