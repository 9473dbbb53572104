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
        try "\(text)\n\(wrong)\n".write(toFile: path, atomically: true, encoding: .utf8)
        let error = try #require(throws: ConfigurationError.self) { try NodeConfiguration.loadForServer(path) }
        #expect(error.description.contains(says) && error.description.contains(path))
    }
}
