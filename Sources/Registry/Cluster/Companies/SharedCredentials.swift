import Numbering
import Replication
import Wire

/// Finds the credentials that one company could get for another under 0.6.0 and before, which end once.
///
/// 0.6.0 noted in each a *sponsor*: the only company that has had a way to get it, or an empty name if several have.
struct SharedCredentials: Sendable {
    /// It is listed once they have ended, or when a cluster that has none is shared. A later release must go on looking
    /// for it among the features of level 7, or it would end every account that has no sponsor.
    static let feature: String = "the boundary between companies"
    private static let several: String = ""

    private let records: Records
    private let charter: Charter
    private let firstJoin: Timestamp
    private var tables: ReferenceData { records.tables }

    /// Returns `nil` if the cluster has none left.
    init?(_ records: Records) {
        guard let charter = records.knownCharter, !records.featuresInUse.names.contains(Self.feature) else {
            return nil
        }
        (self.records, self.charter, firstJoin) = (records, charter, records.firstJoin(under: charter))
    }

    /// Ends them once every node is upgraded, because until then another could be made.
    static func upgrade(with ending: CredentialEnding) -> BackgroundTask {
        let records: Records = ending.records
        return BackgroundTask(
            "shared-credentials",
            on: records,
            .init(every: .seconds(1), needsClock: false),
            list: .keys { records.isUpgraded && Self(records) != nil ? [RegisterKeys.charter] : [] },
            due: { item in item.record(as: Charter.self).map { Due(since: $0.updatedAt, by: .inTurn(0)) } },
            step: { _ in
                await Setback.of {
                    try await ending.end { Self(records)?.all ?? Credentials() }
                    try await records.startUsing(feature)
                }
            }
        )
    }

    var all: Credentials { credentials { $0 != nil } }

    func credentials(of company: String) -> Credentials { credentials { $0 == company } }

    private func credentials(where isWanted: (_ owner: String?) -> Bool) -> Credentials {
        func isShared(_ owner: String?, sponsor: @autoclosure () -> String) -> Bool {
            isWanted(owner) && owner != sponsor()
        }
        return Credentials(
            keys: tables.apiKeys.map(\.record).filter {
                $0.revokedAt == nil && isShared(charter.company(of: $0.caller), sponsor: sponsor(of: $0))
            },
            accounts: tables.accounts.staff(of: nil).filter {
                !$0.hasEnded && isShared(charter.company(of: $0.caller), sponsor: sponsor(of: $0))
            },
            providers: tables.identityProviders.map(\.record).filter {
                let sponsor: String = $0.sponsor ?? sponsor(since: $0.requests.entries.map(\.time).max())
                return $0.issuer != nil && isShared(charter.company(of: $0.ocn), sponsor: sponsor)
            },
            hooks: tables.hooks.map(\.record).filter {
                $0.state != .removed && isWanted(records.company(of: $0)) && mayLeadAnywhere($0)
            }
        )
    }

    private func sponsor(of key: APIKeyRecord) -> String {
        if let known = key.sponsor ?? administratorsCompany(key.caller) { return known }
        // Makers can be cut from a key, but none can be added.
        if let account = key.owner.flatMap(tables.account)?.record {
            return account.role.isForAllCarriers ? sponsor(of: account) : sponsor(since: key.createdAt)
        }
        guard let root = key.makers.last.flatMap(tables.apiKey)?.record, root.role.isForAllCarriers else {
            return sponsor(since: key.createdAt)
        }
        return sponsor(of: root)
    }

    private func sponsor(of account: AccountRecord) -> String {
        account.sponsor ?? administratorsCompany(account.caller) ?? sponsor(since: account.lastHandedOut)
    }

    private func administratorsCompany(_ caller: Caller) -> String? {
        caller.role.isForAllCarriers ? charter.company(of: caller) : nil
    }

    private func sponsor(since time: Timestamp?) -> String {
        time ?? .latest <= firstJoin ? charter.founder : Self.several
    }

    /// Whether a credential that another company may have was the last to save a webhook, or its company is unknown or has left.
    private func mayLeadAnywhere(_ hook: HookRecord) -> Bool {
        guard let owner = records.company(of: hook), charter[owner] != nil else { return true }
        let change: Provenance = hook.provenance
        // That is how 0.6.0 marked such a webhook, when it paused it or an erasure hid its author.
        let isPaused: Bool = hook.state == .paused && change.isByNode && change.operation == .manageHooks
        if isPaused || change.source == "unadopted" { return true }
        guard change.operation == .manageHooks, let author = records.author(named: change.actor) else {
            return hook.ocn == nil && firstJoin != .latest && records.tables.creatingCompany(of: hook) == nil
        }
        if let key = author.keyID.flatMap(tables.apiKey)?.record { return sponsor(of: key) != owner }
        return author.account.flatMap(tables.account).map { sponsor(of: $0.record) } != owner
    }
}
