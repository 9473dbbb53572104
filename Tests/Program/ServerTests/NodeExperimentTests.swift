import Glibc
import NIOCore
import Numbering
import Paxos
import RegistryWeb
import Replication
import Server
import Testing
import Wire

@Suite(.timeLimit(.minutes(1)))
struct NodeExperimentTests {
    @Test("A node that is down is detected immediately, without waiting for the timeout")
    func nodeIsDown() async throws {
        let experiment = NodeExperiment(gate: ExperimentGate(node: NodeID(1)), members: [2: "http://127.0.0.1:1"])
        // A client that retried the connection would report its timeout instead.
        let error = await #expect(throws: IOError.self) { try await experiment.ask(2, NodeRequest("GET", "/")) }
        #expect(error?.errnoCode == ECONNREFUSED)
    }

    @Test("A disconnected node records what it drops on arrival, and a refusal keeps both ballots")
    func dropped() throws {
        let gate = ExperimentGate(node: NodeID(2))
        let number = try #require(TelephoneNumber(e164: "+12125550123"))
        let (low, high) = (Ballot(epoch: 1, round: 1, node: NodeID(2)), Ballot(epoch: 1, round: 2, node: NodeID(1)))
        let refusal = PeerMessage.refused(RegisterKeys.key(number), low, seen: high)
        #expect(gate.admits([refusal], from: NodeID(3)) && gate.trace(of: number).isEmpty)
        gate.setCut(true)
        #expect(!gate.admits([refusal], from: NodeID(3)))
        let message = try #require(gate.trace(of: number).first)
        #expect(message.isLost && message.from == 3 && message.label == "refused 1.1.2 for 1.2.1")
    }

    @Test("If there are more messages than can be kept, as during an import, the newest are shown")
    func manyMessages() throws {
        let gate = ExperimentGate(node: NodeID(1))
        let numbers = (0..<10_000).compactMap { TelephoneNumber(value: 12_122_200_000 + $0) }
        let ballot = Ballot(epoch: 1, round: 1, node: NodeID(1))
        let messages = numbers.map { PeerMessage.chosen(RegisterKeys.key($0), ballot) }
        for part in [messages[..<10], messages[10..<5_000], messages[5_000...]] {
            #expect(gate.passes(Array(part), to: NodeID(2)))
        }
        #expect(gate.trace(of: numbers[9_999]).map(\.kind) == ["chosen"])
        #expect(gate.trace(of: numbers[0]).isEmpty)
    }
}
