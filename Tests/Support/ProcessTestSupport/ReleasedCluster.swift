import Foundation
import TestTiers

/// Three stopped nodes that a released program wrote. `scripts/generate-released-cluster` creates the archive.
package struct ReleasedCluster {
    /// A released program, if `scripts/test-upgrade` has built one.
    package static var program: String? { ProcessInfo.processInfo.environment["E164_RELEASED_PROGRAM"] }

    package init() {}

    /// Unpacks the nodes and returns the first system administrator's API key.
    ///
    /// Client ports start at `basePort`. Peer ports, which originally started 1,000 higher, follow immediately.
    func unpack(to folder: String, basePort: Int) throws -> String {
        try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        let archive = RepositoryFile.path("Tests/Fixtures/released-cluster.tar.gz")
        let tar = Process()
        tar.executableURL = URL(fileURLWithPath: "/usr/bin/tar")
        tar.arguments = ["--extract", "--file", archive, "--directory", folder]
        try tar.run()
        tar.waitUntilExit()
        for node in 1...3 {
            let path = "\(folder)/node-\(node)/node.yaml"
            let original = try String(contentsOfFile: path, encoding: .utf8)
            let port = /(port: |127\.0\.0\.1:)([0-9]{5})/
            // Every file lists all members, so its lowest port is the first client port.
            let first = original.matches(of: port).compactMap { Int($0.2) }.min() ?? 0
            // Replace in one pass, because a new port can equal an old one.
            let text: String = original.replacing(port) { match -> String in
                let offset = (Int(match.2) ?? 0) - first
                return "\(match.1)\(basePort + (offset < 1_000 ? offset : offset - 1_000 + 3))"
            }
            try text.write(toFile: path, atomically: true, encoding: .utf8)
        }
        return try String(contentsOfFile: folder + "/api-key", encoding: .utf8)
            .trimmingCharacters(in: .whitespacesAndNewlines)
    }
}
