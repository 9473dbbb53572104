import Node
import Testing

@Suite("When erased data is purged")
struct PurgeScheduleTests {
    private let start = ContinuousClock.now

    /// Returns the hours at which a node purges, if a record is erased every hour from `first` on.
    private func purges(storeBytes: UInt64, from first: Int, perHour: Int = 1) -> [Int] {
        var (schedule, waiting) = (PurgeSchedule(), 0)
        return (0...60).filter { hour in
            let now = start + .seconds(3_600 * hour)
            if hour >= first { waiting += perHour }
            guard !schedule.isResting(at: now), schedule.isDue(records: waiting, storeBytes: storeBytes, at: now) else {
                return false
            }
            schedule.notePurge(of: waiting, lasting: .seconds(600), at: now)
            waiting = 0
            return true
        }
    }

    @Test("A small store purges within the hour, and a large one collects a day's erasures")
    func daily() {
        #expect(purges(storeBytes: 1 << 20, from: 1) == Array(1...60))
        #expect(purges(storeBytes: 1 << 30, from: 1) == [25, 50])
    }

    @Test("Erasures don't wait after a restart, or if they fill a purge")
    func withoutWaiting() {
        #expect(purges(storeBytes: 1 << 30, from: 0).first == 0)
        #expect(purges(storeBytes: 1 << 30, from: 1, perHour: PurgeSchedule.limit) == Array(1...60))
    }
}
