import Logging
import NIOCore
import Paxos
import Replication
import Synchronization

/// Tracks inbound sessions. Each peer has at most one session per lane, and must always present the same store ID.
final class SessionTable: Sendable {
    /// An accepted session. Sessions are compared by identity, so that closing a replaced session does not affect the
    /// session that replaced it.
    final class Session: Sendable {
        let node: NodeID
        let store: StoreID
        let lane: Lane
        let channel: any Channel
        let since = NIODeadline.now()

        init(node: NodeID, store: StoreID, lane: Lane, channel: any Channel) {
            self.node = node
            self.store = store
            self.lane = lane
            self.channel = channel
        }
    }

    private struct Content {
        var sessions: [Lane: [NodeID: Session]] = [:]
        /// The first store ID seen for each node (rule 12).
        var pins: [NodeID: StoreID] = [:]
        /// All connected channels, with or without a session.
        var channels: [ObjectIdentifier: any Channel] = [:]
        /// The connections that have not completed the handshake, oldest first.
        var unverified: [any Channel] = []
        var dropped = (timedOut: 0, evicted: 0)
        var isStopping = false
    }

    /// This node's own process.
    let process: PeerProcess
    private let gauges: PeerDirectory
    private let receiver: any PeerReceiver
    private let isKnownStore: @Sendable (NodeID, StoreID) -> Bool
    private let connectionLimit: Int
    private let content = Mutex(Content())
    /// The lock that is held while changing `content` and reporting the change, so that events stay in order across
    /// event loops. No method that a `PeerReceiver` can call acquires this lock.
    private let events = Mutex(())

    init(
        process: PeerProcess,
        gauges: PeerDirectory,
        receiver: any PeerReceiver,
        connectionLimit: Int,
        isKnownStore: @escaping @Sendable (NodeID, StoreID) -> Bool
    ) {
        self.process = process
        self.gauges = gauges
        self.receiver = receiver
        self.connectionLimit = connectionLimit
        self.isKnownStore = isKnownStore
    }

    // MARK: - Connections

    /// Returns `false` when the node is stopping.
    func connected(_ channel: any Channel) -> Bool {
        content.withLock { content in
            guard !content.isStopping else { return false }
            content.channels[ObjectIdentifier(channel)] = channel
            content.unverified.append(channel)
            return true
        }
    }

    /// If too many connections have not completed the handshake, returns the oldest one for the caller to close.
    ///
    /// Rejecting the newest connection instead would let unauthenticated clients prevent a peer from reconnecting.
    func evict() -> (any Channel)? {
        content.withLock { content in
            guard content.unverified.count > connectionLimit else { return nil }
            content.dropped.evicted += 1
            return content.unverified.removeFirst()
        }
    }

    func disconnected(_ channel: any Channel) {
        content.withLock { content in
            content.channels[ObjectIdentifier(channel)] = nil
            content.unverified.removeAll { $0 === channel }
        }
    }

    /// Protects an authenticated connection without a session from eviction.
    func verified(_ channel: any Channel) { content.withLock { $0.unverified.removeAll { $0 === channel } } }

    func countTimeout() { content.withLock { $0.dropped.timedOut += 1 } }

    var dropped: (timedOut: Int, evicted: Int) { content.withLock { $0.dropped } }

    /// Stops accepting connections, and returns the open ones.
    func stop() -> [any Channel] {
        content.withLock { content in
            content.isStopping = true
            return Array(content.channels.values)
        }
    }

    // MARK: - Sessions

    /// Starts a session for an accepted handshake. Returns the new session and any session that it replaces. The caller
    /// must notify the replaced session.
    func admit(
        _ hello: Hello,
        in lane: Lane,
        on channel: any Channel
    ) throws(PeerRefusal) -> (session: Session, replaced: Session?) {
        let isKnown = isKnownStore(hello.node, hello.store)
        if isKnown, let process = hello.process, let host = channel.remoteAddress?.ipAddress {
            let address = PeerAddress(host: host, port: Int(process.port))
            // A clone's session would keep replacing that of the real node.
            if gauges[hello.node]?.connected(process.run, from: address) == true { throw .clone(address) }
        }
        let session = Session(node: hello.node, store: hello.store, lane: lane, channel: channel)
        let result = events.withLock { _ -> Result<Session?, PeerRefusal> in
            let result = content.withLock { content -> Result<Session?, PeerRefusal> in
                guard !content.isStopping else { return .failure(.stopping) }
                guard isKnown, content.pins[hello.node, default: hello.store] == hello.store else {
                    return .failure(.foreignStore)
                }
                content.pins[hello.node] = hello.store
                content.unverified.removeAll { $0 === channel }
                return .success(content.sessions[lane, default: [:]].updateValue(session, forKey: hello.node))
            }
            if case .success = result, lane == .urgent {
                gauges[hello.node]?.sessionUp(store: hello.store, program: hello.program)
                receiver.sessionUp(from: hello.node, store: hello.store)
            }
            return result
        }
        return (session, try result.get())
    }

    var sessions: [Session] { content.withLock { $0.sessions.values.flatMap(\.values) } }

    func received(_ messages: [PeerMessage], in session: Session) {
        let peer = gauges[session.node]
        peer?.received(messages: messages.count)
        var messages = messages
        if gauges.membership(without: session.node) != nil {
            messages.removeAll { peer == nil || !$0.isDrainingReply }
        }
        receiver.received(messages, from: session.node, store: session.store, in: session.lane)
    }

    /// Called once for each session. No event is reported to the receiver if the session has been replaced.
    func ended(_ session: Session) {
        events.withLock { _ in
            let isCurrent = content.withLock { content in
                guard content.sessions[session.lane]?[session.node] === session else { return false }
                content.sessions[session.lane]?[session.node] = nil
                return true
            }
            guard isCurrent, session.lane == .urgent else { return }
            gauges[session.node]?.sessionDown()
            receiver.sessionDown(from: session.node)
        }
    }
}
