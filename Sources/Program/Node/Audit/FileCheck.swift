import Logging
import Registry
import Storage
import Synchronization

/// Keeps verifying the checksums in this node's files, so that it can be replaced while its peers are intact.
final class FileCheck: Sendable {
    /// The average rate in the background, at which a store of 100 GB takes seven hours.
    private static let bytesPerSecond = 4e6
    /// The pause between passes.
    private static let pause = Duration.seconds(60)

    private let driver: ReplicaDriver
    private let logger: Logger
    private let requested = Mutex<FileCheckReport?>(nil)

    init(driver: ReplicaDriver, logger: Logger) {
        self.driver = driver
        self.logger = logger
    }

    var report: FileCheckReport? { requested.withLock { $0 } }

    private var isRequested: Bool { report?.isRunning == true }

    /// Makes the next pass start now, and run at full speed.
    func request() { requested.withLock { if $0?.isRunning != true { $0 = FileCheckReport() } } }

    /// Runs until the task is canceled, which must happen before the store closes.
    func run() async {
        var logged: StoreError?
        while !Task.isCancelled {
            let isUrgent = isRequested
            let failure = await pass(isUrgent: isUrgent)
            if let failure, failure.code != logged?.code { log(failure) }
            logged = failure
            if isUrgent {
                requested.withLock { report in
                    report?.isRunning = false
                    if failure?.code != .corrupted { report?.problem = failure?.message }
                }
            }
            await rest(Self.pause)
        }
    }

    private func pass(isUrgent: Bool) async -> StoreError? {
        // In a fixed order, a node that restarts often would never reach the last files.
        let files = await driver.onReaderQueue { $0.tableFiles }.shuffled()
        if isUrgent { requested.withLock { $0?.files = files.count } }
        for file in files {
            if Task.isCancelled { return isUrgent ? StoreError(.system, "the node is stopping") : nil }
            guard isUrgent == isRequested else { return nil }
            let result = await driver.onReaderQueue { store in
                Result { () throws(StoreError) in try store.check(tableFile: file) }
            }
            switch result {
            case .failure(let error): return error
            case .success where isUrgent: requested.withLock { $0?.checked += 1 }
            case .success(let bytes): await rest(.seconds(Double(bytes) / Self.bytesPerSecond))
            }
        }
        await driver.onReaderQueue { $0.noteIntact() }
        return nil
    }

    private func rest(_ time: Duration) async {
        let end = ContinuousClock.now + time
        while !Task.isCancelled, !isRequested, .now < end {
            try? await Task.sleep(until: min(end, .now + .milliseconds(200)))
        }
    }

    private func log(_ failure: StoreError) {
        let metadata: Logger.Metadata = ["reason": "\(failure)"]
        guard failure.code == .corrupted else {
            return logger.warning("the store's files could not be checked", metadata: metadata)
        }
        logger.critical(
            "this node's store is damaged, and the node may stop at any time: replace it with `e164 cluster replace`",
            metadata: metadata
        )
    }
}
