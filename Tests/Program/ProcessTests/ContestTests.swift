import Foundation
import ProcessTestSupport
import Replication
import Synchronization
import TestTiers
import Testing

/// Many clients claim the same numbers at real nodes, some of which are being killed.
@Suite(.serialized, .system)
struct ContestTests {
    /// How a claim ended for its client.
    enum Ending: Sendable {
        case done
        case taken(by: String)
    }

    /// What the clients and the task that kills nodes report.
    final class Tally: Sendable {
        private struct State {
            var kills = 0
            var endings: [String: [String: Ending]] = [:]
        }

        private let state = Mutex(State())
        /// Yields one element for each finished claim, and ends when all have finished.
        let claims: AsyncStream<Void>
        private let claimEnded: AsyncStream<Void>.Continuation

        init() {
            (claims, claimEnded) = AsyncStream.makeStream()
        }

        var kills: Int { state.withLock { $0.kills } }
        var endings: [String: [String: Ending]] { state.withLock { $0.endings } }

        func end() { claimEnded.finish() }

        func killed() { state.withLock { $0.kills += 1 } }

        func note(_ ending: Ending, of carrier: String, for number: String) {
            state.withLock { $0.endings[number, default: [:]][carrier] = ending }
            claimEnded.yield()
        }
    }

    static let carriers = ["9104", "073H", "6529", "6664", "0141", "5274"]
    static let areaCodes = ["212", "303", "415"]

    /// Loads what a claim needs: area codes and carriers.
    static func prepare(_ cluster: TestCluster) async throws {
        try await cluster.prepare(areaCodes: areaCodes, carriers: carriers)
    }

    @Test(
        "P1, P11: each number has one holder and every loser is told who, whichever node is killed",
        .timeLimit(.minutes(5))
    )
    func oneHolderEach() async throws {
        let cluster = try TestCluster()
        defer { cluster.stopAllAndRemove() }
        try await cluster.startAll()
        try await ContestTests.prepare(cluster)
        let numbers = ContestTests.areaCodes.flatMap { code in
            (100..<200).map { "+1\(code)5550\($0)" }
        }
        let tally = Tally()
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask {
                // Kill by claim count, not by time, so that a fast machine sees as many kills as a slow one.
                var random = SplitMix64(seed: 1)
                var dead: Int?
                var pause = 100
                for await _ in tally.claims {
                    pause -= 1
                    guard pause == 0 else { continue }
                    if let node = dead {
                        try cluster.launch(node)
                        dead = nil
                        pause = Int.random(in: 100...300, using: &random)
                    } else {
                        let node = Int.random(in: 1...3, using: &random)
                        cluster.kill(node)
                        tally.killed()
                        dead = node
                        pause = Int.random(in: 20...150, using: &random)
                    }
                }
                if let dead { try cluster.launch(dead) }
            }
            try await withThrowingTaskGroup(of: Void.self) { clients in
                for (index, carrier) in ContestTests.carriers.enumerated() {
                    clients.addTask {
                        // All clients use nearly the same order, so that their claims collide.
                        for number in numbers {
                            let ending = try await ContestTests.claim(
                                number,
                                for: carrier,
                                at: cluster,
                                first: index % 3
                            )
                            tally.note(ending, of: carrier, for: number)
                        }
                    }
                }
                try await clients.waitForAll()
            }
            tally.end()
            try await group.waitForAll()
        }
        try await cluster.waitUntilCaughtUp()
        #expect(tally.kills >= 3, "too few kills to mean anything")
        let results = tally.endings
        for number in numbers {
            let claims = try #require(results[number])
            let winners = claims.filter { if case .done = $0.value { true } else { false } }.map(\.key)
            #expect(winners.count == 1, "\(number) was given to \(winners)")
            let winner = try #require(winners.first)
            for (carrier, ending) in claims {
                if case .taken(let holder) = ending {
                    #expect(holder == winner, "\(carrier) was told that \(holder) has \(number), but \(winner) has it")
                }
            }
            for node in 1...3 {
                try await cluster.wait("\(number) at node \(node)") {
                    let local = try await cluster.call(.GET, node, "/v1/numbers/\(number)?consistency=local")
                    return local.json["ocn"] == winner
                }
                let answer = try await cluster.call(.GET, node, "/v1/numbers/\(number)")
                #expect(answer.json["ocn"] == winner, "node \(node) says \(answer.body)")
            }
        }
    }

    /// Claims a number until the outcome is certain, with one request id, at whichever node answers.
    static func claim(_ number: String, for carrier: String, at cluster: TestCluster, first: Int) async throws -> Ending
    {
        let request = "\(carrier)-\(number.dropFirst())"
        var node = first
        let deadline = ContinuousClock.now + .seconds(60)
        while ContinuousClock.now < deadline {
            node = node % 3 + 1
            let answer = try? await cluster.call(
                .POST,
                node,
                "/v1/numbers/\(number)/allocate",
                body: #"{"ocn": "\#(carrier)"}"#,
                request: request
            )
            switch answer?.status {
            case 200, 201:
                return .done
            case 409:
                let holder = try #require(answer?.json["holder.ocn"], "\(answer?.body ?? "")")
                #expect(holder != carrier, "\(carrier) was told that \(number) is taken by itself")
                #expect(answer?.json["since"] != nil)
                return .taken(by: holder)
            case 503, nil:
                continue
            case let status?:
                throw TestCluster.Failure(description: "\(number) for \(carrier): \(status) \(answer?.body ?? "")")
            }
        }
        throw TestCluster.Failure(description: "the claim of \(number) for \(carrier) did not end")
    }
}
