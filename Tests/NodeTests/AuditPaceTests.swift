import Node
import Testing

struct AuditPaceTests {
    @Test("Distance does not slow the comparison in the background", arguments: [0, 1, 20, 90, 200])
    func distance(milliseconds: Int) {
        let roundTrip = Duration.milliseconds(milliseconds)
        let seconds: Double = (roundTrip + AuditPace.pause) / .seconds(1)
        let perSecond = Double(AuditPace.stretch(roundTrip: roundTrip)) / seconds
        #expect((8_400.0...8_600.0).contains(perSecond))
    }

    @Test("A stretch stays within what a neighbour tells at once")
    func bounded() {
        #expect(AuditPace.stretch(roundTrip: .seconds(3_600)) == 2_048)
    }
}
