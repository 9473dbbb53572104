import ProcessTestSupport
import TestTiers
import Testing

/// Checks the alert rules with Prometheus's own tool.
@Suite(.system)
struct AlertTests {
    @Test(
        "The alert rules are valid and pass their tests",
        arguments: [["check", "rules", "alerts.yml"], ["test", "rules", "alerts_test.yml"]]
    )
    func rules(arguments: [String]) throws {
        let folder = RepositoryFile.path("packaging/prometheus")
        #expect(
            try ChildProcess.output(of: ["/usr/bin/env", "-C", folder, "promtool"] + arguments).contains("SUCCESS")
        )
    }
}
