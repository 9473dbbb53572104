import Formats
import Hummingbird
import NIOCore
import Numbering
import Paxos
import Registry
import RegistryHTTP
import Replication

/// `/cluster`: a live view of nodes, heartbeats, lag and quorum, as seen from this node.
struct ClusterPages: Sendable {
    let changes: Changes
    let nodes: Nodes
    let forks: Forks

    var handlers: [PageHandler] {
        [
            PageHandler(.get, "/cluster", .operation(.showCluster), handle: show),
            PageHandler(.get, "/cluster/events", .operation(.showCluster), handle: events),
        ]
    }

    /// A member's status as seen from this node.
    private struct Member: Sendable {
        var id: NodeID
        var api: String
        var isSelf: Bool
        var isReachable: Bool
        var lag: UInt64
        var roundTrip: UInt64?
        var heard: UInt64?
        var store: String
    }

    private static func members(_ request: PageRequest) -> [Member] {
        let status = request.records.status
        let configuration = request.site.configuration.api
        let now = configuration.moment?()
        let reachable = Set(status.reachablePeers)
        let ids = Set(configuration.members().map(\.id)).union(status.memberPeers.keys).union([status.node])
        return ids.sorted().map { id in
            let peer = status.peers[id]
            var heard: UInt64?
            if let now, let last = peer?.lastHeard, last <= now {
                heard = UInt64((now.microseconds - last.microseconds) / 1_000)
            }
            return Member(
                id: id,
                api: configuration.members().first { $0.id == id }?.api ?? "",
                isSelf: id == status.node,
                isReachable: id == status.node || reachable.contains(id),
                lag: peer?.lag ?? 0,
                roundTrip: peer?.roundTripMicroseconds,
                heard: heard,
                store: (id == status.node ? status.store : peer?.store)?.description ?? ""
            )
        }
    }

    private func show(_ request: PageRequest) async throws -> Response {
        let status = request.records.status
        let members = Self.members(request)
        let up = members.count(where: \.isReachable)
        return request.page(
            "cluster",
            title: "Cluster",
            [
                "isReachable": status.isQuorumReachable, "quorum": "\(status.quorumSize)", "count": "\(members.count)",
                "up": "\(up)", "standing": "\(status.standing)", "round": "\(status.round)", "epoch": "\(status.epoch)",
                "settled": ProgressText.grouped(Int(status.settledThrough)), "unsettled": "\(status.unsettled)",
                "requests": "\(status.requests)",
                "members": members.map { member -> Display in
                    [
                        "id": "\(member.id.rawValue)", "api": member.api, "isSelf": member.isSelf,
                        "class": member.isReachable ? "ok" : "bad",
                        "heard": member.isSelf ? "this node" : member.heard.map { "\($0) ms ago" } ?? "never",
                        "lag": "\(member.lag)",
                        "roundTrip": member.roundTrip.map { "\(Double($0 / 10) / 100) ms" } ?? "–",
                        "store": member.store, "version": version(of: member.id),
                        "clock": status.clocks[member.id].map(TimeWords.offset) ?? "unknown",
                        "isClockOff": status.clocks[member.id]?.isOff == true,
                    ]
                },
                "problems": problems(request).map { text -> Display in ["text": text] },
                "changes": request.site.latestDisplays(await changes.pulse(limit: 10)),
                "work": await work(now: request.records.now),
            ]
        )
    }

    /// What a node that lost data, or runs twice, has left for an administrator to do.
    private func problems(_ request: PageRequest) -> [String] {
        let quarantined = request.records.status.memberPeers.filter(\.value.isQuarantined).keys.sorted().map {
            "Node \($0) has lost data and no longer votes. Replace it."
        }
        let clones = request.site.configuration.api.clones().sorted { $0.key < $1.key }.map {
            "A clone of node \($0.key) has run at \($0.value) in the last minute. Stop and delete it."
        }
        let count = forks.count
        let forked =
            "\(ProgressText.grouped(count)) \(count == 1 ? "record has" : "records have") conflicting values. "
            + "A system administrator must pick which to keep."
        return quarantined + clones + (count > 0 ? [forked] : [])
    }

    private func work(now: Timestamp) async -> [Display] {
        await nodes.backgroundWork().map { report -> Display in
            let isOverdue = report.waitingSeconds(at: now) > WorkReport.overdueSeconds
            let status = report.givenUp > 0 ? "Gave up" : isOverdue ? "Overdue" : report.problem.map { _ in "Retrying" }
            let more = report.backlog == WorkReport.backlogLimit ? " or more" : ""
            let problem = report.problem.map { ": \($0)" } ?? ""
            return [
                "task": report.task, "backlog": ProgressText.grouped(report.backlog) + more,
                "oldest": report.oldestDue.map { TimeWords.ago($0, now: now) } ?? "–",
                "givenUp": ProgressText.grouped(report.givenUp), "status": (status ?? "OK") + problem,
                "needsAttention": report.givenUp > 0 || isOverdue,
            ]
        }
    }

    private func version(of node: NodeID) -> String { nodes.program(of: node)?.version ?? "unknown" }

    private func events(_ request: PageRequest) async throws -> Response {
        EventStream.response { output in
            let status = request.records.status
            let pulse = await changes.pulse(limit: 10)
            var writer = JSONWriter()
            writer.beginObject()
            writer.member("asOf", pulse.asOf)
            writer.member("isQuorumReachable", status.isQuorumReachable)
            writer.member("isCurrent", pulse.isCurrent)
            writer.member("settled", status.settledThrough)
            writer.member("unsettled", status.unsettled)
            writer.member("requests", status.requests)
            writer.member("round", status.round)
            writer.member("standing", "\(status.standing)")
            writer.name("members")
            writer.beginArray()
            for member in Self.members(request) {
                writer.beginObject()
                writer.member("id", member.id.rawValue)
                writer.member("isSelf", member.isSelf)
                writer.member("isReachable", member.isReachable)
                writer.member("lag", member.lag)
                writer.name("roundTrip")
                if let time = member.roundTrip { writer.number(time) } else { writer.null() }
                writer.name("heard")
                if let time = member.heard { writer.number(time) } else { writer.null() }
                writer.endObject()
            }
            writer.endArray()
            writer.latest(pulse)
            writer.endObject()
            try await output.write(EventStream.event(writer.buffer))
        }
    }
}
