import Formats
import Hummingbird
import Numbering
import Paxos
import Registry
import RegistryContract
import RegistryHTTP
import Replication

/// `/healthz`, `/readyz`, `/metrics` and `/v1/cluster`: reports the health of the node and its cluster.
struct OperationsController: Controller {
    let registry: Registry
    let configuration: APIConfiguration
    let metrics: RequestMetrics

    var handlers: [Handler] {
        let api = API.v1.cluster
        return [
            Handler(api.health) { (_: APIRequest) in Reply(raw: .text("ok\n")) }, Handler(api.readiness, ready),
            Handler(api.metrics, scrape), Handler(api.status, status), Handler(api.verification, verification),
            Handler(api.startVerification, startVerification), Handler(api.backup, backup),
            Handler(api.startBackup, startBackup), Handler(api.changeMembership, changeMembership),
            Handler(api.recoverAccess, recoverAccess), Handler(api.fileCheck, fileCheck),
            Handler(api.startFileCheck, startFileCheck), Handler(api.forks, forks),
            Handler(api.resolveFork, resolveFork),
        ]
    }

    private func ready(_ call: APIRequest, _ query: Model<API.ReadinessQuery>) throws -> Reply<API.Unparsed> {
        let readiness = records.readiness
        let slowness: Readiness.Slowness? = query.work == .current ? readiness.slowness.first : nil
        guard query.work == .reads ? readiness.reads : readiness.changes, slowness == nil else {
            throw Problem(
                .notReady,
                configuration.problem(of: records) ?? slowness?.text,
                [.init("reads", .bool(readiness.reads)), .init("changes", .bool(readiness.changes))]
            )
        }
        return Reply(raw: .text("ready\n"))
    }

    private func scrape(_ call: APIRequest) async -> Reply<API.Unparsed> {
        var text = ""
        metrics.write(to: &text)
        ReplicaMetrics.write(
            records.status,
            records.readiness,
            forks: registry.forks.count,
            clones: configuration.clones().count,
            isClone: configuration.isClone(),
            outdatedPeers: registry.nodes.outdated.count,
            now: configuration.moment?(),
            to: &text
        )
        text += CertificateTerm.metrics(configuration.certificates(), now: records.now)
        text += CertificateTerm.carrierMetrics(records.tables, now: records.now)
        text += policies.report.metrics
        text += await configuration.additionalMetrics()
        return Reply(raw: .text(text, type: "text/plain; version=0.0.4; charset=utf-8"))
    }

    private func status(_ call: APIRequest) async throws -> Reply<API.Cluster> {
        let caller = try call.identifiedCaller()
        if let denial = cluster.denial(to: caller) { throw Problem(refused: denial) }
        let features = records.featuresInUse
        let work = await registry.nodes.backgroundWork()
        let status = records.status
        let readiness = records.readiness
        let now = configuration.moment?()

        return Reply {
            $0.node = Int(status.node.rawValue)
            $0.store = status.store.description
            if let cluster = configuration.clusterID { $0.cluster = cluster }
            if let restore = records.restores.creating(configuration.cluster) { $0.restoredTo = restore.backupTime }
            $0.epoch = Int(status.epoch)
            $0.largestNode = Int((status.next ?? status.membership).largestNode.rawValue)
            $0.quorum = Model {
                $0.size = status.quorumSize
                $0.isReachable = status.isQuorumReachable
                $0.standing = API.NodeStanding(rawValue: "\(status.standing)")
                $0.storing = status.storingVoters
            }
            $0.serves = Model {
                $0.reads = readiness.reads
                $0.changes = readiness.changes
                $0.problem = readiness.problem
            }
            $0.requests = status.requests
            $0.unsettled = status.unsettled
            $0.settledThrough = status.settledThrough
            $0.round = status.round
            $0.conflicts = Int(cluster.audit.conflicts)
            $0.forks = registry.forks.count
            let clones = configuration.clones()
            $0.members = members(status).map { model($0, status, clone: clones[$0.id], now: now) }
            $0.certificates = configuration.certificates().map { $0.model(now: records.now) }
            $0.policyVersion = policies.report.version
            $0.downgrade = Model {
                $0.featureLevel = features.level.rawValue
                $0.release = features.level == .previous ? FeatureLevel.previousRelease.commit : nil
                $0.features = features.names
            }
            $0.backgroundWork = work.map(\.model)
            $0.asOf = records.now
            if cluster.showsSettings(to: caller) { addSettings(to: &$0, for: caller) }
        }
    }

    /// Returns the members, plus this node if it has been removed from the cluster.
    private func members(_ status: ReplicaStatus) -> [ClusterMember] {
        var members = configuration.members()
        if members.isEmpty {
            members = status.membership.members.map { ClusterMember(id: $0.node, isVoter: $0.isVoter) }
        }
        for node in [status.node] where !members.contains(where: { $0.id == node }) {
            members.append(ClusterMember(id: node, isVoter: false))
        }
        return members.sorted { $0.id < $1.id }
    }

    private func model(
        _ member: ClusterMember,
        _ status: ReplicaStatus,
        clone: String?,
        now: Moment?
    ) -> Model<API.ClusterNode> {
        Model {
            $0.id = Int(member.id.rawValue)
            $0.name = member.name
            $0.api = member.api
            if let company = status.latest.member(member.id)?.owner?.company { $0.company = company }
            $0.isSelf = member.id == status.node
            $0.isVoter = member.isVoter
            let program = registry.nodes.program(of: member.id)
            $0.version = program?.version
            $0.featureLevel = program?.level.rawValue
            if let clock = status.clocks[member.id] {
                $0.clockOffsetMilliseconds = Int(clock.offsetMicroseconds / 1_000)
                $0.isClockOff = clock.isOff
            }
            if member.id == status.node { $0.canStore = status.storeTrouble == nil }
            guard let peer = status.peers[member.id] else { return }
            $0.canStore = peer.canStore
            $0.isLinked = peer.isLinked
            $0.isReachable = status.reachablePeers.contains(member.id)
            $0.isQuarantined = peer.isQuarantined
            if let clone { $0.clone = clone }
            $0.store = peer.store?.description
            $0.lag = Int(clamping: peer.lag)
            $0.roundTripMicroseconds = peer.roundTripMicroseconds.map { Int(clamping: $0) }
            $0.lastHeardMilliseconds = nil
            if let now, let heard = peer.lastHeard, heard <= now {
                $0.lastHeardMilliseconds = Int((now.microseconds - heard.microseconds) / 1_000)
            }
        }
    }
}
