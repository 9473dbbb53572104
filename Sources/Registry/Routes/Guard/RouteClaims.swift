import Numbering
import Paxos
import Replication
import Wire

/// Makes changes take turns if they could remove a route together.
///
/// They have no record in common, so each writes a claim and then reads all claims. Of two such changes, at least one
/// sees the other, and waits before it is judged.
///
/// A claim doesn't expire, because a node that is frozen or down can still bring its write in at any later time. Only
/// that node ends it.
struct RouteClaims: Sendable {
    /// A claim whose turn has come.
    struct Turn {
        fileprivate let id: UInt64
    }

    /// With a single register, unrelated changes would queue.
    private static let keys = (0..<16).map(RegisterKeys.key(routeClaims:))

    let records: Records

    func holding<Value>(_ scope: RouteScope?, _ work: () async throws -> Value) async throws(RequestFailure) -> Value {
        let turn = try await take(scope)
        let answer = await Answer.of(work)
        await end(turn, isUnknown: answer.isUnknown)
        return try answer.get()
    }

    /// Waits until no conflicting change is in progress. Returns `nil` if there is nothing to `end`.
    func take(_ scope: RouteScope?) async throws(RequestFailure) -> Turn? {
        guard let scope, !records.isDryRun else { return nil }
        // A retry has the ID of the claim that its first attempt has left, and so doesn't wait for it.
        let request: RequestID = RouteWatch.current?.request ?? records.identifiers.requestID()
        let carrier: String = scope.carrier?.description ?? ""
        let id: UInt64 = Identifier(hashing: "route claim \(request) \(scope.isWithdrawal) \(carrier) \(scope.numbers)")
            .low
        records.routeClaimsInUse.add(1, to: id)
        do throws(RequestFailure) {
            try await awaitTurn(of: RouteClaim(id: id, scope: scope, madeAt: records.now, node: records.registers.node))
        } catch {
            await end(Turn(id: id), isUnknown: false)
            throw error
        }
        // What the node read before its turn may lack the change that it waited for.
        RouteWatch.current?.noteMajorityRead(false)
        return Turn(id: id)
    }

    /// A write whose outcome is unknown can still take effect, so its claim is left to `cleanup`.
    func end(_ turn: Turn?, isUnknown: Bool) async {
        guard let id: UInt64 = turn?.id else { return }
        let node: NodeID = records.registers.node
        if !isUnknown { try? await update(Self.key(of: id)) { $0.filter { ($0.id, $0.node) != (id, node) } } }
        records.routeClaimsInUse.add(-1, to: id)
    }

    /// Ends the claims that this node has left behind, once their writes can no longer take effect unseen. A merger's
    /// write is seen only once its carriers list it.
    func cleanup(after mergers: Mergers) -> BackgroundTask {
        BackgroundTask(
            "route-claims",
            on: records,
            .init(every: .seconds(1), needsClock: false),
            list: .keys { Self.keys },
            due: { item in abandoned(in: item.version).isEmpty ? nil : Due(since: records.now, by: .everyNode) },
            step: { item in
                let (left, timeout) = (abandoned(in: item.version), records.limits.commandTimeout)
                guard await records.registers.fence(through: 0, timeout: timeout),
                    await records.registers.catchUpWithMajority(timeout: timeout), await mergers.areAllClaimed()
                else { return .temporary("the node has changes that aren't settled yet") }
                return await Setback.of { try await update(item.key) { $0.filter { !left.contains($0) } } }
            }
        )
    }

    private func abandoned(in version: Version?) -> [RouteClaim] {
        RouteClaim.all(in: version).filter {
            $0.node == records.registers.node && !records.routeClaimsInUse.contains($0.id)
        }
    }

    private func awaitTurn(of claim: RouteClaim) async throws(RequestFailure) {
        let deadline = ContinuousClock.now + records.limits.gossipDelay * 20
        var (isListed, isFirst) = (false, true)
        while true {
            if isFirst != isListed {
                try await update(Self.key(of: claim.id)) { [isFirst] claims in
                    claims.filter { ($0.id, $0.node) != (claim.id, claim.node) } + (isFirst ? [claim] : [])
                }
            }
            isListed = isFirst
            let rivals = try await all().filter { $0.id != claim.id && $0.scope.conflicts(with: claim.scope) }
            if rivals.isEmpty, isListed { return }
            isFirst = rivals.allSatisfy(claim.precedes)
            guard ContinuousClock.now < deadline, (try? await Task.sleep(for: .milliseconds(50))) != nil else {
                let present: [NodeID] = records.status.reachablePeers + [records.registers.node]
                let absent: NodeID? = rivals.compactMap(\.node).first { !present.contains($0) }
                throw absent.map { .rejected(RouteGuard.refusal(awaiting: $0)) } ?? .unavailable(.overloaded)
            }
        }
    }

    private static func key(of id: UInt64) -> RegisterKey { keys[Int(id % UInt64(keys.count))] }

    private func update(_ key: RegisterKey, _ next: @escaping @Sendable ([RouteClaim]) -> [RouteClaim])
        async throws(RequestFailure)
    {
        let (members, now) = (records.status.latest, records.now)
        do throws(RequestFailure) {
            try await records.update(key) { base in
                let open: [RouteClaim] = RouteClaim.all(in: base).filter { $0.isOpen(among: members, at: now) }
                let content: [UInt8] = RouteClaim.content(of: next(open))
                return content == base?.content ? nil : content
            }
        } catch {
            throw error.unwritten
        }
    }

    private func all() async throws(RequestFailure) -> [RouteClaim] {
        var claims: [RouteClaim] = []
        for outcome in await records.registers.read(Self.keys, timeout: records.limits.commandTimeout) {
            claims += RouteClaim.all(in: try outcome.agreedVersion())
        }
        let (members, now) = (records.status.latest, records.now)
        return claims.filter { $0.isOpen(among: members, at: now) }
    }
}
