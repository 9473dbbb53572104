import Numbering
import RegistryAPI
import Testing

struct CertificateTermTests {
    private static let start = Timestamp(millisecondsSinceEpoch: 1_800_000_000_000)

    /// `life`: days from start to end. `left`: days that are left of them.
    @Test(
        "An operator is told of an end in time, once it is near, and with the command that mends it",
        arguments: [
            (730, 61, nil), (730, 60, "expires in 60 days"), (730, 0, "expires today"), (730, -1, "expired on"),
            // Whoever issues certificates for weeks renews them by a program.
            (90, 30, nil), (90, 20, "expires in 20 days"),
        ] as [(Int, Int, String?)]
    )
    func warning(life: Int, left: Int, says: String?) {
        let end = Self.start.adding(days: life)
        let now = end.adding(days: -left).adding(milliseconds: left < 0 ? -1 : 0)
        let term = CertificateTerm(use: .node, file: "/etc/e164/node.pem", start: Self.start, end: end)
        let warning = term.warning(now: now)
        guard let says else {
            #expect(warning == nil)
            return
        }
        #expect(warning?.contains(says) ?? false, "\(warning ?? "nothing")")
        #expect(warning?.contains("e164 cluster certificate renew") ?? false)
    }
}
