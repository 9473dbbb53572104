import Foundation
import Logging
import NIOCore
import NIOPosix
import Node
import Paxos
import PeerTransport
import Replication
import ServiceLifecycle
import Wire

/// Measures the transport between two nodes on this machine. ACCEPT messages with new number records go one way and
/// ACCEPTED replies come back, over loopback with mutual TLS and a node's usual batching.
///
/// Each end has its own event loop, like a node's replica. There is no consensus and no disk I/O.
package final class TransportBound: Sendable {
    package struct Result: Sendable {
        package let inFlight: Int
        /// The time from sending each message to receiving its reply, in ascending order.
        package let roundTrips: [Duration]
        package let elapsed: Duration
        /// The user and system CPU time that both ends used.
        package let processorTime: Duration
        /// The mean number of messages per frame.
        package let messagesPerFrame: Double

        /// Replies received per second.
        package var perSecond: Double { Double(roundTrips.count) / (elapsed / .seconds(1)) }
    }

    private let files: BoundFiles
    private let groups: [MultiThreadedEventLoopGroup]
    private let asking: AskingPeer
    private let answering: AnsweringPeer
    private let ends: [PeerTransport]

    /// Creates the certificates and both ends, without connecting them.
    ///
    /// - Throws: `ConfigurationError`, `PeerTransportError`.
    package init(seed: UInt64, logger: Logger) throws {
        ThreadPolicy.preferThroughput()
        let files = try BoundFiles(at: nil, nodes: 2)
        let groups = (0..<2).map { _ in MultiThreadedEventLoopGroup(numberOfThreads: 1) }
        let asking = AskingPeer(to: NodeID(2), Self.acceptances(seed: seed))
        let answering = AnsweringPeer()
        let receivers: [any PeerReceiver] = [asking, answering]
        ends = try (0..<2).map { place in
            try PeerTransport(
                configuration: Self.configuration(files.configurations[place], peer: NodeID(UInt16(2 - place))),
                codec: PeerCodec(
                    encode: { PeerBatchCodec.encode($0) },
                    decode: { try PeerBatchCodec.decode($0) }
                ),
                receiver: receivers[place],
                group: groups[place],
                logger: logger
            )
        }
        asking.outlet.open(ends[0])
        answering.outlet.open(ends[1])
        self.files = files
        self.groups = groups
        self.asking = asking
        self.answering = answering
    }

    /// Returns first versions of sample number records.
    private static func acceptances(seed: UInt64) -> [(RegisterKey, Version)] {
        let sample = SampleStore(records: 1_000)
        var records = SampleRecords(sample: sample, node: NodeID(1), now: WallClock.now, seed: seed)
        var acceptances: [(RegisterKey, Version)] = []
        while let (key, versions) = records.nextNumber() { acceptances.append((key, versions[0])) }
        return acceptances
    }

    private static func configuration(_ path: String, peer: NodeID) throws -> PeerTransportConfiguration {
        let configuration = try NodeConfiguration.load(path)
        // Each peer binds any free port, and is told the other peer's port afterward.
        let address = PeerAddress(host: "127.0.0.1", port: 0)
        // The benchmark sends no heartbeats, so the connection is idle between measurements.
        var limits = PeerLimits()
        limits.silence = .hours(1)
        return PeerTransportConfiguration(
            clusterID: configuration.cluster,
            epoch: UInt32(configuration.epoch),
            node: configuration.nodeID,
            store: try configuration.ownStore(),
            listenAddress: address,
            peers: [peer: address],
            credentials: configuration.peerFiles(beside: path),
            limits: limits
        )
    }

    /// Connects both ends and runs one measurement for each value of `inFlight`. Call this only once.
    ///
    /// - Throws: An error if a port can't be opened or the connection breaks.
    package func measure(inFlight: [Int], each duration: Duration, logger: Logger) async throws -> [Result] {
        let ports = [try await ends[0].bind(), try await ends[1].bind()]
        ends[0].move(NodeID(2), to: PeerAddress(host: "127.0.0.1", port: ports[1]))
        ends[1].move(NodeID(1), to: PeerAddress(host: "127.0.0.1", port: ports[0]))
        let services = ServiceGroup(services: ends, logger: logger)
        let run = Task { try await services.run() }
        await asking.isUp.wait()
        await answering.isUp.wait()
        var results: [Result] = []
        for count in inFlight {
            let frames = ends[0].status[0].sentFrames
            let messages = ends[0].status[0].sentMessages
            let worked = Self.processorTime
            let start = ContinuousClock.now
            asking.start(count)
            try await Task.sleep(for: duration)
            let roundTrips = try await asking.stop()
            let elapsed = ContinuousClock.now - start
            let status = ends[0].status[0]
            results.append(
                Result(
                    inFlight: count,
                    roundTrips: roundTrips,
                    elapsed: elapsed,
                    processorTime: Self.processorTime - worked,
                    messagesPerFrame: Double(status.sentMessages - messages)
                        / Double(max(status.sentFrames - frames, 1))
                )
            )
        }
        await services.triggerGracefulShutdown()
        try await run.value
        for group in groups { try await group.shutdownGracefully() }
        return results
    }

    private static var processorTime: Duration {
        var usage = rusage()
        getrusage(__rusage_who_t(RUSAGE_SELF.rawValue), &usage)
        return [usage.ru_utime, usage.ru_stime].reduce(.zero) { sum, time in
            sum + .seconds(time.tv_sec) + .microseconds(time.tv_usec)
        }
    }
}
