import Foundation
import Glibc
import ProcessTestSupport
import Replication
import Testing

/// Makes random changes to routes in a real cluster, and compares a route server with the nodes.
final class RouteWorld {
    static let carriers = ["9104", "073H", "6529"]
    /// Numbers in two thousands-blocks of one CO code, and in one of another.
    static let numbers = ["7360", "7361", "7370"].flatMap { block in (1...4).map { "+1212\(block)00\($0)" } }
    static let blocks = ["1212736", "1212736-1", "1212737-0"]

    let cluster: TestCluster
    let server: TestRouteServer
    /// Further numbers to compare.
    var watched: [String] = ["+12127360999", "+12127361999", "+12127370999", "+12127380999"]
    /// The node that is killed or frozen, if any.
    var failedNode: Int?
    /// The kinds of change that have succeeded at least once.
    private(set) var succeeded: Set<String> = []
    private var random: SplitMix64

    /// Starts the cluster, with the PowerDNS backend on, and a route server.
    init(_ cluster: TestCluster, seed: UInt64, policy: String = "") async throws {
        self.cluster = cluster
        random = SplitMix64(seed: seed)
        for node in 1...cluster.count {
            let path = "\(cluster.directory)/node-\(node)/node.yaml"
            let text = try String(contentsOfFile: path, encoding: .utf8)
                .replacingOccurrences(of: "#routeByBlock: true", with: policy)
            try (text + "\nenum: {socket: enum.sock}\n").write(toFile: path, atomically: true, encoding: .utf8)
        }
        try await cluster.startAll()
        try await ContestTests.prepare(cluster)
        server = try await TestRouteServer(cluster, options: ["--max-staleness", "2"])
        try server.start()
    }

    static func time(in seconds: Double) -> String {
        Date(timeIntervalSinceNow: seconds).formatted(Date.ISO8601FormatStyle(includingFractionalSeconds: true))
    }

    /// An order closes a minute before it is due. The rest is the time to place, approve and change it.
    static var orderDueTime: String { time(in: 90) }

    func pick<Value>(_ values: [Value]) -> Value { values[Int.random(in: values.indices, using: &random)] }

    private var liveNodes: [Int] { (1...cluster.count).filter { $0 != failedNode } }

    /// Sends a change that must succeed.
    @discardableResult
    func require(_ path: String, _ body: String = "{}", _ method: TestCluster.Method = .POST) async throws -> String {
        let answer = try await cluster.call(method, liveNodes[0], path, body: body)
        try #require(answer.status < 300, "\(path): \(answer.body)")
        return answer.json["id"] ?? answer.json["order.id"] ?? ""
    }

