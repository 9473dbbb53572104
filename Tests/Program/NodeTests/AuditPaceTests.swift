import Node
import Testing

struct AuditPaceTests {
    @Test("Network latency does not slow background anti-entropy", arguments: [0, 1, 20, 90, 200])
    func distance(milliseconds: Int) {
        let roundTrip = Duration.milliseconds(milliseconds)
        let seconds: Double = (roundTrip + AuditPace.pause) / .seconds(1)
        let perSecond = Double(AuditPace.stretch(roundTrip: roundTrip)) / seconds
        #expect((8_400.0...8_600.0).contains(perSecond))
    }

    @Test("A range is no larger than what a peer returns in one response")
    func bounded() {
        #expect(AuditPace.stretch(roundTrip: .seconds(3_600)) == 2_048)
    }
}
