import Numbering
import Paxos
import Replication
import Wire

extension Records {
    /// Puts the keys of this node's company into the charter, if its nodes agree. Returns whether a quorum answered.
    @discardableResult
    package func adoptCompanyKeys() async -> Bool {
        guard let adoption = dueAdoption else { return true }
        let context = context(ownRequest)
        let charter = try? await run(RegisterKeys.charter) { (current: Charter?, version) in
            guard let current else { return .refuse(.notFound) }
            guard let change = adoption.change(of: current) else { return .repeated(current) }
            return ChangeCharter(context: context, change: change).decide(current: current, version: version)
        }
        return charter != nil
    }

    /// Comes before each change, because a client may be quicker than the background task or than replication.
    func startSealing() async {
        guard !keyring.keys.isEmpty, let company = nodeCompany else { return }
        let isSealing = tables.companies.keys?.holder(named: company).map { keyring.has($0.key) } == true
        guard !isSealing || !isCurrent else { return }
        if status.isQuorumReachable {
            await ask(
                for: [RegisterKeys.charter],
                isUrgent: !isSealing && (knownCharter?[company] == nil || !isCurrent)
            )
        }
        if !isSealing { await adoptCompanyKeys() }
    }

    var keyAdoption: BackgroundTask {
        BackgroundTask(
            "company-keys",
            on: self,
            .init(every: .seconds(1), needsClock: false),
            list: .keys { [self] in tables.companies.isShared ? [RegisterKeys.charter] : [] },
            due: { [self] _ in dueAdoption.map { _ in Due(since: now, by: .everyNode) } },
            step: { [self] _ in await adoptCompanyKeys() ? nil : .temporary("the record could not be written") }
        )
    }

    private var dueAdoption: KeyAdoption? {
        guard !keyring.keys.isEmpty, let charter = knownCharter, let own = status.latest.member(registers.node) else {
            return nil
        }
        // A company that is alone has no key to lose.
        guard charter.companies.count > 1 || !charter.keys.isEmpty || tables.companies.stage > .newValues else {
            return nil
        }
        let adoption = adoption(by: own.owner?.company ?? charter.founder)
        return adoption.change(of: charter) == nil ? nil : adoption
    }

    /// A learner can't announce its keys, and must not keep the voters from sealing. While a cluster is being shared, its
    /// nodes have no owner yet, and there is only the founder.
    func adoption(by company: String) -> KeyAdoption {
        let own = registers.node
        let nodes = roster.members.filter { $0.owner?.company ?? company == company && ($0.isVoter || $0.node == own) }
        return KeyAdoption(
            company: company,
            nodes: nodes.map { member in
                let file = member.node == own ? NodeFile().naming(keyring) : roster.record(of: member)?.file
                return (member.node.rawValue, file ?? NodeFile())
            },
            formerKeys: restores.keys(ofOthersThan: company)
        )
    }
}

extension NodeFile {
    func naming(_ keyring: Keyring) -> NodeFile {
        var file = self
        (file.companyKeys, file.lostKeys) = (keyring.keys.map(\.publicKey), keyring.lost)
        return file
    }
}
