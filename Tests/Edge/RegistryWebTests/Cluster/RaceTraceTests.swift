import RegistryWeb
import Testing

@Suite("The experiment's trace")
struct RaceTraceTests {
    /// Reads lines such as `1 2 accept 1.5.1`, with the refused ballot last, as their senders recorded them.
    private func records(_ lines: [String]) throws -> [UInt16: [TracedMessage]] {
        let messages = try lines.enumerated().map { time, line in
            let words = line.split(separator: " " as Character).map(String.init)
            return TracedMessage(
                microseconds: UInt64(time),
                from: try #require(UInt16(words[0])),
                to: try #require(UInt16(words[1])),
                kind: words[2],
                ballot: words[3],
                refused: words.count > 4 ? words[4] : "",
                isLost: false
            )
        }
        return Dictionary(grouping: messages, by: \.from)
    }

    private func verdict(_ lines: [String], _ second: RaceTrace.Runner.Outcome = .taken, at node: UInt16 = 2) throws
        -> String
    {
        let runners = [
            RaceTrace.Runner(company: "Verizon", node: 1, outcome: .won),
            RaceTrace.Runner(company: "Telnyx", node: node, outcome: second),
        ]
        return RaceTrace(try records(lines)).verdict(on: runners, size: 3).joined(separator: " ")
    }

    @Test("A message that its receiver dropped appears once, as lost")
    func lost() throws {
        var records = try records(["1 2 accept 1.5.1", "1 3 accept 1.5.1", "1 2 chosen 1.5.1"])
        records[2] = [TracedMessage(microseconds: 9, from: 1, to: 2, kind: "accept", ballot: "1.5.1", isLost: true)]
        #expect(RaceTrace(records).messages.map(\.isLost) == [true, false, false])
        #expect(RaceTrace(records, absent: [2]).messages.map(\.isLost) == [true, false, true])
    }

    @Test("The verdict names the majority, and the ballot that was refused")
    func refused() throws {
        let lines = ["3 2 refused 1.6.1 1.5.2", "3 1 accepted 1.6.1", "1 2 chosen 1.6.1", "2 1 accepted 1.6.1"]
        let text = try verdict(lines)
        #expect(
            text.hasPrefix(
                "Verizon won because a majority of the nodes (n1 and n3) accepted its request. Its ballot was 1.6.1."
            )
        )
        #expect(text.contains("ballot 1.5.2 was refused because n3 had already seen ballot 1.6.1"))
        #expect(RaceTrace(try records(lines)).messages[0].label == "refused 1.5.2 for 1.6.1")
    }

    @Test("The verdict says when the loser's node finished the winner's request")
    func finishedByRival() throws {
        let text = try verdict(["2 3 prepare 1.6.2", "3 2 accepted 1.6.2", "2 1 chosen 1.6.2"])
        #expect(text.contains("n2 had to finish that request") && text.contains("(n2 and n3)"), "\(text)")
    }

    @Test("The verdict explains a disconnected node, a shared node, and a race without a winner")
    func otherEndings() throws {
        #expect(try verdict([], .disconnected).contains("n2, which was disconnected"))
        #expect(try verdict([], at: 1).contains("came second"))
        let late = RaceTrace.Runner(company: "Telnyx", node: 2, outcome: .taken)
        #expect(RaceTrace([:]).verdict(on: [late, late], size: 3).first == "Neither carrier won.")
    }
}
