import Server
import Testing

@Suite("The pace of the notice feed")
struct NoticePaceTests {
    /// The rounds of an hour that read anything, after ten minutes in the same state.
    private func passes(remembered: Int, isBusy: Bool) -> (quick: Int, full: Int) {
        var pace = NoticePace()
        let rounds = (0..<16_800).map { pace.next(at: isBusy ? UInt64($0) : 0, remembered: remembered) }.suffix(14_400)
        return (rounds.count(where: \.hasNews), rounds.count(where: \.isFull))
    }

    @Test("An idle node hardly rereads yesterday's notices")
    func idle() {
        #expect(passes(remembered: 20_000, isBusy: false) == (0, 36))
        #expect(passes(remembered: 1_000_000, isBusy: false) == (0, 6))
    }

    @Test("A busy node looks for news in every round, and for late versions every ten seconds unless it has many")
    func busy() {
        #expect(passes(remembered: 20_000, isBusy: true) == (14_400, 360))
        #expect(passes(remembered: 1_000_000, isBusy: true) == (14_400, 36))
    }
}
