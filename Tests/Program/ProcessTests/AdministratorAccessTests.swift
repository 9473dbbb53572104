import Foundation
import ProcessTestSupport
import TestTiers
import Testing

/// Who can become a system administrator of a running cluster.
@Suite(.serialized, .system)
struct AdministratorAccessTests {
    @Test(
        "An edited firstKey grants nothing, and only the cluster's own CA key recovers access",
        .timeLimit(.minutes(3))
    )
    func access() async throws {
        let (cluster, other) = (try TestCluster(), try TestCluster(count: 1))
        defer {
            cluster.stopAllAndRemove()
            other.stopAllAndRemove()
        }
        try await cluster.start([1, 2])

        // Node 3 has never run, so its tables are as empty as those of a new cluster.
        let file = "\(cluster.directory)/node-3/node.yaml"
        let foreign = try String(contentsOfFile: "\(other.directory)/node-1/node.yaml", encoding: .utf8)
        let line = try #require(foreign.firstMatch(of: /firstKey: .*/)).output
        try String(contentsOfFile: file, encoding: .utf8).replacing(/firstKey: .*/, with: line)
            .replacing("admin@localhost", with: "other@localhost").write(
                toFile: file,
                atomically: true,
                encoding: .utf8
            )
        try cluster.launch(3)
        try await cluster.wait("node 3 to log both settings") {
            ["'firstKey'", "'firstAccount'"].allSatisfy { cluster.log(3).contains("\($0) in node.yaml is ignored") }
        }
        #expect(try await cluster.call(.GET, 3, "/v1/api-keys", token: other.firstKey).status == 401)
        #expect(try await cluster.call(.GET, 1, "/v1/accounts/other@localhost").status == 404)
        #expect(!cluster.log(1).contains("is ignored") && !cluster.log(2).contains("is ignored"))

        let forgotten = try await cluster.run(["account", "password", "admin@localhost", "--forgotten"], at: [1, 2])
        #expect(forgotten.status == 1 && forgotten.text.contains("No code was sent"), "\(forgotten.text)")

        // A CA for the same cluster that has issued no node's certificate.
        try FileManager.default.removeItem(atPath: other.directory + "/ca.pem")
        try FileManager.default.copyItem(atPath: cluster.directory + "/ca.pem", toPath: other.directory + "/ca.pem")
        _ = try ProgramHelp.run(["cluster", "certificate", "renew", other.directory, "--root-ca", "--new-key"])
        let refused = try await cluster.run(["cluster", "recover-access", other.directory], at: [1])
        #expect(refused.status != 0 && refused.text.contains("not signed by the CA"), "\(refused.text)")

        let (status, text) = try await cluster.run(
            ["cluster", "recover-access", cluster.directory, "--quiet"],
            at: [1]
        )
        try #require(status == 0, "\(text)")
        let token = text.trimmingCharacters(in: .whitespacesAndNewlines)
        let id = token.split(separator: "_")[1]
        for node in 1...3 {
            try await cluster.wait("node \(node) to log the recovery") {
                cluster.log(node).contains("recovered with the cluster's CA key") && cluster.log(node).contains(id)
            }
            #expect(!cluster.log(node).contains(token))
        }
        let log = "\(cluster.directory)/copy.log"
        try cluster.log(1).write(toFile: log, atomically: true, encoding: .utf8)
        let doctor = try await cluster.run(["doctor", "--log", log], at: [1]).text
        #expect(doctor.contains("If an operator ran") && !doctor.contains(/WRONG +(log|backup)/), "\(doctor)")
        let history = try await cluster.call(.GET, 1, "/v1/api-keys/\(id)/history", token: token)
        #expect(history.status == 200 && history.body.contains("ca-key"), "\(history.body)")
    }
}
