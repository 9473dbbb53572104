import Node
import Testing

@Suite("When erased data is purged")
struct PurgeScheduleTests {
    private let start = ContinuousClock.now

    /// Returns the hours at which a node purges, if records are erased every hour.
    private func purges(lasting duration: Duration, perHour: Int = 1) -> [Int] {
        var (schedule, waiting) = (PurgeSchedule(), 0)
        return (0...60).filter { hour in
            let now = start + .seconds(3_600 * hour)
            waiting += perHour
            guard !schedule.isResting(at: now), schedule.isDue(records: waiting, at: now) else { return false }
            schedule.notePurge(lasting: duration, at: now)
            waiting = 0
            return true
        }
    }

    @Test("The longer a purge took, the longer the next one waits, but at most a day")
    func waiting() {
        #expect(purges(lasting: .seconds(5)) == Array(0...60))
        #expect(purges(lasting: .seconds(1_800)) == [0, 10, 20, 30, 40, 50, 60])
        #expect(purges(lasting: .seconds(36_000)) == [0, 24, 48])
    }

    @Test("Erasures don't wait if they fill a purge")
    func withoutWaiting() {
        #expect(purges(lasting: .seconds(1_800), perHour: PurgeSchedule.limit) == Array(0...60))
    }
}
