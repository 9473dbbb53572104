import Dispatch

/// A serial queue, which has a thread of its own. A concurrent queue would share the threads of all other tasks.
final class WorkLane: TaskExecutor {
    private let queue = DispatchQueue(label: "space.e164.uploads", qos: .utility)

    func enqueue(_ job: consuming ExecutorJob) {
        let job = UnownedJob(job)
        queue.async { job.runSynchronously(on: self.asUnownedTaskExecutor()) }
    }
}
