import Foundation

/// `demo.json`, which lists the demo's nodes and credentials. It is written when the demo is ready, and again whenever
/// a node starts.
package struct DemoFile: Codable, Sendable {
    package struct Node: Codable, Sendable {
        package var id: Int
        package var api: String
        package var pid: Int32
        package var data: String

        package init(id: Int, api: String, pid: Int32, data: String) {
            self.id = id
            self.api = api
            self.pid = pid
            self.data = data
        }
    }

    package struct APIKeys: Codable, Sendable {
        package var systemAdministrator: String

        package init(systemAdministrator: String) {
            self.systemAdministrator = systemAdministrator
        }
    }

    package struct Carrier: Codable, Sendable {
        package var ocn: String
        package var name: String
        package var apiKey: String

        package init(ocn: String, name: String, apiKey: String) {
            self.ocn = ocn
            self.name = name
            self.apiKey = apiKey
        }
    }

    /// A demo login: a user with an email address, or a subscriber with a number.
    package struct Account: Codable, Sendable {
        package var role: String
        package var mail: String?
        package var number: String?
        package var ocn: String?
        package var password: String

        package init(role: String, mail: String? = nil, number: String? = nil, ocn: String? = nil, password: String) {
            self.role = role
            self.mail = mail
            self.number = number
            self.ocn = ocn
            self.password = password
        }
    }

    /// The default directory of a demo.
    package static let defaultDirectory = "e164-demo"

    package var nodes: [Node]
    package var apiKeys: APIKeys
    package var carriers: [Carrier]
    /// One account per role. `nil` in a demo created by an earlier version.
    package var accounts: [Account]?

    package init(nodes: [Node], apiKeys: APIKeys, carriers: [Carrier]) {
        self.nodes = nodes
        self.apiKeys = apiKeys
        self.carriers = carriers
    }

    static func path(in directory: String) -> String { directory + "/demo.json" }

    /// Reads the file, or returns `nil` if it doesn't exist.
    package static func load(from directory: String) throws -> DemoFile? {
        guard let data = FileManager.default.contents(atPath: path(in: directory)) else { return nil }
        return try JSONDecoder().decode(DemoFile.self, from: data)
    }

    /// Replaces the file atomically. Only its owner can read it, because it contains keys.
    package func save(in directory: String) throws {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
        let path = DemoFile.path(in: directory)
        let temporary = path + ".new"
        try? FileManager.default.removeItem(atPath: temporary)
        let made = FileManager.default.createFile(
            atPath: temporary,
            contents: try encoder.encode(self),
            attributes: [.posixPermissions: 0o600]
        )
        guard made, rename(temporary, path) == 0 else { throw CocoaError(.fileWriteUnknown) }
    }
}
