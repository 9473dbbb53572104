import Formats
import RegistryClient
import Testing

/// When a membership change takes effect.
@Suite
struct MembershipTests {
    /// A membership of epoch 5 with these voters, and a learner that is never asked.
    private static func membership(_ voters: [String]) -> JSONValue {
        let members = voters.map { (api: $0, isVoter: true) } + [(api: deadAddress, isVoter: false)]
        return [
            "epoch": 5,
            "members": .array(members.map { ["api": .string($0.api), "isVoter": .bool($0.isVoter)] }),
        ]
    }

    @Test("A change takes effect once a majority of voters are in the new epoch, and not before")
    func waitsForMajority() async throws {
        // The first voter is in the epoch immediately, the second on the third poll, and the third never.
        let nodes = [1, 3, Int.max].map { turn in
            FakeNode { _, count in .init(body: #"{"epoch":\#(count >= turn ? 5 : 4)}"#) }
        }
        try await FakeNode.run(nodes) { addresses in
            try await withClient([deadAddress]) { client in
                #expect(await client.isInEffect(MembershipTests.membership(addresses), within: .seconds(60)))
            }
        }
        #expect(nodes[1].asked.count == 3)
    }

    @Test("A change does not take effect without a majority, however long the client waits")
    func givesUp() async throws {
        let nodes = [5, 4].map { epoch in FakeNode { _, _ in .init(body: #"{"epoch":\#(epoch)}"#) } }
        try await FakeNode.run(nodes) { addresses in
            try await withClient([deadAddress]) { client in
                #expect(await !client.isInEffect(MembershipTests.membership(addresses), within: .milliseconds(200)))
            }
        }
    }
}
