import Numbering
import RegistryHTTP
import Testing

struct CertificateTermTests {
    private static let start = Timestamp(millisecondsSinceEpoch: 1_800_000_000_000)

    /// A certificate that is valid for `life` days, of which `left` remain.
    @Test(
        "An operator is warned when an expiration is near, with the command that fixes it",
        arguments: [
            (730, 61, nil), (730, 60, "expires in 60 days"), (730, 0, "expires today"), (730, -1, "expired on"),
            // Operators who issue certificates that last only weeks renew them automatically.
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
