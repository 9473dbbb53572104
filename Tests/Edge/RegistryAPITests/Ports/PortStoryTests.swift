import Formats
import Foundation
import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Replication
import TestTiers
import Testing

/// Takes the same steps on a port of one number, at its number's address, and on a port of two, at its ID.
@Suite("One kind of port")
struct PortStoryTests {
    /// A port that is due in two weeks. It is noon on Saturday.
    private struct Story {
        let api: APIFixture
        var path: String

        init(count: Int) async throws {
            api = try await APIFixture()
            let numbers = ["+12127361001", "+12127361002"].prefix(count)
            for number in numbers {
                try await api.must(.post, "/v1/numbers/\(number)/allocate", as: api.core.verizonToken, "{}")
            }
            let list = numbers.map { #""\#($0)""# }.joined(separator: ",")
            let body = #"{"numbers": [\#(list)], "simple": false, "accountNumber": "1"}"#
            let placed = try await api.must(.post, "/v1/port-ins", as: api.core.telnyxToken, body)
            path = placed.order.map { "/v1/port-orders/" + $0 } ?? "/v1/numbers/\(numbers[0])/port"
            #expect((placed.order == nil) == (count == 1))
            _ = try await take("gaining move 341")
        }

        /// Takes a step such as `losing reject general` or `wait 30`. Times are hours from now.
        ///
        /// - Returns: The refusal's code if there is one, and then the port's status and the dates that matter.
        mutating func take(_ line: String) async throws -> String {
            let words = line.split(separator: " ").map(String.init)
            var refusal: String?
            if words[0] == "wait" {
                api.core.clock.advance(milliseconds: try #require(Int64(words[1])) * 3_600_000)
                await api.core.registry.ports.completeDue()
                for _ in 0..<3 { await api.core.registry.portOrders.workOnce() }
            } else {
                let argument = words.dropFirst(2).first
                let time = argument.flatMap { Int64($0) }.map {
                    api.core.clock.now.adding(milliseconds: $0 * 3_600_000 + 1_800_000)
                }
                let member =
                    ["reject": "cause", "dispute": "cause", "remark": "text", "correct": "name"][words[1]] ?? "dueAt"
                let body = argument.map { #"{"\#(member)": "\#(time?.description ?? $0)"}"# } ?? "{}"
                let token = words[0] == "gaining" ? api.core.telnyxToken : api.core.verizonToken
                let reply = try await api.ask(.post, path + "/" + words[1], as: token, body)
                refusal = reply.status < 300 ? nil : reply.code
                if let id = reply["id"]?.string { path = "/v1/port-orders/" + id }
                // An order takes a minute to port.
                if words[1] == "now", refusal == nil { return try await take("wait 1") }
            }
            let port = try await api.must(.get, path, as: api.core.telnyxToken)
            let status = try #require(port["status"]?.string)
            let isOpen = PortState(rawValue: status)?.isOpen == true
            return [
                refusal.map { "refused (\($0)):" }, status,
                isOpen ? port["dueAtLocal"]?.string.map { "due " + $0.dropFirst(5).prefix(11) } : nil,
                port["proposedDueAt"] == nil ? nil : "with an earlier date proposed",
                status == "requested" ? port["silence"]?.string.map { "and silence " + $0 } : nil,
            ].compactMap(\.self).joined(separator: " ")
        }
    }

    private static let folder = RepositoryFile.root.appending(path: "Tests/PortScenarios")

    @Test(
        "A script has its expected output",
        arguments: try FileManager.default.contentsOfDirectory(atPath: folder.path).sorted(),
        [1, 2]
    )
    func script(name: String, count: Int) async throws {
        var story = try await Story(count: count)
        let lines = try String(contentsOf: Self.folder.appending(path: name), encoding: .utf8).split(separator: "\n")
        for line in lines where !line.hasPrefix("#") {
            let sides = line.split(separator: "->").map { $0.trimmingCharacters(in: .whitespaces) }
            let outcome = try await story.take(sides[0])
            #expect(outcome == sides.last, "\(sides[0])")
        }
    }

    @Test("Any story of steps ends the same way for one number and for two", arguments: 0..<24 as Range<UInt64>)
    func anyStory(seed: UInt64) async throws {
        var random = SplitMix64(seed: seed)
        var (one, two, told) = (try await Story(count: 1), try await Story(count: 2), [String]())
        for _ in 0..<16 {
            let hours = [2, 30, 100, 200, 400].randomElement(using: &random)!
            let line = [
                "losing approve", "losing approve", "losing approve \(hours)", "gaining approve",
                "losing reject not-authorised",
                "losing reject general", "losing dispute general", "losing dispute not-confirmed", "gaining cancel",
                "losing cancel",
                "gaining resubmit \(hours)", "gaining resubmit \(hours)", "losing remark Hello",
                "gaining correct N\(hours)x",
                "gaining move \(hours)", "gaining move \(hours)", "losing move \(hours)", "gaining now", "wait 7",
                "wait \(hours)",
            ].randomElement(using: &random)!
            told.append(line)
            let outcomes = (try await one.take(line), try await two.take(line))
            try #require(outcomes.0 == outcomes.1, "\(told)")
        }
    }
}
