import Foundation
import Glibc
import ProcessTestSupport
import TestTiers
import Testing

/// Nodes with 1,024 file descriptors, and clients that hold far more connections than that.
@Suite(.serialized, .timeLimit(.minutes(2)), .system)
struct ConnectionFloodTests {
    private static let slowStarts = [
        "", "GET /readyz HTTP/1.1\r\nHost: x\r\nSlow: ", "GET /healthz HTTP/1.1\r\nHost: x\r\n\r\n",
        "POST /v1/session HTTP/1.1\r\nHost: x\r\nContent-Length: 60000\r\n\r\n{",
    ]

    init() throws {
        let resource = __rlimit_resource_t(RLIMIT_NOFILE.rawValue)
        var limit = rlimit()
        getrlimit(resource, &limit)
        limit.rlim_cur = limit.rlim_max
        setrlimit(resource, &limit)
        try #require(limit.rlim_max >= 6_000, "the test itself needs 6,000 file descriptors")
    }

    @Test("5,000 idle and slow connections and 100 stalled streams neither stall a node nor fill its memory")
    func flood() async throws {
        let cluster = try TestCluster(count: 1)
        defer { cluster.stopAllAndRemove() }
        let port = try await start(cluster)
        try await ContestTests.prepare(cluster)
        let order = #"{"operation": "allocate", "ocn": "9104", "range": {"first": "+12122200000", "count": 400}}"#
        try #require(try await cluster.call(.POST, 1, "/v1/orders", body: order).status < 300)
        var keys: [String] = []
        for ocn in ContestTests.carriers.prefix(4) {
            let draft = #"{"role": "carrier", "ocn": "\#(ocn)", "name": "test"}"#
            let made = try await cluster.call(.POST, 1, "/v1/api-keys", body: draft)
            keys.append(try #require(made.json["token"], "\(made.body)"))
        }
        let memoryBefore = try await metric("process_resident_memory_bytes", cluster, port)

        var strangers: [RawConnection] = []
        for round in 0..<25 {
            strangers += try (0..<200).map { try RawConnection(port: port, sending: Self.slowStarts[$0 % 4]) }
            try await expectService(cluster, port, key: keys[3], round: round)
        }
        let evicted = strangers[0].read()
        #expect(evicted.isClosed && evicted.status == 503 && evicted.received.contains(#""code":"overloaded""#))

        let streams = try (0..<100).map { try stream(port, key: keys[$0 % 3]) }
        try await cluster.wait("the streams to be answered") { streams.allSatisfy { $0.status != nil } }
        #expect(Set(streams.map(\.status)) == [200, 503])
        try await expectService(cluster, port, key: keys[3], round: 25)
        let growth = try await metric("process_resident_memory_bytes", cluster, port) - memoryBefore
        #expect(growth < 150 << 20)

        // A fourth carrier still gets its stream, until its key is revoked.
        let other = try stream(port, key: keys[3], query: "?after=latest")
        try await cluster.wait("the fourth carrier's stream") { other.status != nil }
        #expect(other.status == 200)
        let revocation = "DELETE /v1/api-keys/\(keys[3].split(separator: "_")[1])"
        #expect(try await ask(revocation, cluster, port, key: cluster.firstKey).status == 200)
        try await cluster.wait("the revoked stream to end") { other.read().received.hasSuffix("0\r\n\r\n") }

        // Every fourth stranger made a whole request, and may stay idle for longer.
        let slow = strangers.indices.suffix(200).filter { $0 % 4 != 2 }.map { strangers[$0] }
        try await cluster.wait("slow clients and stalled streams to be dropped") {
            for connection in slow { connection.send("x") }
            try await Task.sleep(for: .milliseconds(200))
            let open = try await metric(#"e164_http_streams_open{kind="events"}"#, cluster, port)
            return open == 0 && slow.allSatisfy { $0.read().isClosed }
        }
        for reason in ["header_timeout", "body_timeout", "reader_timeout", "evicted"] {
            let name = #"e164_connections_dropped_total{listener="api",reason="\#(reason)"}"#
            #expect(try await metric(name, cluster, port) > 0, "\(reason)")
        }
        #expect(!cluster.log(1).contains("Too many open files"))
        #expect(cluster.stop(1) == 0)
    }

    @Test("Unfinished TLS handshakes on the API and peer ports lock nobody out, and time out")
    func handshakes() async throws {
        let cluster = try TestCluster(count: 1, isPlain: false)
        defer { cluster.stopAllAndRemove() }
        let port = try await start(cluster)
        let peerPort = try #require(Int(cluster.place(1).split(separator: ":")[1]))
        let status = ["cluster", "status", "--ca", "\(cluster.directory)/ca.pem"]
        var strangers: [RawConnection] = []
        for index in 0..<2_400 {
            // The first bytes of a TLS record, or nothing.
            let start = index % 4 < 2 ? "\u{16}\u{03}\u{01}" : ""
            strangers.append(try RawConnection(port: index % 2 == 0 ? port : peerPort, sending: start))
        }
        #expect(try await cluster.run(status, at: [1]).status == 0)
        try await cluster.wait("the handshakes to time out") { strangers.allSatisfy { $0.read().isClosed } }
        #expect(!cluster.log(1).contains("Too many open files"))
        #expect(cluster.stop(1) == 0)
    }

    /// Starts the node with a soft and hard limit of 1,024 descriptors, and returns its API port.
    private func start(_ cluster: TestCluster) async throws -> Int {
        let script = cluster.directory + "/limited"
        let text = "#!/bin/sh\nulimit -n 1024\nexec '\(TestCluster.binary)' \"$@\"\n"
        try text.write(toFile: script, atomically: false, encoding: .utf8)
        chmod(script, 0o700)
        try await cluster.start([1], program: script)
        return try #require(URL(string: cluster.url(1))?.port)
    }

    private func stream(_ port: Int, key: String, query: String = "") throws -> RawConnection {
        let headers = "Host: x\r\nAccept: text/event-stream\r\nAuthorization: Bearer \(key)\r\n\r\n"
        return try RawConnection(port: port, sending: "GET /v1/changes\(query) HTTP/1.1\r\n" + headers)
    }

    private func expectService(_ cluster: TestCluster, _ port: Int, key: String, round: Int) async throws {
        #expect(try await ask("GET /readyz", cluster, port).status == 200)
        #expect(
            try await ask("POST /v1/numbers/+1303220\(1_000 + round)/allocate", cluster, port, key: key).status == 201
        )
    }

    /// Makes one request on a new connection.
    private func ask(_ line: String, _ cluster: TestCluster, _ port: Int, key: String = "") async throws
        -> RawConnection
    {
        let headers = "Host: x\r\nConnection: close\r\nAuthorization: Bearer \(key)\r\n\r\n"
        let connection = try RawConnection(port: port, sending: "\(line) HTTP/1.1\r\n" + headers)
        try await cluster.wait("an answer to \(line.prefix(20))") { connection.read().isClosed }
        return connection
    }

    private func metric(_ name: String, _ cluster: TestCluster, _ port: Int) async throws -> Int {
        let lines = try await ask("GET /metrics", cluster, port).received.split(separator: "\n")
        return try #require(lines.first { $0.hasPrefix(name + " ") }.flatMap { Int($0.dropFirst(name.count + 1)) })
    }
}
