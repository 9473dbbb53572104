import Formats
import Logging
import Paxos
import Registry
import Replication
import Storage
import Synchronization
import Wire

/// Compares this node's registers with its peers', one key range at a time, and repairs differences.
///
/// A register that is being changed can briefly differ between nodes, so differences are rechecked after the pass.
/// Registers that still differ are read from a majority, as a client would read them, and the node that is behind
/// adopts the chosen value. No single node's copy is trusted. If two nodes have different values under the same ballot,
/// this node fetches the peer's, which lists the register as forked. If that fails, a row is damaged.
package final class RegisterAudit: ClusterAudit {
    /// The interval between background passes.
    private static let pause = Duration.seconds(60)
    /// How long to wait for changes in progress to finish. This is longer than it takes to settle a register whose
    /// write was left unfinished.
    private static let rest = Duration.seconds(4)
    /// The maximum number of differences reported per pass. A node that is missing more records than this should be
    /// replaced.
    private static let findingLimit = 1_000

    /// A key range whose registers appeared to differ between this node and a peer.
    private struct Suspicion {
        let peer: NodeID
        let after: RegisterKey?
        let through: RegisterKey?
        let differences: Set<RegisterDifference>
    }

    private struct State {
        /// Identifies the current anti-entropy pass. A running pass stops when this value no longer matches its own.
        var pass = 0
        var report: AuditReport?
        var conflicts: [RegisterKey: NodeID] = [:]
        var checked: UInt64 = 0
        var differences = 0
        var repaired = 0
    }

    private let driver: ReplicaDriver
    private let logger: Logger
    private let files: FileCheck
    private let state = Mutex(State())

    package init(driver: ReplicaDriver, logger: Logger) {
        self.driver = driver
        self.logger = logger
        files = FileCheck(driver: driver, logger: logger)
    }

    package func startFileCheck() { files.request() }

    package var fileCheck: (report: FileCheckReport?, damage: String?) { (files.report, driver.store.damage) }

    package var report: AuditReport? { state.withLock { $0.report } }

    package var conflicts: Int { state.withLock { $0.conflicts.count } }

    /// The anti-entropy metrics in Prometheus text format.
    package var metrics: String {
        let (checked, differences, repaired, conflicts) = state.withLock {
            ($0.checked, $0.differences, $0.repaired, $0.conflicts.count)
        }
        var metrics = PrometheusText()
        metrics.counter("e164_audit_registers_total", "Records compared with peers.", checked)
        metrics.counter("e164_audit_differences_total", "Records that still differed when compared again.", differences)
        metrics.counter("e164_audit_repaired_total", "Differences repaired by a quorum read.", repaired)
        metrics.gauge("e164_audit_conflicts", "Records with conflicting committed values. Must be 0.", conflicts)
        return metrics.text
    }

    // MARK: - Passes

    package func start() {
        let pass: Int? = state.withLock { state in
            guard state.report?.isRunning != true else { return nil }
            state.pass += 1
            state.report = AuditReport()
            return state.pass
        }
        guard let pass else { return }
        // The task ends when everything has been compared.
        Task { await run(pass, isAsked: true) }
    }

    /// Runs comparisons and file checks in the background indefinitely.
    package func runInBackground() async {
        async let _ = files.run()
        async let _ = watchQuarantines()
        while !Task.isCancelled {
            try? await Task.sleep(for: Self.pause)
            let pass: Int? = state.withLock { state in
                guard state.report?.isRunning != true else { return nil }
                state.pass += 1
                return state.pass
            }
            if let pass, !Task.isCancelled { await run(pass, isAsked: false) }
        }
    }

    /// Compares everything as soon as a peer turns out to have lost data. It may have used a ballot twice, and only a
    /// comparison finds that kind of fork.
    private func watchQuarantines() async {
        var known: Set<NodeID> = []
        while (try? await Task.sleep(for: .milliseconds(200))) != nil {
            let status = driver.status
            let quarantined = status.memberPeers.filter(\.value.isQuarantined).keys
            guard !known.isSuperset(of: quarantined), status.isQuorumReachable, report?.isRunning != true else {
                continue
            }
            known.formUnion(quarantined)
            start()
        }
    }

    private func isPresent(_ pass: Int) -> Bool { !Task.isCancelled && state.withLock { $0.pass == pass } }

    private func run(_ pass: Int, isAsked: Bool) async {
        let status = driver.status
        let members = status.latest.members.map(\.node).filter { $0 != status.node }
        var peers = members.filter { status.reachablePeers.contains($0) }
        if !isAsked { peers = AuditPartners.of(status.node, among: peers, pass: pass) }
        var report = AuditReport()
        var suspicions: [Suspicion] = []
        var after: RegisterKey?
        while isPresent(pass), isAsked || !peers.isEmpty {
            // Reading the damaged part would stop the node, which can still vote until it is replaced.
            guard driver.store.damage == nil else {
                peers = []
                break
            }
            let stretch = isAsked ? ReplicaDriver.stretch : AuditPace.stretch(roundTrip: roundTrip(to: peers))
            let own = await driver.summaries(after: after, through: nil, limit: stretch)
            let through = own.count < stretch ? nil : own.last?.key
            let answers = await driver.differences(with: peers, first: peers.count, after: after, through: through, own)
            for peer in peers {
                guard let found = answers[peer] else {
                    peers.removeAll { $0 == peer }
                    continue
                }
                guard !found.isEmpty else { continue }
                suspicions.append(
                    Suspicion(peer: peer, after: after, through: through, differences: Set(found))
                )
            }
            report.checked += UInt64(own.count)
            state.withLock { $0.checked += UInt64(own.count) }
            publish(report, pass, isAsked)
            after = through
            if through == nil { break }
            if !isAsked { try? await Task.sleep(for: AuditPace.pause) }
        }
        report.compared = peers
        report.missing = members.filter { !peers.contains($0) }
        if !suspicions.isEmpty {
            try? await Task.sleep(for: Self.rest)
            report.findings = await lasting(suspicions)
        }
        guard isPresent(pass) else { return }
        await mend(&report.findings)
        let conflicts = report.findings.filter { $0.difference.kind == .conflict && !$0.isRepaired }
        state.withLock { [peers] state in
            state.conflicts = state.conflicts.filter { !peers.contains($0.value) }
            for finding in conflicts { state.conflicts[finding.difference.key] = finding.peer }
        }
        report.isRunning = false
        publish(report, pass, isAsked)
    }

    /// The round-trip time to the farthest of these peers.
    private func roundTrip(to peers: [NodeID]) -> Duration {
        let statuses = driver.status.peers
        return .microseconds(peers.compactMap { statuses[$0]?.roundTripMicroseconds }.max() ?? 0)
    }

    private func publish(_ report: AuditReport, _ pass: Int, _ isAsked: Bool) {
        guard isAsked else { return }
        state.withLock { if $0.pass == pass { $0.report = report } }
    }

    /// Compares the suspected ranges again, and returns the differences that have persisted.
    private func lasting(_ suspicions: [Suspicion]) async -> [AuditReport.Finding] {
        var findings: [AuditReport.Finding] = []
        for suspicion in suspicions where findings.count < Self.findingLimit {
            let own = await driver.summaries(after: suspicion.after, through: suspicion.through, limit: .max)
            let found = await driver.differences(
                with: suspicion.peer,
                after: suspicion.after,
                through: suspicion.through,
                own
            )
            let stayed = (found ?? []).filter { suspicion.differences.contains($0) }
            findings += stayed.prefix(Self.findingLimit - findings.count).map {
                AuditReport.Finding(difference: $0, peer: suspicion.peer)
            }
        }
        return findings
    }

    // MARK: - Findings

    private func mend(_ findings: inout [AuditReport.Finding]) async {
        state.withLock { $0.differences += findings.count }
        for index in findings.indices {
            let (finding, key) = (findings[index], findings[index].difference.key)
            let metadata: Logger.Metadata = [
                "register.key": "\(key)", "peer.id": "\(finding.peer)",
                "difference": "\(finding.difference.kind.rawValue)",
            ]
            logger.warning("a record differs from a peer's copy: reading it from a majority", metadata: metadata)
            findings[index].isRepaired = await repair(finding)
            guard finding.difference.kind == .conflict, !findings[index].isRepaired else { continue }
            logger.critical(
                """
                ALARM: a peer holds a different value under the same ballot, and it could not be listed as a fork. \
                Compare the record's history on both nodes, replace the node that differs from the others, and report \
                the problem.
                """,
                metadata: metadata
            )
        }
        let repaired = findings.count(where: \.isRepaired)
        state.withLock { $0.repaired += repaired }
    }

    /// Reads from a majority, so that any node that is behind adopts the chosen value.
    private func repair(_ finding: AuditReport.Finding) async -> Bool {
        let key = finding.difference.key
        // The read may be answered by two nodes that agree.
        let rival = finding.difference.kind == .conflict ? finding.difference.there?.hash : nil
        if rival != nil { driver.send(.fetch(key), to: finding.peer) }
        guard case .unchanged(let chosen?) = await driver.read(key, timeout: .seconds(5)) else { return false }
        driver.learn(key, chosen)
        driver.send(.chosen(key, chosen.ballot), to: finding.peer)
        for _ in 0..<(rival == nil ? 20 : 50) {
            try? await Task.sleep(for: .milliseconds(100))
            if let rival, driver.local(RegisterKeys.key(displaced: rival, of: key)) != nil { return true }
            let before = key.predecessor
            let own = await driver.summaries(after: before, through: key, limit: .max)
            let found = await driver.differences(with: finding.peer, after: before, through: key, own)
            guard let found else { break }
            if !found.contains(where: { $0.key == key }) { return true }
        }
        return false
    }
}

extension RegisterKey {
    /// A key that sorts before this one, usually with no key in between.
    fileprivate var predecessor: RegisterKey? {
        let text = String(text.dropLast())
        return text.isEmpty ? nil : RegisterKey(checking: text)
    }
}
