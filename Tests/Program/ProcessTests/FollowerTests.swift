import Foundation
import Glibc
import ProcessTestSupport
import TestTiers
import Testing

/// `e164 changes follow` and the event stream at real nodes that are cut off or frozen.
@Suite(.system)
struct FollowerTests {
    @Test(
        "A follower leaves a node that is cut off or frozen, and says when no node is current",
        .timeLimit(.minutes(3))
    )
    func moves() async throws {
        let cluster = try TestCluster()
        defer { cluster.stopAllAndRemove() }
        let settings = "\(cluster.directory)/node-1/node.yaml"
        try (String(contentsOfFile: settings, encoding: .utf8) + "\ndevelopment: {experiment: true}\n")
            .write(toFile: settings, atomically: true, encoding: .utf8)
        try await cluster.startAll()
        let session = try await Self.session(cluster)
        try await Self.addCarrier("1001", cluster, at: 2)
        let cursor = try await Self.cursorForEveryNode(cluster, at: 1)

        let log = "\(cluster.directory)/follower.log"
        let options = ["--kind", "ocn", "--after", cursor, "--quiet", "--api-key", cluster.firstKey]
        let nodes = (1...3).flatMap { ["--node", cluster.url($0)] }
        let follower = try ChildProcess([TestCluster.binary, "changes", "follow"] + options + nodes, log: log)
        defer { follower.end(SIGKILL) }
        func printed() -> String { (try? String(contentsOfFile: log, encoding: .utf8)) ?? "" }
        func receives(_ ocn: String, from node: Int) async throws {
            try await Self.addCarrier(ocn, cluster, at: node)
            try await cluster.wait("the follower to print \(ocn)") { printed().contains(ocn + "\n") }
        }
        try await receives("1002", from: 1)
        let stream = try Self.request(
            "GET /v1/changes?after=latest&staleEvent=true",
            ["Accept: text/event-stream", "Authorization: Bearer \(cluster.firstKey)"],
            cluster
        )
        try await cluster.wait("the stream to open") { stream.read().received.contains("\nid: ") }

        try await Self.setCut(true, cluster, session)
        try await receives("1003", from: 2)
        try await cluster.wait("the stream to end") { stream.read().isClosed }
        #expect(stream.received.contains("event: stale") && !printed().contains("No node is current"))

        // With node 1 cut off, the other two need each other.
        cluster.kill(3)
        try await cluster.wait("the warning") { printed().contains("No node is current") }
        let listed = try await cluster.run(["changes", "list", "--kind", "ocn"], at: [1, 2])
        #expect(listed.status == 69 && listed.text.contains("recent changes may be missing"), "\(listed.text)")
        // A list to port is not even read under a plan that may be old.
        let list: String = "\(cluster.directory)/list.csv"
        try "number,Site\n2125550100,Boston\n".write(toFile: list, atomically: true, encoding: .utf8)
        let ported = try await cluster.run(["port", "in", "--file", list, "--dry-run"], at: [1, 2])
        #expect(ported.status == 69 && !ported.text.contains("columns are not used"), "\(ported.text)")
        try await Self.setCut(false, cluster, session)
        try await cluster.wait("the end of the warning") { printed().contains("current again") }
        try await cluster.start([3])

        // The follower is on one of these two.
        for (frozen, ocn) in [(1, "1004"), (2, "1005")] {
            cluster.signal(frozen, SIGSTOP)
            try await receives(ocn, from: 3)
            cluster.signal(frozen, SIGCONT)
            try await cluster.waitUntilCaughtUp()
        }
        #expect(printed().ranges(of: "No node is current").count == 1, "\(printed())")
        #expect(!printed().contains("restarted") && !printed().contains("1001\n"), "\(printed())")
    }

    private static func addCarrier(_ ocn: String, _ cluster: TestCluster, at node: Int) async throws {
        let added = try await cluster.run(["ocn", "add", ocn, "--company", "Example Telephone"], at: [node])
        try #require(added.status == 0, "\(added.text)")
    }

    /// Returns the end of a node's feed, once the node has read its peers' logs to their ends.
    private static func cursorForEveryNode(_ cluster: TestCluster, at node: Int) async throws -> String {
        var ends: [String] = []
        var cursor = ""
        try await cluster.wait("a cursor with every node's latest position") {
            ends = []
            for member in 1...cluster.count {
                let status = try await cluster.call(.GET, member, "/v1/cluster").json
                ends.append("\(status["store"] ?? "")-\(status["settledThrough"] ?? "")")
            }
            cursor = try await cluster.call(.GET, node, "/v1/changes?after=latest").json["next"] ?? ""
            // The first entry names the cluster.
            return cursor.split(separator: ".").dropFirst().map(String.init) == ends.sorted()
        }
        return cursor
    }

    /// Returns the token of a system administrator's session, which the experiment page requires.
    private static func session(_ cluster: TestCluster) async throws -> String {
        let (mail, password) = ("ops@carrier.example", "correct horse battery")
        let account = #"{"mail": "\#(mail)", "name": "Operations", "role": "systemAdministrator"}"#
        _ = try await cluster.call(.POST, 1, "/v1/accounts", body: account)
        let code = try await cluster.call(.POST, 1, "/v1/accounts/\(mail)/invite").json["code"] ?? ""
        let reset = #"{"code": "\#(code)", "password": "\#(password)"}"#
        _ = try await cluster.call(.POST, 1, "/v1/accounts/\(mail)/reset", body: reset)
        let login = #"{"mail": "\#(mail)", "password": "\#(password)"}"#
        let opened = try await cluster.call(.POST, 1, "/v1/session", body: login)
        return try #require(opened.json["token"], "\(opened.body)")
    }

    /// Disconnects node 1 from its peers, or connects it again, as the experiment page does.
    private static func setCut(_ isCut: Bool, _ cluster: TestCluster, _ session: String) async throws {
        let cookie = "Cookie: e164_session=\(session)"
        let page = try request("GET /help", [cookie], cluster)
        try await cluster.wait("a page with a form") { page.read().isClosed }
        let token = try #require(page.received.firstMatch(of: /name="token" value="([^"]+)"/)).1
        let form = "token=\(token)&node=1&cut=\(isCut ? 1 : 0)"
        let headers = [cookie, "Content-Type: application/x-www-form-urlencoded"]
        let posted = try request("POST /experiment/cut", headers, body: form, cluster)
        try await cluster.wait("node 1 to respond") { posted.status != nil }
        try #require(posted.status == 303)
    }

    /// Sends a request to node 1, which closes the connection after its response.
    private static func request(_ line: String, _ headers: [String], body: String = "", _ cluster: TestCluster) throws
        -> RawConnection
    {
        let usual = ["\(line) HTTP/1.1", "Host: localhost", "Connection: close", "Content-Length: \(body.utf8.count)"]
        let port = try #require(URL(string: cluster.url(1))?.port)
        return try RawConnection(port: port, sending: (usual + headers + ["", body]).joined(separator: "\r\n"))
    }
}
