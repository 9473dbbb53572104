import ClientTestSupport
import Formats
import NIOHTTP1
import Numbering
import RegistryClient
import RegistryContract
import Testing

/// What the client does when nodes fail.
@Suite(.serialized)
struct FailOverTests {
    private static func write(_ path: String = "/v1/x", id: RequestID? = nil) -> ClientRequest {
        var request = ClientRequest(method: .POST, path: path)
        request.body = .json(["a": 1])
        request.requestID = id ?? .random()
        return request
    }

    @Test("A node that is down is skipped")
    func passesOverDeadNode() async throws {
        let node = FakeNode { _, _ in .init(status: 201, body: #"{"ok":true}"#, etag: "\"7\"") }
        try await FakeNode.run([node]) { addresses in
            try await withClient([deadAddress] + addresses) { client in
                let response = try await client.send(FailOverTests.write())
                #expect(response.status == 201)
                #expect(response.version == 7)
                #expect(response.node == 1)
                _ = try await client.send(FailOverTests.write())
            }
        }
        #expect(node.asked.count == 2)
    }

    @Test("If a node reports no quorum, the next node is tried with the same request ID")
    func sameRequestID() async throws {
        let first = FakeNode { _, _ in .problem(503, "no-quorum") }
        let second = FakeNode { _, _ in .init(status: 201) }
        try await FakeNode.run([first, second]) { addresses in
            try await withClient(addresses) { client in
                let response = try await client.send(FailOverTests.write())
                #expect(response.node == 1)
            }
        }
        #expect(first.asked.count == 1)
        #expect(second.asked.count == 1)
        #expect(first.asked[0].requestID != nil)
        #expect(first.asked[0].requestID == second.asked[0].requestID)
    }

    @Test("A node that times out is skipped, and the request keeps its ID")
    func slowNode() async throws {
        let slow = FakeNode { _, _ in .init(delay: .seconds(90)) }
        let second = FakeNode { _, _ in .init(status: 201) }
        try await FakeNode.run([slow, second]) { addresses in
            try await withClient(addresses, change: { $0.attemptTimeout = .seconds(1) }) { client in
                let id = try #require(RequestID("order-66"))
                let response = try await client.send(FailOverTests.write(id: id))
                #expect(response.node == 1)
            }
        }
        #expect(Set(slow.asked.map(\.requestID)) == ["order-66"])
        #expect(Set(second.asked.map(\.requestID)) == ["order-66"])
    }

    @Test("A request that may take long is not sent to a frozen node", .timeLimit(.minutes(1)))
    func frozenNode() async throws {
        let frozen = FakeNode(isFrozen: true) { _, _ in .init(delay: .seconds(600)) }
        let second = FakeNode { _, _ in .init(status: 201) }
        try await FakeNode.run([frozen, second]) { addresses in
            try await withClient(addresses, change: { $0.attemptTimeout = .seconds(2) }) { client in
                var request = FailOverTests.write()
                (request.preferredNode, request.attemptTimeout) = (0, .seconds(30))
                let response = try await client.send(request)
                #expect(response.node == 1)
            }
        }
        #expect(frozen.asked.isEmpty)
    }

    @Test(
        "A wrong password is tried on only one node, because every attempt counts",
        arguments: [(401, "wrong-credentials"), (403, "wrong-code"), (429, "rate-limited")]
    )
    func wrongPassword(status: Int, code: String) async throws {
        let nodes = (0..<2).map { _ in FakeNode { _, _ in .problem(status, code) } }
        try await FakeNode.run(nodes) { addresses in
            try await withClient(addresses) { client in
                let error = await #expect(throws: ClientError.self) {
                    try await client.v1.sessions.logIn {
                        $0[text: \.mail] = "jane@a.example"
                        $0[text: \.password] = "wrong"
                    }
                }
                #expect(error?.problem?.code == code)
            }
        }
        #expect(nodes.map(\.asked.count).reduce(0, +) == 1)
    }

    private func useCode(_ client: RegistryClient) async throws(ClientError) {
        _ = try await client.v1.accounts.reset("jane@a.example") {
            $0[text: \.code] = "7777-7777"
            $0[text: \.password] = "tangerine viaduct 4417"
        }
    }

    @Test("A code isn't shown to a second node while the first is still hashing")
    func slowHash() async throws {
        let slow = FakeNode { _, _ in .init(body: #"{"detail":"The password was set."}"#, delay: .seconds(3)) }
        let second = FakeNode { _, _ in .problem(403, "wrong-code") }
        try await FakeNode.run([slow, second]) { addresses in
            try await withClient(addresses, change: { $0.attemptTimeout = .seconds(2) }) { try await useCode($0) }
        }
        #expect(slow.asked.count == 1 && second.asked.isEmpty)
    }

    @Test("A timeout that a program sets holds for a code too")
    func ownTimeout() async throws {
        let node = FakeNode { _, _ in .init(body: #"{"detail":"The password was set."}"#, delay: .seconds(20)) }
        try await FakeNode.run([node]) { addresses in
            try await withClient(addresses, change: { $0.timeout = .seconds(1) }) { client in
                _ = await #expect(throws: ClientError.self) { try await useCode(client) }
            }
        }
    }

    @Test("A code isn't called wrong if a lost attempt may have used it")
    func codeAfterUnknown() async throws {
        let node = FakeNode { _, count in count < 2 ? .problem(503, "unknown-outcome") : .problem(403, "wrong-code") }
        try await FakeNode.run([node]) { addresses in
            try await withClient(addresses) { client in
                let error = await #expect(throws: ClientError.self) { try await useCode(client) }
                #expect(error?.problem == nil && error?.description.contains("may have used the code") == true)
            }
        }
    }

    @Test("Only a bulk request keeps waiting for an overloaded node", arguments: [true, false])
    func overloaded(isBulk: Bool) async throws {
        let node = FakeNode { _, count in count < 6 ? .problem(503, "overloaded") : .init() }
        try await FakeNode.run([node]) { addresses in
            try await withClient(addresses) { client in
                var request = FailOverTests.write()
                request.isBulk = isBulk
                let response = try? await client.send(request)
                #expect((response != nil) == isBulk)
            }
        }
        #expect(node.asked.count == (isBulk ? 6 : 3) && Set(node.asked.map(\.requestID)).count == 1)
    }

    @Test("A bulk request outlasts its timeout at a slow node, but leaves a frozen one", arguments: [false, true])
    func slowBulkRequest(isFrozen: Bool) async throws {
        let slow = FakeNode(isFrozen: isFrozen) { _, _ in .init(delay: .seconds(isFrozen ? 600 : 4)) }
        try await FakeNode.run([slow, FakeNode { _, _ in .init() }]) { addresses in
            try await withClient(addresses, change: { $0.connectionsPerNode = 1 }) { client in
                var request = FailOverTests.write()
                (request.isBulk, request.attemptTimeout) = (true, .seconds(isFrozen ? 1 : 3))
                if !isFrozen { request.timeout = request.attemptTimeout }
                let response = try await client.send(request)
                #expect(response.node == (isFrozen ? 1 : 0))
            }
        }
    }

    @Test("A request with an unknown outcome is retried with the same ID until the outcome is known")
    func resolvesUnknown() async throws {
        let node = FakeNode { _, count in
            count < 4 ? .problem(503, "unknown-outcome") : .init(status: 201, body: #"{"state":"assigned"}"#)
        }
        try await FakeNode.run([node]) { addresses in
            try await withClient(addresses) { client in
                let response = try await client.send(FailOverTests.write())
                #expect(try response.json()["state"] == "assigned")
            }
        }
        #expect(node.asked.count == 4)
        #expect(Set(node.asked.map(\.requestID)).count == 1)
    }

    @Test("An outcome that stays unknown is reported as unknown, with the ID to retry with")
    func staysUnknown() async throws {
        let node = FakeNode { _, _ in .problem(503, "unknown-outcome") }
        let id = try #require(RequestID("id-1"))
        try await FakeNode.run([node]) { addresses in
            try await withClient(addresses, change: { $0.timeout = .seconds(10) }) { client in
                let error = await #expect(throws: ClientError.self) {
                    try await client.send(FailOverTests.write(id: id))
                }
                guard case .unknownOutcome(id, _) = error else {
                    Issue.record("\(String(describing: error))")
                    return
                }
            }
        }
        #expect(node.asked.count > 1)
    }

    @Test("A lost request that a quorum then rejects is reported as rejected")
    func refusedAfterUnknown() async throws {
        let first = FakeNode { _, _ in .init(delay: .seconds(90)) }
        let second = FakeNode { _, _ in .problem(409, "taken", #","holder":{"ocn":"073H"}"#) }
        try await FakeNode.run([first, second]) { addresses in
            try await withClient(addresses, change: { $0.attemptTimeout = .seconds(1) }) { client in
                let error = await #expect(throws: ClientError.self) { try await client.send(FailOverTests.write()) }
                guard case .refused(let problem) = error else {
                    Issue.record("\(String(describing: error))")
                    return
                }
                #expect(problem.holder == "073H")
            }
        }
    }

    @Test("A rejected request is not retried on the next node")
    func refusalIsFinal() async throws {
        let first = FakeNode { _, _ in .problem(409, "taken") }
        let second = FakeNode { _, _ in .init() }
        try await FakeNode.run([first, second]) { addresses in
            try await withClient(addresses) { client in
                await #expect(throws: ClientError.self) { try await client.send(FailOverTests.write()) }
            }
        }
        #expect(second.asked.isEmpty)
    }

    @Test("A key that one node does not know yet is tried at the next, and refused when none knows it")
    func youngKey() async throws {
        let first = FakeNode { _, _ in .problem(401, "unauthenticated") }
        let second = FakeNode { asked, _ in
            asked.authorization == "Bearer e164_good_x" ? .init() : .problem(401, "unauthenticated")
        }
        try await FakeNode.run([first, second]) { addresses in
            try await withClient(addresses, change: { $0.apiKey = APIKey("e164_good_x") }) { client in
                let response = try await client.send(ClientRequest(method: .GET, path: "/v1/cluster"))
                #expect(response.node == 1)
            }
            try await withClient(addresses, change: { $0.apiKey = APIKey("e164_bad_x") }) { client in
                let error = await #expect(throws: ClientError.self) {
                    try await client.send(ClientRequest(method: .GET, path: "/v1/cluster"))
                }
                guard case .refused(let problem) = error else {
                    Issue.record("\(String(describing: error))")
                    return
                }
                #expect(problem.status == 401)
            }
        }
        #expect(first.asked.count == 2)
    }

    @Test("If no node can serve, each is listed with its reason, and the outcome is not reported as unknown")
    func allDown() async throws {
        let node = FakeNode { _, _ in .problem(503, "no-quorum") }
        try await FakeNode.run([node]) { addresses in
            try await withClient([deadAddress] + addresses) { client in
                let error = await #expect(throws: ClientError.self) { try await client.send(FailOverTests.write()) }
                guard case .unavailable(let failures) = error else {
                    Issue.record("\(String(describing: error))")
                    return
                }
                #expect(failures.count == 2)
                #expect(failures[0].reason.contains("refused"), "\(failures)")
                #expect(failures[1].reason.contains("can't reach a quorum"), "\(failures)")
            }
        }
        #expect(node.asked.count == 3)
    }

    @Test("A lost read is retried on another node and never reported as unknown")
    func lostRead() async throws {
        let node = FakeNode { _, _ in .init(delay: .seconds(90)) }
        try await FakeNode.run([node]) { addresses in
            try await withClient(addresses, change: { $0.timeout = .milliseconds(200) }) { client in
                let error = await #expect(throws: ClientError.self) {
                    try await client.send(ClientRequest(method: .GET, path: "/v1/x"))
                }
                guard case .unavailable = error else {
                    Issue.record("\(String(describing: error))")
                    return
                }
            }
        }
    }

    @Test("Queries and texts are percent-encoded")
    func encodesQueries() async throws {
        let node = FakeNode { _, _ in .init() }
        try await FakeNode.run([node]) { addresses in
            try await withClient(addresses) { client in
                var request = ClientRequest(method: .GET, path: "/v1/x")
                request.query = [("q", "a b&c"), ("ü", "+1")]
                _ = try await client.send(request)
            }
        }
        #expect(node.asked.map(\.target) == ["/v1/x?q=a%20b%26c&%C3%BC=%2B1"])
    }
}
