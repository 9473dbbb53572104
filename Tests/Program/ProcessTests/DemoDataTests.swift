import Foundation
import TestTiers
import Testing

@Suite(.system)
struct DemoDataTests {
    /// Prints what the samples consist of, as Verizon and Telnyx see them.
    private static let census = """
        for ocn in 9104 073H; do for list in 'customer list' 'port queue --view all --side gaining' \
        'port queue --view attention' 'block requests list'; do e164 $list --as $ocn --quiet | wc -l; done; done | xargs
        """

    @Test(
        "An interrupted demo gains the samples and logins, and loading them again adds nothing",
        .timeLimit(.minutes(5))
    )
    func resuming() async throws {
        var demo = try TestDemo(["--nodes", "1", "--plain"])
        let shell = try TestShell(in: demo.directory, basePort: demo.basePort)
        defer {
            // A resumed demo inherits the shell's input, so the shell can't end before it.
            demo.stopAndRemove()
            shell.end()
        }
        try await demo.waitUntilReady()
        let file = try shell.run("grep -v '\"pid\"' e164-demo/demo.json").output
        for _ in 1...2 {
            demo.stop()
            // This is the state after an interruption.
            _ = try shell.run("rm -f e164-demo/sample-data")
            demo = try TestDemo(resuming: demo)
            try await demo.waitUntilReady()
            #expect(try shell.run(Self.census).output.contains("4 3 2 1 3 3 2 0"), "\(demo.output)")
            #expect(!demo.output.contains("sample data is missing"), "\(demo.output)")
        }
        #expect(try shell.run("grep -v '\"pid\"' e164-demo/demo.json").output == file)
        let screen = demo.output
        #expect(screen.contains("1. Port a number with a PIN") && !screen.contains("e164_"), "\(screen)")
        #expect(try shell.run("e164 demo logins").output.contains("carrier of 073H"))
        #expect(try shell.run("stat -c %a e164-demo/personas.json").output.contains("600"))
    }

    @Test("A demo of an earlier release gains the logins, but no samples", .timeLimit(.minutes(5)))
    func earlierRelease() async throws {
        var demo = try TestDemo(["--nodes", "1", "--plain"])
        let shell = try TestShell(in: demo.directory, basePort: demo.basePort)
        defer {
            demo.stopAndRemove()
            shell.end()
        }
        try await demo.waitUntilReady()
        demo.stop()
        _ = try shell.run("rm e164-demo/takes-samples")
        demo = try TestDemo(resuming: demo)
        try await demo.waitUntilReady()
        #expect(try shell.run(Self.census).output.contains("0 0 0 0 0 0 0 0"), "\(demo.output)")
        #expect(try shell.run("test -e e164-demo/logins").status == 0, "\(demo.output)")
        let personas = try shell.run("cat e164-demo/personas.json").output
        #expect(personas.contains("073H") && !personas.contains("customer") && !personas.contains("1716240"))
    }

    @Test(
        "A node that isn't a demo's refuses to start with the demo's logins",
        arguments: [
            ("/^api:/,/^$/s/host: .*/host: localhost/", "'api.host' is not a loopback address"),
            (#"s/^api:/api:\n  proxies: ["127.0.0.1"]/"#, "'api.proxies' is set"),
            ("s/outbox: true/outbox: false/", "'development.outbox' is not true"),
        ]
    )
    func refusal(edit: String, reason: String) async throws {
        let demo = try TestDemo(["--nodes", "1", "--no-demo-data"])
        defer { demo.stopAndRemove() }
        try await demo.waitUntilReady()
        let shell = try TestShell(in: demo.directory, basePort: demo.basePort)
        defer { shell.end() }
        let folder = "e164-demo/cluster/node-1"
        _ = try shell.run("sed '\(edit)' \(folder)/node.yaml > \(folder)/real.yaml")
        let (status, output) = try shell.run(
            "e164 node --config \(folder)/real.yaml --demo-personas e164-demo/personas.json"
        )
        #expect(status == 69 && output.contains(reason), "\(output)")
    }
}
