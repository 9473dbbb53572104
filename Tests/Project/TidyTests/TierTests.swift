import Foundation
import Testing

/// Checks the tiers that the manifest gives to the test targets.
struct TierTests {
    /// Each test file, with the tiers of its target.
    private func files() throws -> [(path: String, tiers: Substring)] {
        let targets = try Tree.text("Package.swift").matches(of: /tests\(\s*"(\w+\/\w+)",\s*in: \[(.+?)\]/)
        let folders = Tree.files("Tests", ending: ".swift").map {
            $0.split(separator: "/")[1...2].joined(separator: "/")
        }
        #expect(Set(targets.map { String($0.1) }) == Set(folders.filter { !$0.hasPrefix("Support/") }))
        return targets.flatMap { target in Tree.files("Tests/\(target.1)", ending: ".swift").map { ($0, target.2) } }
    }

    @Test("A test that waits for a tier is in a target that the tier runs")
    func everyTestRuns() throws {
        for (path, tiers) in try files() where try Tree.imports(path).contains("TestTiers") {
            for use in try Tree.text(path).matches(of: /[(,]\s*(\.deep|\.system)\s*[,)]|Budget\.(?!chosenSeeds)/) {
                #expect(tiers.contains(use.1 ?? ".deep"), "\(path)")
            }
        }
    }

    @Test("The first tier uses no sockets or child processes before its run of the real program")
    func firstTierIsInMemory() throws {
        for (path, tiers) in try files() where tiers.contains(".first") && !path.contains("/SmokeTests/") {
            #expect(
                try Tree.imports(path).isDisjoint(with: [
                    "AsyncHTTPClient", "HTTPTestSupport", "NIOPosix", "ProcessTestSupport",
                ]),
                "\(path)"
            )
            #expect(try !Tree.text(path).contains(" Process" + "()"), "\(path)")
        }
    }
}
