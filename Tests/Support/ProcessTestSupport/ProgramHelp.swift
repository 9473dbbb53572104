import Foundation

/// The program's commands, as it describes them itself (`--experimental-dump-help` of swift-argument-parser).
package struct ProgramHelp: Sendable {
    package struct Command: Sendable {
        /// As "number show".
        package let path: String
        package let discussion: String
        /// Long and short option names, with their dashes.
        package let options: Set<String>
        /// The options that help shows.
        package let visibleOptions: Set<String>
        /// Other names for the command, which help shows.
        package let aliases: [String]
        package let isGroup: Bool
    }

    package let commands: [Command]

    /// The commands that run something, as opposed to groups.
    package var leaves: [Command] { commands.filter { !$0.isGroup } }

    struct Unreadable: Error {}

    package static func load() throws -> ProgramHelp { try loaded.get() }

    /// The description takes about a second to print and parse.
    private static let loaded = Result<ProgramHelp, any Error> {
        let (status, text) = try run(["--experimental-dump-help"])
        guard status == 0,
            let object = try JSONSerialization.jsonObject(with: Data(text.utf8)) as? [String: Any],
            let root = object["command"] as? [String: Any]
        else { throw Unreadable() }
        return ProgramHelp(commands: commands(of: root, path: []))
    }

    private static func commands(of command: [String: Any], path: [String]) -> [Command] {
        let inner = (command["subcommands"] as? [[String: Any]] ?? []).filter {
            $0["commandName"] as? String != "help" && $0["shouldDisplay"] as? Bool != false
        }
        let below: [Command] = inner.flatMap { commands(of: $0, path: path + [$0["commandName"] as? String ?? ""]) }
        let arguments = command["arguments"] as? [[String: Any]] ?? []
        return [
            Command(
                path: path.joined(separator: " "),
                discussion: command["discussion"] as? String ?? "",
                options: names(of: arguments),
                visibleOptions: names(of: arguments.filter { $0["shouldDisplay"] as? Bool != false }),
                aliases: command["aliases"] as? [String] ?? [],
                isGroup: !inner.isEmpty
            )
        ] + below
    }

    private static func names(of arguments: [[String: Any]]) -> Set<String> {
        let names = arguments.flatMap { $0["names"] as? [[String: Any]] ?? [] }.compactMap { name -> String? in
            guard let text = name["name"] as? String else { return nil }
            return (name["kind"] as? String == "long" ? "--" : "-") + text
        }
        return Set(names)
    }

    /// Runs the program to its end.
    ///
    /// `variables` are added to the environment that it inherits from this process.
    package static func run(
        _ arguments: [String],
        with variables: [String: String] = [:]
    ) throws -> (status: Int, output: String) {
        let process = Process()
        let output = Pipe()
        process.executableURL = URL(fileURLWithPath: TestCluster.binary)
        process.arguments = arguments
        process.environment = ProcessInfo.processInfo.environment.merging(variables) { $1 }
        process.standardInput = FileHandle.nullDevice
        process.standardOutput = output
        process.standardError = output
        try process.run()
        let data = output.fileHandleForReading.readDataToEndOfFile()
        process.waitUntilExit()
        return (Int(process.terminationStatus), String(decoding: data, as: UTF8.self))
    }
}
