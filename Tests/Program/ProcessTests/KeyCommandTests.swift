import ProcessTestSupport
import TestTiers
import Testing

@Suite(.system)
struct KeyCommandTests {
    @Test(
        "A dry run of `key revoke` lists the keys that it affects, and --keep-keys keeps them",
        .timeLimit(.minutes(2))
    )
    func revocation() async throws {
        let cluster = try TestCluster(count: 1)
        defer { cluster.stopAllAndRemove() }
        try await cluster.startAll()
        let made = try await cluster.run(
            ["key", "add", "--name", "night audit", "--role", "auditor", "--quiet"],
            at: [1]
        )
        let token = String(try #require(made.text.firstMatch(of: /e164_\w+/)).output)
        let revoke = ["key", "revoke", String(cluster.firstKey.split(separator: "_")[1])]

        let preview = try await cluster.run(revoke + ["--dry-run"], at: [1]).text
        #expect(preview.contains("would be revoked too") && preview.contains("night audit"), "\(preview)")
        #expect(preview.contains("You are using this API key now."), "\(preview)")
        let done = try await cluster.run(revoke + ["--keep-keys", "--yes"], at: [1]).text
        #expect(done.contains("were kept") && done.contains("night audit"), "\(done)")
        #expect(try await cluster.call(.GET, 1, "/v1/session", token: token).status == 200)
        #expect(try await cluster.call(.GET, 1, "/v1/session", token: cluster.firstKey).status == 401)
    }
}