    /// Tries a random change on a random node. The registry refuses many of them.
    func change() async throws {
        let (number, block, ocn) = (pick(Self.numbers), pick(Self.blocks), pick(Self.carriers))
        let (path, carrier) = ("/v1/numbers/" + number, #"{"ocn": "\#(ocn)"}"#)
        let lrn = pick((0..<5).map { "\"+1312555000\($0)\"" } + ["null"])
        let voicemail = "10 10 voicemsg:sip sip:voicemail@b.example|sip:jane@b.example|sip:jane@b.example"
        let sip = pick(["sip:\(number)@a.example", "sips:jane@b.example", "mailto:jane@b.example", voicemail])
        let routed = #"{"ocn": "\#(ocn)", "routing": {"routingNumber": \#(lrn), "reachability": "\#(sip)"}}"#
        let changes: [(kind: String, method: TestCluster.Method, path: String, body: String)] = [
            ("allocation", .POST, path + "/allocate", carrier),
            ("allocation", .POST, path + "/allocate", #"{"ocn": "\#(ocn)", "type": "mobile"}"#),
            ("reservation", .POST, path + "/reserve", carrier),
            ("release", .POST, path + "/release", "{}"),
            ("reclaim", .POST, path + "/reclaim", "{}"),
            ("port", .POST, path + "/port/hand-over", carrier),
            ("scheduled port", .POST, path + "/port", carrier),
            ("routed port", .POST, path + "/port/hand-over", routed),
            ("scheduled routed port", .POST, path + "/port", routed),
            ("number LRN", .PATCH, path, #"{"routingNumber": \#(lrn)}"#),
            ("SIP address", .PATCH, path, #"{"reachability": "\#(sip)"}"#),
            ("carrier LRN", .PATCH, "/v1/ocns/" + ocn, #"{"routingNumber": \#(lrn)}"#),
            ("area LRN", .PATCH, "/v1/ocns/" + ocn, #"{"routingNumbers": {"212": \#(lrn)}}"#),
            ("block LRN", .PATCH, "/v1/blocks/" + block, #"{"routingNumber": \#(lrn)}"#),
            ("block grant", .POST, "/v1/blocks", #"{"block": "\#(block)", "ocn": "\#(ocn)"}"#),
            ("block transfer", .POST, "/v1/blocks/\(block)/transfer", carrier),
            ("block return", .POST, "/v1/blocks/\(block)/reclaim", "{}"),
        ]
        // A change of holder needs every node, and blocks allocations until it has them.
        let change = pick(
            changes.filter { failedNode == nil || !$0.path.hasPrefix("/v1/blocks") || $0.method == .PATCH }
        )
        let node = pick(liveNodes)
        guard try await cluster.call(change.method, node, change.path, body: change.body).status < 300 else { return }
        succeeded.insert(change.kind)
        guard change.path == path + "/port" else { return }
        _ = try await cluster.call(.POST, node, path + "/port/approve", body: #"{"dueAt": "\#(Self.time(in: 1.5))"}"#)
        // A port is pending too briefly for a later random change to find it.
        let routings = [#"{"routingNumber": "+13125550009"}"#, #"{"reachability": null}"#, nil, nil]
        guard let routing = pick(routings),
            try await cluster.call(.POST, node, path + "/port/routing", body: routing).status < 300
        else { return }
        succeeded.insert("port routing")
    }

    /// Returns the order's path.
    func placeOrder(_ body: String) async throws -> String {
        let placed = try await cluster.call(.POST, liveNodes[0], "/v1/port-ins", body: body)
        let id = try #require(placed.body.firstMatch(of: /"order":"([^"]+)"/), "\(placed.body)").1
        return "/v1/port-orders/\(id)"
    }

    /// Places and approves a port order with routing, and then changes that routing in both ways.
    ///
    /// - Returns: For each of its numbers, the ENUM rules that it must have once the order is due.
    func placeRoutedOrder() async throws -> [String: Set<String>] {
        let numbers = (1...4).map { "+1212739100\($0)" }
        watched += numbers
        for number in numbers { try await require("/v1/numbers/\(number)/allocate", #"{"ocn": "9104"}"#) }
        let order = """
            {"ocn": "5274", "numbers": \(numbers), "dueAt": "\(Self.orderDueTime)",
             "routing": {"routingNumber": "+19175550001", "reachability": "sip:all@c.example"},
             "numberRouting": [{"numbers": ["\(numbers[1])"], "reachability": "sip:\(numbers[1])@c.example"},
                               {"numbers": ["\(numbers[2])"], "routingNumber": "+19175550003"}]}
            """
        let path = try await placeOrder(order)
        try await require(path + "/approve")
        try await require(path + "/routing", #"{"routing": {"routingNumber": "+19175550002"}}"#)
        try await require("/v1/numbers/\(numbers[3])/port/routing", #"{"routingNumber": "+19175550004"}"#)
        return [
            numbers[0]: ["tel:\(numbers[0]);npdi;rn=+19175550002", "sip:all@c.example"],
            numbers[1]: ["tel:\(numbers[1]);npdi;rn=+19175550002", "sip:\(numbers[1])@c.example"],
            numbers[2]: ["tel:\(numbers[2]);npdi;rn=+19175550003", "sip:all@c.example"],
            numbers[3]: ["tel:\(numbers[3]);npdi;rn=+19175550004", "sip:all@c.example"],
        ]
    }

    /// Opens or closes area codes, and waits until that is done. Closing needs every node.
    func setStatus(_ status: String, ofAreaCodes codes: [String]) async throws {
        for path in codes.map({ "/v1/area-codes/" + $0 }) {
            try await require(path, #"{"status": "\#(status)"}"#, .PATCH)
            try await cluster.wait("\(path) to be \(status)") {
                try await cluster.call(.GET, liveNodes[0], path).json["status"] == status
            }
        }
    }

    /// The node that the route server follows.
    func followedNode() async -> Int {
        let health = await server.call("/v1/health").body
        return (1...cluster.count).first { health.contains("\"node\":\"\(cluster.url($0))\"") } ?? 1
    }

    /// Waits until the route server and every running node give the same answers over HTTP and ENUM, and deny no
    /// name above one that has an answer.
    func expectSameAnswers(_ occasion: String, location: SourceLocation = #_sourceLocation) async throws {
        var difference: String?
        try? await cluster.wait("the same answers") {
            difference = try await firstDifference()
            return difference == nil
        }
        try #require(difference == nil, "\(occasion): \(difference ?? "")\n\(server.log)", sourceLocation: location)
    }

    private func firstDifference() async throws -> String? {
        let numbers = Self.numbers + watched
        let body = #"{"numbers": \#(numbers)}"#
        // A route server gives SIP addresses only over DNS, which is compared below.
        func items(_ text: String) -> String {
            text.components(separatedBy: #","asOf""#)[0].replacing(/"sipAddresses":\["[^\]]*"\],/, with: "")
        }
        let own = items(await server.call("/v1/routes", body: body).body)
        for node in liveNodes {
            let expected = items(try await cluster.call(.POST, node, "/v1/routes", body: body).body)
            guard own == expected, own.hasPrefix(#"{"items""#) else {
                return "\(own) is not node \(node)'s \(expected)"
            }
        }
        let node = liveNodes[0]
        let backend = "\(cluster.directory)/node-\(node)/enum.sock"
        var prefixes: Set<String> = []
        for (index, number) in numbers.enumerated() {
            let rules = server.rules(of: number, overTCP: index % 3 == 0)
            let expected = TestRouteServer.rules(of: number, backend: backend)
            guard rules != nil, rules == expected else { return "\(number): \(rules ?? []) is not \(expected ?? [])" }
            if rules != ["code 3"] { prefixes.formUnion((2..<number.count).map { String(number.prefix($0)) }) }
            let path =
                "/api/2.2/lrn?tn=" + (number.hasPrefix("+1") ? "\(number.dropFirst(2))" : "%2B\(number.dropFirst())")
            let (yeti, nodes) = (await server.call(path), try await cluster.call(.GET, node, path))
            guard yeti.status == nodes.status, yeti.status == 404 || yeti.body == nodes.body else {
                return "\(yeti.body) is not \(nodes.body)"
            }
        }
        for prefix in prefixes.sorted() {
            let answers = [server.rules(of: prefix), TestRouteServer.rules(of: prefix, backend: backend)]
            guard answers == [[], []] else { return "\(prefix) is above a number, but gets \(answers)" }
        }
        return nil
    }
}
