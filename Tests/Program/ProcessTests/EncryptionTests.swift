import Foundation
import ProcessTestSupport
import TestTiers
import Testing

/// Clients that are not on loopback use HTTPS, and verify the nodes with the cluster's own CA.
@Suite(.system)
struct EncryptionTests {
    @Test("Over HTTPS, a client trusts the cluster's CA and no other", .timeLimit(.minutes(5)))
    func encryption() async throws {
        let cluster = try TestCluster(isPlain: false)
        defer { cluster.stopAllAndRemove() }
        try await cluster.startAll()
        let authority = "\(cluster.directory)/ca.pem"
        let nodes = (1...3).flatMap { ["--node", cluster.url($0)] }
        let key = ["--api-key", cluster.firstKey]
        let (done, text) = try ProgramHelp.run(
            ["ocn", "add", "9104", "--company", "Example", "--ca", authority] + nodes + key
        )
        #expect(done == 0, "\(text)")
        #expect(text.contains("9104"))

        let show = ["ocn", "show", "9104", "--timeout", "5"] + key
        let (unknown, reason) = try ProgramHelp.run(show + nodes)
        #expect(unknown == 69, "\(reason)")
        #expect(reason.contains("is not from a trusted CA"))
        #expect(reason.contains("--ca"))
        #expect(!reason.contains(".cc"), "\(reason)")

        let (unreadable, complaint) = try ProgramHelp.run(show + nodes + ["--ca", "\(cluster.directory)/ca.key"])
        #expect(unreadable == 64, "\(complaint)")
        #expect(complaint.contains("PEM certificates"))

        let plain = cluster.url(1).replacing("https://", with: "http://")
        #expect(try ProgramHelp.run(show + ["--node", plain]).status == 69)
    }
}
