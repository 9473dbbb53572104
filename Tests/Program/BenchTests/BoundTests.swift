import Bench
import Logging
import Testing

/// Checks that the component benchmarks measure what they claim to.
@Suite(.timeLimit(.minutes(1)))
struct BoundTests {
    @Test("The requested number of messages is in flight, and each is acknowledged")
    func transport() async throws {
        var logger = Logger(label: "test")
        logger.logLevel = .critical
        let bound = try TransportBound(seed: 1, logger: logger)
        let results = try await bound.measure(inFlight: [1, 64], each: .milliseconds(300), logger: logger)
        #expect(results.map(\.inFlight) == [1, 64])
        for result in results {
            #expect(result.roundTrips.count >= result.inFlight)
            #expect(result.roundTrips == result.roundTrips.sorted() && result.roundTrips.allSatisfy { $0 > .zero })
            #expect(result.elapsed >= .milliseconds(300) && result.processorTime > .zero)
        }
        // With one message in flight, round trips don't overlap.
        #expect(results[0].messagesPerFrame == 1)
        #expect(results[0].roundTrips.reduce(.zero, +) <= results[0].elapsed)
        #expect(results[1].messagesPerFrame > 1)
    }

    @Test("The store writes full batches of the requested size", arguments: [1, 50])
    func store(batch: Int) throws {
        let result = try StoreBound.measure(in: nil, batch: batch, duration: .milliseconds(200), seed: 1)
        #expect(result.batches > 0 && result.batches == result.times.count)
        #expect(result.records == result.batches * batch)
        #expect(result.times == result.times.sorted() && result.recordsPerSecond > 0)
    }
}
