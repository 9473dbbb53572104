import ProcessTestSupport
import TestTiers
import Testing

@Suite(.system)
struct InventoryCommandTests {
    @Test("Runs are ordered, single tags are changed and selected, and columns are chosen", .timeLimit(.minutes(2)))
    func inventory() async throws {
        let cluster = try TestCluster(count: 1)
        defer { cluster.stopAllAndRemove() }
        try await cluster.startAll()
        try await ContestTests.prepare(cluster)
        @discardableResult func run(_ line: String) async throws -> [String] {
            let result = try await cluster.run(line.split(separator: " ").map(String.init), at: [1])
            try #require(result.status == 0, "\(line): \(result.text)")
            return result.text.split(whereSeparator: \.isNewline).map(String.init).filter { $0.hasPrefix("+") }
        }
        func numbers(_ lines: ClosedRange<Int>) -> [String] { lines.map { "+1212220\($0)" } }

        try await run("number allocate +12122201002 --ocn 9104 --set tags=fax,lobby")
        let three = "--consecutive 3 --block 1212220-1 --ocn 9104 --quiet"
        #expect(try await run("number find " + three) == numbers(1003...1005))
        #expect(try await run("number allocate --set cnam=FAXON " + three) == numbers(1003...1005))
        #expect(try await run("order place allocate " + three) == numbers(1006...1008))

        try await run("number update +12122201002 --add-tag a --add-tag b --remove-tag lobby")
        try await run("order place update --ocn 9104 --tag fax --add-tag audit --remove-tag b")
        let listed = try await run("number list --ocn 9104 --tag audit --fields number,tags --format csv")
        #expect(listed == [#"+12122201002,"a, audit, fax""#])
        #expect(try await run("number export --ocn 9104 --tag fax --fields number --quiet") == numbers(1002...1002))
        #expect(try await cluster.run(["number", "list", "--fields", "color"], at: [1]).text.contains("Unknown field"))
    }
}
