import Foundation
import Node
import Registry
import Server
import Testing

struct ServerConfigurationTests {
    @Test(
        "A mistake that only the console or the email provider can detect is reported with its file",
        arguments: [
            ("web: {tiles: {url: tiles.example, attribution: somebody}}", "'web.tiles.url'"),
            (
                "messages: {smtp: {host: mail.example, port: 25, security: ssl, from: registry@mail.example}}",
                "'messages.smtp.security'"
            ),
            ("web: {tile: {}}", "did you mean 'web.tiles'?"),
        ]
    )
    func mistakes(wrong: String, says: String) throws {
        try withFile(adding: wrong) { path in
            let error = try #require(throws: ConfigurationError.self) { try NodeConfiguration.loadForServer(path) }
            #expect(error.description.contains(says) && error.description.contains(path))
        }
    }

    @Test(
        "An SMS sender can be a number, a name or a messaging service",
        arguments: [
            "from: '+12125550100'", "from: A&B Tel-1, callerID: '+12125550100'",
            "from: MG0123456789abcdef0123456789abcdef, callerID: '+12125550100'",
            "from: '+12125550100', senders: [{countryCode: 44, from: Example}, {countryCode: 353, from: +353209100100}]",
        ]
    )
    func senders(keys: String) throws {
        try withFile(adding: Self.twilio(keys)) { try NodeService.check(configuration: $0) }
    }

    @Test(
        "A wrong SMS sender is reported with its key",
        arguments: [
            ("from: '2125550100'", "from' must be a phone number"),
            ("from: '+1 212 555'", "from' must be a phone number"),
            ("from: TwelveLetter", "from' must be a phone number"),
            ("from: Télécom", "from' must be a phone number"),
            ("from: MG0123456789abcdef", "from' must be a phone number"),
            ("from: Example", "callerID' must be a phone number"),
            ("from: '+12125550100', callerID: Example", "callerID' must be a phone number"),
            ("from: '+12125550100', senders: [{countryCode: 44, from: ''}]", "senders.1.from' must be a phone number"),
            (
                "from: '+12125550100', senders: [{countryCode: 447, from: A}]",
                "senders.1.countryCode' must be a country"
            ),
            (
                "from: '+12125550100', senders: [{countryCode: -44, from: A}]",
                "senders.1.countryCode' must be a country"
            ),
            (
                "from: '+12125550100', senders: [{countryCode: 44, from: A}, {countryCode: 44, from: B}]",
                "senders.2.countryCode' repeats 44"
            ),
        ]
    )
    func wrongSenders(keys: String, says: String) throws {
        try withFile(adding: Self.twilio(keys)) { path in
            let error = try #require(throws: ConfigurationError.self) { try NodeService.check(configuration: path) }
            #expect(error.description.contains("'messages.twilio." + says), "\(error)")
        }
    }

    private static func twilio(_ keys: String) -> String { "messages: {twilio: {account: AC1, token: t, \(keys)}}" }

    /// Calls `body` with the path of a new node's file that ends with `line`.
    private func withFile(adding line: String, _ body: (String) throws -> Void) throws {
        let folder = FileManager.default.temporaryDirectory.path + "/e164-server-\(UUID().uuidString)"
        defer { try? FileManager.default.removeItem(atPath: folder) }
        var plan = ClusterPlan(
            nodes: [ClusterPlan.Node(number: 1, host: "127.0.0.1", peerPort: 7_441, apiPort: 8_441)],
            usesPlainHTTP: true
        )
        plan.passwordCost = ScryptCost(logRounds: 4, blockSize: 8, parallelism: 1)
        let path = try ClusterFiles.create(in: folder, plan).configurations[0]
        _ = try NodeConfiguration.loadForServer(path)
        let text = try String(contentsOfFile: path, encoding: .utf8)
        try "\(text)\n\(line)\n".write(toFile: path, atomically: true, encoding: .utf8)
        try body(path)
    }
}
