import ProcessTestSupport
import Testing

/// One short run of the real program. It needs no other tools, and the program may be unoptimized.
struct SmokeTests {
    @Test("Three nodes give a number to one carrier, port it with a PIN, and route it", .timeLimit(.minutes(5)))
    func raceAndPort() async throws {
        let cluster = try TestCluster()
        defer { cluster.stopAllAndRemove() }
        try await cluster.startAll()
        let (rivals, gaining, lrn) = (["9104", "6529", "6664"], "073H", "+13125550000")
        try await cluster.prepare(carriers: rivals + [gaining])
        let carrier = try await cluster.call(.PATCH, 1, "/v1/ocns/\(gaining)", body: #"{"routingNumber": "\#(lrn)"}"#)
        try #require(carrier.status == 200, "\(carrier.body)")

        let number = "/v1/numbers/+12127360001"
        var claims: [TestCluster.Answer] = []
        try await withThrowingTaskGroup(of: TestCluster.Answer.self) { group in
            for (node, ocn) in zip(1...3, rivals) {
                group.addTask {
                    try await cluster.call(.POST, node, number + "/allocate", body: #"{"ocn": "\#(ocn)"}"#)
                }
            }
            for try await claim in group { claims.append(claim) }
        }
        claims.sort { $0.status < $1.status }
        let statuses = claims.map(\.status)
        try #require(statuses == [201, 409, 409], "\(claims)")
        let winner = try #require(claims[0].json["ocn"])
        for lost in claims.dropFirst() { #expect(lost.json["holder.ocn"] == winner, "\(lost.body)") }

        let issued = try await cluster.call(.POST, 1, number + "/pin")
        let pin = try #require(issued.json["pin"], "\(issued.body)")
        let request = #"{"pin": "\#(pin)", "ocn": "\#(gaining)"}"#
        let port = try await cluster.call(.POST, 2, number + "/port", body: request)
        try #require(port.status == 200 && port.json["state"] == "completed", "\(port.body)")

        // A node answers route lookups from its own replica, which may hear of the port a moment later.
        try await cluster.wait("node 3 to route the number to \(lrn)") {
            let route = try await cluster.call(.GET, 3, number + "/route").json
            return route["ocn"] == gaining && route["lrn"] == lrn
        }
    }

    @Test(
        "A program says so if it is not optimized",
        arguments: [["--version"], ["bench", "store", "--no-such-option"]]
    )
    func buildKind(arguments: [String]) throws {
        let text = try ProgramHelp.run(arguments).output
        #if DEBUG || DEVELOPMENT
        #expect(text.contains("not optimized"))
        #else
        #expect(!text.contains("not optimized"))
        #endif
    }
}
