import Foundation
import Glibc
import ProcessTestSupport
import TestTiers
import Testing

/// A real route server that follows real nodes.
@Suite(.serialized, .system)
struct RouteServerTests {
    /// Set `E164_SEED` to try other sequences.
    private static let seed = ProcessInfo.processInfo.environment["E164_SEED"].flatMap { UInt64($0) } ?? 1

    @Test("A route server answers as the nodes do after random changes and kills", .timeLimit(.minutes(8)))
    func randomChanges() async throws {
        let cluster = try TestCluster()
        defer { cluster.stopAllAndRemove() }
        let world = try await RouteWorld(cluster, seed: Self.seed)
        let server = world.server
        // A port order must be due more than a minute after it is approved, so it runs beside everything else.
        let ordered = ["+12127390001", "+12127390002"]
        world.watched += ordered
        try await world.require("/v1/ocns/5274", #"{"routingNumber": "+19175550000"}"#, .PATCH)
        for number in ordered { try await world.require("/v1/numbers/\(number)/allocate", #"{"ocn": "9104"}"#) }
        let order = #"{"ocn": "5274", "numbers": \#(ordered), "dueAt": "\#(RouteWorld.orderDueTime)"}"#
        try await world.require(try await world.placeOrder(order) + "/approve")
        let routed = try await world.placeRoutedOrder()
        // Two area codes that close and reopen: one with a number and a block, and one outside +1.
        let (areaCodes, inAreas) = (["303", "44-20"], ["+13037360001", "+442079460958"])
        try await world.require("/v1/area-codes", #"{"areaCode": "44-20", "status": "open"}"#)
        for number in inAreas { try await world.require("/v1/numbers/\(number)/allocate", #"{"ocn": "9104"}"#) }
        try await world.require("/v1/blocks", #"{"block": "1303737", "ocn": "9104"}"#)
        world.watched += inAreas + ["+13037370001", "+442079460959"]

        for round in 0..<12 {
            if round % 4 == 0 { try await world.setStatus(round == 4 ? "open" : "closed", ofAreaCodes: areaCodes) }
            for _ in 0..<25 { try await world.change() }
            let node = world.pick([await world.followedNode(), await world.followedNode(), world.pick([1, 2, 3])])
            let (killsServer, killsNode, freezesNode) = (round % 2 == 1, round % 3 == 0, round % 6 == 2)
            if killsServer { server.end(SIGKILL) }
            if killsNode { cluster.kill(node) }
            if freezesNode { cluster.signal(node, SIGSTOP) }
            world.failedNode = killsNode || freezesNode ? node : nil
            for _ in 0..<25 { try await world.change() }
            if killsServer { try server.start() }
            try await world.expectSameAnswers("seed \(Self.seed), round \(round)")
            if killsNode { try cluster.launch(node) }
            if freezesNode { cluster.signal(node, SIGCONT) }
            try await cluster.waitUntilCaughtUp()
            world.failedNode = nil
        }
        try await cluster.wait("the port order to be due", seconds: 120) {
            server.rules(of: ordered[0]) == ["tel:\(ordered[0]);npdi;rn=+19175550000"]
        }
        try await cluster.wait("the port order with routing to be due", seconds: 120) {
            routed.keys.allSatisfy { server.rules(of: $0)?.contains { $0.contains(";rn=+1917") } == true }
        }
        for (number, rules) in routed { #expect(Set(server.rules(of: number) ?? []) == rules) }
        try await world.expectSameAnswers("after the port orders")
        for number in inAreas { #expect(server.rules(of: number)?.first?.hasPrefix("tel:\(number);npdi") == true) }
        let kinds: Set = [
            "allocation", "release", "port", "scheduled port", "number LRN", "SIP address", "block transfer",
            "routed port", "scheduled routed port", "port routing",
        ]
        #expect(kinds.subtracting(world.succeeded) == [], "these changes never succeeded")
    }

    @Test("A route server gives the same answers throughout a block transfer and a merger", .timeLimit(.minutes(4)))
    func transferAndMerger() async throws {
        let cluster = try TestCluster()
        defer { cluster.stopAllAndRemove() }
        let world = try await RouteWorld(cluster, seed: 1)
        var expected: [String: [String]] = [:]
        try await world.require("/v1/ocns/5274", #"{"routingNumber": "+19175550000"}"#, .PATCH)
        // The first block is transferred, and the second is merged.
        for code in ["1212741", "1212742"] {
            try await world.require("/v1/blocks", #"{"block": "\#(code)", "ocn": "9104"}"#)
            for node in 1...3 {
                try await cluster.wait("the grant to finish") {
                    try await cluster.call(.GET, node, "/v1/blocks/" + code).json["status"] == "settled"
                }
            }
            try await world.require("/v1/blocks/" + code, #"{"routingNumber": "+\#(code)9999"}"#, .PATCH)
            try await world.require("/v1/orders", #"{"operation": "allocate", "ocn": "9104", "block": "\#(code)-0"}"#)
            for line in ["0000", "0499", "0500", "0999"] {
                expected["+" + code + line] = ["tel:+\(code)\(line);npdi;rn=+\(code)9999"]
            }
        }
        func shows(_ member: String, for number: String) async -> Bool {
            await world.server.call("/v1/numbers/\(number)/route").body.contains(member)
        }
        for number in expected.keys {
            try await cluster.wait(number) { await shows(#""routingNumber":"+"#, for: number) }
        }

        let watcher = RouteWatcher(world.server, expecting: expected)
        try await world.require("/v1/blocks/1212741/transfer", #"{"ocn": "073H"}"#)
        try await cluster.wait("the transfer") { await shows(#""blockHolder":"073H""#, for: "+12127410000") }
        let merger = try await world.require("/v1/mergers", #"{"from": "9104", "to": "5274"}"#)
        try await cluster.wait("the merger", seconds: 120) {
            try await cluster.call(.GET, 1, "/v1/mergers/" + merger).json["state"] == "completed"
        }
        world.watched += expected.keys
        try await world.expectSameAnswers("after the merger")
        #expect(await shows(#""ocn":"5274""#, for: "+12127410999"))
        let (answers, wrong) = watcher.stop()
        #expect(answers > expected.count && wrong.isEmpty, "\(wrong.prefix(5)) among \(answers) answers")
    }

    @Test("Without any node, a route server restarts, reports its staleness and ports on time", .timeLimit(.minutes(3)))
    func outage() async throws {
        let cluster = try TestCluster(count: 1)
        defer { cluster.stopAllAndRemove() }
        let world = try await RouteWorld(cluster, seed: 1)
        let (server, number) = (world.server, "+12127371001")
        try await world.require("/v1/blocks", #"{"block": "1212737", "ocn": "9104"}"#)
        try await cluster.wait("the grant to finish") {
            try await cluster.call(.GET, 1, "/v1/blocks/1212737").json["status"] == "settled"
        }
        try await world.require("/v1/ocns/9104", #"{"routingNumber": null}"#, .PATCH)
        try await world.require("/v1/ocns/073H", #"{"routingNumber": "+13125550000"}"#, .PATCH)
        try await world.require("/v1/numbers/\(number)/allocate", #"{"ocn": "9104"}"#)
        try await world.require("/v1/numbers/\(number)/port", #"{"ocn": "073H"}"#)
        // A whole second, because a request drops what is finer than a millisecond, and the port would seem early.
        let due = Date(timeIntervalSince1970: Date().timeIntervalSince1970.rounded(.up) + 10)
        try await world.require("/v1/numbers/\(number)/port/approve", #"{"dueAt": "\#(due.formatted(.iso8601))"}"#)
        // The second of these later changes shows that the first, and so the approval, is in the route server's file.
        for later in ["+12127371003", "+12127371004"] {
            try await world.require("/v1/numbers/\(later)/allocate", #"{"ocn": "9104"}"#)
            try await cluster.wait(later) {
                await server.call("/v1/numbers/\(later)/route").body.contains(#""ocn":"9104""#)
            }
        }
        #expect(await server.call("/v1/health").status == 200)
        cluster.kill(1)
        server.end(SIGKILL)
        try server.start()
        try await cluster.wait("the route server to restart") {
            await server.call("/v1/health").body.contains("stale\"")
        }
        #expect(await server.call("/v1/health").status == 503)
        #expect(await server.call("/metrics").body.contains("\ne164_route_ready 1\n"))
        #expect(server.rules(of: "+12127371002") == ["tel:+12127371002;npdi"])
        var rules: [String]?
        try await cluster.wait("the port") {
            rules = server.rules(of: number)
            return rules != ["tel:\(number);npdi"]
        }
        #expect(Date().timeIntervalSince(due) >= 0)
        #expect(rules == ["tel:\(number);npdi;rn=+13125550000"])
        #expect(server.end(SIGTERM) == 0)
    }

    @Test("A route server drops the changes that a restored backup does not have", .timeLimit(.minutes(3)))
    func restoredBackup() async throws {
        let cluster = try TestCluster(count: 1)
        defer { cluster.stopAllAndRemove() }
        let world = try await RouteWorld(cluster, seed: 1)
        let (kept, lost) = ("+12127360001", "+12127360002")
        try await world.require("/v1/numbers/\(kept)/allocate", #"{"ocn": "9104"}"#)
        let listing = try await cluster.run(["cluster", "backup", "--format", "csv"], at: [1]).text
        let row = try #require(listing.split(whereSeparator: \.isNewline).first { $0.hasPrefix("1,done,") })
        try await world.require("/v1/numbers/\(kept)/release")
        try await world.require("/v1/numbers/\(lost)/allocate", #"{"ocn": "9104"}"#)
        try await world.expectSameAnswers("before the restore")
        cluster.kill(1)
        let restored = try TestCluster(restoring: String(row.split(separator: ",")[2]), inPlaceOf: cluster)
        defer { restored.stopAllAndRemove() }
        try await restored.startAll()
        try await cluster.wait("the restored routes") { world.server.rules(of: lost) == ["code 3"] }
        #expect(world.server.rules(of: kept) == ["tel:\(kept);npdi;rn=+13129990000"])
    }

    @Test("A route server takes the choice of not found from the nodes", .timeLimit(.minutes(3)))
    func notFound() async throws {
        let cluster = try TestCluster(count: 1)
        defer { cluster.stopAllAndRemove() }
        let world = try await RouteWorld(cluster, seed: 1, policy: "routeByBlock: false")
        try await world.require("/v1/blocks", #"{"block": "1212736", "ocn": "9104"}"#)
        try await world.expectSameAnswers("with a block")
        #expect(world.server.rules(of: "+12127360999") == ["code 3"])
        let route = await world.server.call("/v1/numbers/(212)%20736-0999/route").body
        #expect(route.hasSuffix(#""routedBy":null,"blockHolder":"9104","lrn":null}"#))
    }

    @Test("A route server names a name server outside its zone, and explains a taken port", .timeLimit(.minutes(3)))
    func setUp() async throws {
        let cluster = try TestCluster(count: 1)
        defer { cluster.stopAllAndRemove() }
        let server = try await RouteWorld(cluster, seed: 1).server
        try await cluster.wait("the route server") { server.log.contains("route server is ready") }
        #expect(server.response(about: "+1").firstRange(of: Array("\u{9}localhost\0".utf8)) != nil)
        let second = try await TestRouteServer(cluster, options: ["--dns", "127.0.0.1:\(server.dnsPort)"])
        try second.start()
        try await cluster.wait("the error") { second.log.contains("choose another with --dns") }
    }

    @Test("A node finds the caller name for a caller ID in any form that a PBX sends", .timeLimit(.minutes(3)))
    func callerIDs() async throws {
        let cluster = try TestCluster(count: 1)
        defer { cluster.stopAllAndRemove() }
        let world = try await RouteWorld(cluster, seed: 1)
        try await world.require("/v1/area-codes", #"{"areaCode": "44-20", "status": "open"}"#)
        for number in ["+12127360001", "+442079460958"] {
            try await world.require("/v1/numbers/\(number)/allocate", #"{"ocn": "9104", "cnam": "Front Desk"}"#)
        }
        let known = ["2127360001", "12127360001", "%2B12127360001", "442079460958", "%2B442079460958"]
        for callerID in known + ["", "anonymous", "Restricted", "7360001", "n/a"] {
            let answer = try await cluster.call(.GET, 1, "/v1/numbers/\(callerID)/cnam?format=text")
            #expect(
                answer.status == 200 && answer.body == (known.contains(callerID) ? "FRONT DESK" : ""),
                "\(callerID)"
            )
        }
    }

    @Test("A route server answers only allowed networks, and limits connections and bodies", .timeLimit(.minutes(3)))
    func limits() async throws {
        let cluster = try TestCluster(count: 1)
        defer { cluster.stopAllAndRemove() }
        let server = try await RouteWorld(cluster, seed: 1).server
        let closed = try await TestRouteServer(cluster, options: ["--allow", "127.0.0.2"])
        try closed.start()
        try await cluster.wait("both servers") {
            [server, closed].allSatisfy { $0.log.contains("route server is ready") }
        }
        let number = "+12127360001"
        #expect(closed.rules(of: number) == nil && closed.rules(of: number, overTCP: true) == nil)
        #expect(await closed.call("/v1/health").status == 0)

        // The server finds all of these waiting at once, and must keep exactly the first 128.
        server.signal(SIGSTOP)
        var idle = try (0..<128).map { _ in try RawConnection(port: server.dnsPort) }
        let late = try (0..<128).map { _ in try RawConnection(port: server.dnsPort) }
        server.signal(SIGCONT)
        try await cluster.wait("128 refusals") { (idle + late).count { $0.read().isClosed } >= 128 }
        #expect(idle.count { $0.isClosed } == 0)
        #expect(server.rules(of: number, overTCP: true) == nil && server.rules(of: number) == ["code 3"])
        try await cluster.wait("idle connections to be closed") { idle.allSatisfy { $0.read().isClosed } }
        idle = []
        try await cluster.wait("a free connection") { server.rules(of: number, overTCP: true) == ["code 3"] }

        let head = "POST /v1/routes HTTP/1.1\r\nHost: a\r\nContent-Length: 65537\r\n\r\n"
        let large = try RawConnection(port: server.httpPort, sending: head + String(repeating: " ", count: 65_537))
        try await cluster.wait("the refusal") { large.status == 413 }
        let plain = "GET /v1/numbers/%2B12127360001/route HTTP/1.1\r\nHost: a\r\n\r\n"
        let posted = "POST /v1/routes HTTP/1.1\r\nHost: a\r\nContent-Length: 1\r\n\r\n{"
        let mixed = try RawConnection(port: server.httpPort, sending: plain + posted + plain)
        try await cluster.wait("three answers in order") {
            mixed.read().received.components(separatedBy: "HTTP/1.1 ").map { $0.prefix(3) } == [
                "", "200", "400", "200",
            ]
        }
        #expect(await server.call("/v1/numbers/--/route").status == 422)
        #expect(await server.call("/v1/numbers/" + number).status == 404)
    }
}
