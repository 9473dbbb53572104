import Foundation
import TestTiers
import Testing

@Suite(.system)
struct DemoCountryTests {
    @Test(
        "The British demo routes a port, offers only fictional numbers and keeps its country",
        .timeLimit(.minutes(5))
    )
    func british() async throws {
        let demo = try TestDemo(["--nodes", "1", "--country", "gb"])
        defer { demo.stopAndRemove() }
        try await demo.waitUntilReady()
        let shell = try TestShell(in: demo.directory, basePort: demo.basePort)
        defer { shell.end() }
        #expect(demo.output.contains("1. Port a number with a PAC"), "\(demo.output)")
        let console = "curl -s http://127.0.0.1:\(demo.basePort)"
        // The demo's path has a space.
        let hint = try #require(demo.output.split(separator: "\n").first { $0.contains("demo logins") })
        for (command, expected) in [
            (String(hint), "API keys:"),
            (console, "Get a PAC"),
            (console + "/demo/number", "+447700900200"),
            (console + "/v1/numbers/+447700900101/route", "+447612"),
            ("e164 number find --area-code 44-20 --limit 1 --quiet", "+442079460000"),
            ("e164 number allocate +442079461000 --as SMPL", "is in no range"),
            ("e164 demo --country FR --fresh", "Choose US or GB"),
            ("e164 demo --country US", "is for GB"),
        ] {
            let output = try shell.run(command).output
            #expect(output.contains(expected), "\(command): \(output)")
        }
    }
}
