import Node
import Paxos
import Replication
import Testing

/// Concurrent requests for old versions of the same number.
struct HistoryExchangeTests {
    private func version(_ number: UInt64) -> Version {
        Version(number: number, base: .none, content: [], hash: .none)
    }

    @Test("Each requester gets the response to its own request")
    func twoAskers() async {
        let exchange = HistoryExchange()
        let key = RegisterKey("n12122200001")
        let peer = NodeID(2)
        let (questions, asked) = AsyncStream.makeStream(of: Void.self)
        async let late = exchange.collect(key, 10...20, from: [peer], timeout: .seconds(60)) { asked.yield() }
        for await _ in questions { break }
        let early = await exchange.collect(key, 1...9, from: [peer], timeout: .seconds(60)) {
            exchange.received(key, [version(3)], from: peer)
        }
        exchange.received(key, [version(12)], from: peer)
        #expect(early.versions.map(\.number) == [3])
        #expect(await late.versions.map(\.number) == [12])
    }

    @Test("A requester that has enough doesn't wait for a silent peer, whose late response ends no other request")
    func silentPeer() async {
        let (exchange, key, peers) = (HistoryExchange(), RegisterKey("n12122200001"), [NodeID(2), NodeID(3)])
        let first = await exchange.collect(key, 1...1, from: peers, timeout: .seconds(60)) {
            !$0.isEmpty
        } send: {
            exchange.received(key, [version(1)], from: peers[0])
        }
        let second = await exchange.collect(key, 2...2, from: [peers[1]], timeout: .seconds(60)) {
            exchange.received(key, [], from: peers[1])
            exchange.received(key, [version(2)], from: peers[1])
        }
        #expect((first.versions + second.versions).map(\.number) == [1, 2])
    }

    @Test("A peer that has nothing is told from one that doesn't answer")
    func timeout() async {
        let (exchange, key, peers) = (HistoryExchange(), RegisterKey("n12122200001"), [NodeID(2), NodeID(3)])
        let responses = await exchange.collect(key, 1...1, from: peers, timeout: .zero) {
            exchange.received(key, [], from: peers[0])
        }
        #expect(responses.senders == [peers[0]])
    }
}
