import Foundation
import ProcessTestSupport
import TestTiers
import Testing

/// The help that a user sees before building anything.
@Suite(.system)
struct DemoHelpTests {
    @Test("scripts/demo --help prints the same as e164 demo --help, without a compiler", arguments: ["--help", "-h"])
    func same(flag: String) throws {
        let script = Process()
        let output = Pipe()
        script.executableURL = URL(fileURLWithPath: RepositoryFile.path("scripts/demo"))
        script.arguments = [flag]
        script.environment = ["PATH": "/usr/bin:/bin"]
        script.standardOutput = output
        try script.run()
        let said = String(decoding: output.fileHandleForReading.readDataToEndOfFile(), as: UTF8.self)
        script.waitUntilExit()
        #expect(script.terminationStatus == 0)
        let (_, text) = try ProgramHelp.run(["demo", flag])
        #expect(said == text, "put what `e164 demo --help` prints into scripts/lib/demo.txt")
    }

    @Test("e164 demo --help has all visible options of e164 demo run")
    func complete() throws {
        let (_, text) = try ProgramHelp.run(["demo", "--help"])
        let run = try #require(ProgramHelp.load().leaves.first { $0.path == "demo run" })
        #expect(run.visibleOptions.isSuperset(of: ["--nodes", "--data", "--base-port", "--fresh"]))
        for option in run.visibleOptions {
            #expect(text.contains("  \(option)") || text.contains(", \(option)"), "\(option)")
        }
    }
}
