import Formats
import Hummingbird
import NIOCore
import Numbering
import Registry
import RegistryContract
import RegistryHTTP
import ServiceLifecycle

/// Streams changes to one client as server-sent events, as this node learns of them.
///
/// Only one page is in memory at a time, and the next is read once the client has consumed it. Source: HTML Living
/// Standard, section 9.2.
struct ChangeStream: Sendable {
    let feed: ClusterFeed
    let settings: StreamSettings
    let caller: Caller
    let kinds: Set<RegistryChange.Kind>
    /// Other clients get a comment, because released ones take every event but `restart` for a change.
    let wantsStaleEvent: Bool

    @concurrent
    func run(from first: ChangePage, _ output: inout any ResponseBodyWriter) async throws {
        let end = ContinuousClock.now + settings.lifetime
        var page = first
        // Write something immediately, so that proxies and clients see that the stream is open.
        try await output.write(ByteBuffer(string: "retry: 1000\n\n"))
        if page.isRestarted { try await output.write(notice("restart", page)) }
        // The first heartbeat is due at once. A client that asked for `latest` needs a cursor to reconnect with.
        var nextHeartbeat = ContinuousClock.now
        while true {
            if !page.changes.isEmpty { try await output.write(events(page)) }
            let isStale = !page.hasMore && !page.isCurrent
            if isStale || ContinuousClock.now >= nextHeartbeat {
                try await output.write(Self.heartbeat(page))
                nextHeartbeat = .now + settings.heartbeat
            }
            // Ending the stream lets a load balancer choose another node. An error status would not do, even at the
            // start, because a browser never reconnects after one.
            if isStale {
                return try await output.write(
                    wantsStaleEvent ? notice("stale", page) : ByteBuffer(string: ": stale\n\n")
                )
            }
            guard ContinuousClock.now < end, !Task.isShuttingDownGracefully else { return }
            if !page.hasMore { try await Task.sleep(for: settings.pause) }
            let next = try? await feed.list(
                from: .cursor(page.next),
                kinds: kinds,
                limit: settings.pageSize,
                caller: caller
            )
            guard let next else { return }
            page = next
        }
    }

    private func events(_ page: ChangePage) -> ByteBuffer {
        var buffer = ByteBuffer()
        for change in page.changes {
            var data = JSONWriter(capacity: 1_024)
            feed.write(change, to: &data, caller: caller, now: page.asOf)
            buffer.writeString("id: \(change.cursor)\nevent: \(change.content.kind.rawValue)\ndata: ")
            buffer.writeImmutableBuffer(data.buffer)
            buffer.writeString("\n\n")
        }
        return buffer
    }

    /// Returns a heartbeat, which is a comment line plus the feed cursor as the event ID. Clients remember an event ID
    /// even if no event data comes with it.
    private static func heartbeat(_ page: ChangePage) -> ByteBuffer {
        ByteBuffer(string: ": \(page.asOf)\nid: \(page.next)\n\n")
    }

    /// Returns an event about the stream itself.
    private func notice(_ type: String, _ page: ChangePage) -> ByteBuffer {
        let data = Model<API.FeedRestart> {
            $0.asOf = page.asOf
            if page.isRestored { $0.restored = true }
            if let cluster = feed.cluster { $0.cluster = cluster }
        }
        return ByteBuffer(bytes: "event: \(type)\ndata: ".utf8 + data.json.bytes + "\n\n".utf8)
    }
}
