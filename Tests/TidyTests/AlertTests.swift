import Foundation
import Testing

/// Checks the alert rules with Prometheus's own tool.
struct AlertTests {
    /// `nil` if it is not installed. Debian has it in the `prometheus` package.
    static let promtool: String? = {
        let path = ProcessInfo.processInfo.environment["PATH"] ?? ""
        let files = path.split(separator: ":").map { "\($0)/promtool" }
        return files.first { FileManager.default.isExecutableFile(atPath: $0) }
    }()

    @Test(
        "The alert rules are valid and pass their tests",
        .enabled(if: promtool != nil, "there is no promtool"),
        arguments: [["check", "rules", "alerts.yml"], ["test", "rules", "alerts_test.yml"]]
    )
    func rules(arguments: [String]) throws {
        let process = Process()
        let output = Pipe()
        process.executableURL = URL(fileURLWithPath: try #require(Self.promtool))
        process.arguments = arguments
        process.currentDirectoryURL = Tree.root.appendingPathComponent("packaging/prometheus")
        process.standardOutput = output
        process.standardError = output
        try process.run()
        let text = String(decoding: output.fileHandleForReading.readDataToEndOfFile(), as: UTF8.self)
        process.waitUntilExit()
        #expect(process.terminationStatus == 0, "\(text)")
    }
}
