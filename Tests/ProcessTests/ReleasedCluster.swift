import Foundation

/// Three stopped nodes of a release, stored next to the repository.
struct ReleasedCluster {
    /// The first system administrator's key.
    let key: String
    private let archive: String
    private let basePort: Int

    /// The newest release's cluster, or `nil` if there is none, in which case the tests are skipped.
    static let newest: ReleasedCluster? = {
        let root = RepositoryFile.path("../shared/released")
        let releases = (try? FileManager.default.contentsOfDirectory(atPath: root)) ?? []
        return releases.sorted().compactMap { ReleasedCluster(folder: "\(root)/\($0)") }.last
    }()

    /// That release's program, if it has been built. Otherwise, the nodes run the program under test from the start.
    static var program: String? { ProcessInfo.processInfo.environment["E164_RELEASED_PROGRAM"] }

    private init?(folder: String) {
        struct Expected: Decodable {
            struct Data: Decodable {
                var name: String
                var archive: String
                var basePort: Int?
                var keys: [String: String]?
            }

            var data: [Data]
        }
        guard let text = FileManager.default.contents(atPath: folder + "/expected.json"),
            let expected = try? JSONDecoder().decode(Expected.self, from: text),
            let data = expected.data.first(where: { $0.name == "three-nodes" }),
            let key = data.keys?["systemAdministrator"], let basePort = data.basePort
        else { return nil }
        self.key = key
        self.basePort = basePort
        archive = "\(folder)/\(data.archive)"
    }

    /// Client ports start at `basePort`. Peer ports, which originally started 1,000 higher, follow immediately.
    func unpack(to folder: String, basePort: Int) throws {
        try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        let tar = Process()
        tar.executableURL = URL(fileURLWithPath: "/usr/bin/tar")
        tar.arguments = ["--extract", "--file", archive, "--directory", folder, "--strip-components", "1"]
        try tar.run()
        tar.waitUntilExit()
        for node in 1...3 {
            let path = "\(folder)/node-\(node)/node.yaml"
            var text = try String(contentsOfFile: path, encoding: .utf8)
            for index in 0..<3 {
                for (old, new) in [(index, index), (1_000 + index, 3 + index)] {
                    text = text.replacingOccurrences(of: "\(self.basePort + old)", with: "\(basePort + new)")
                }
            }
            try text.write(toFile: path, atomically: true, encoding: .utf8)
        }
    }
}
