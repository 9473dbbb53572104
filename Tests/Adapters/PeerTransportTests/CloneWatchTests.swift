import NIOCore
import PeerTransport
import Testing

/// Rule 17: detecting two processes that run the same store at the same time.
@Suite("Clones of a peer")
struct CloneWatchTests {
    private let now = NIODeadline.uptimeNanoseconds(0)

    private func address(_ run: UInt64) -> PeerAddress { PeerAddress(host: "192.0.2.\(run)", port: 7441) }

    private func refusals(_ runs: [UInt64], _ watch: inout CloneWatch) -> [Bool] {
        runs.map { watch.connected($0, from: address($0), at: now) }
    }

    @Test("Of two processes that take turns, the one that the link doesn't reach is refused", arguments: [1, 2])
    func twoAtOnce(real: UInt64) {
        var watch = CloneWatch()
        watch.reached = real
        #expect(refusals([1, 2, 1, 2], &watch) == [false, false, real == 2, real == 1])
        #expect(watch.clone(at: now) == address(3 - real))
        #expect(watch.clone(at: now + .minutes(2)) == nil)
    }

    @Test("Restarts and reconnections are no clones, even while the link still points to the process that ended")
    func restarts() {
        var watch = CloneWatch()
        watch.reached = 1
        #expect(!refusals((1...20).flatMap { [$0, $0] }, &watch).contains(true))
        #expect(watch.clone(at: now) == nil)
    }

    @Test("The real node can restart while its clone runs")
    func restartBesideClone() {
        var watch = CloneWatch()
        watch.reached = 1
        #expect(refusals([1, 2, 1, 2, 3], &watch) == [false, false, false, true, false])
        watch.reached = 3
        #expect(refusals([2, 3], &watch) == [true, false])
    }
}
