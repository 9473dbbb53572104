import Numbering
import Paxos
import Replication
import Wire

extension Records {
    /// Returns the company that sends to a record's sealed address, or `nil` if nothing in the record is sealed. That is
    /// its owner, unless only a former owner can read it.
    func reader(of key: RegisterKey, preferring owner: KeyDirectory.Holder?) -> KeyDirectory.Holder? {
        guard let directory = tables.companies.keys, let content = stored.local(key)?.version.content,
            let envelope = PrivateLayout.of(key)?.values(in: content).compactMap({ Envelope($0) }).first
        else { return nil }
        return owner?.reads(envelope) == true ? owner : directory.holder(reading: envelope)
    }

    /// Returns a company's nodes, in ascending order. One that lacks the key would keep its messages from the others.
    func senders(of holder: KeyDirectory.Holder) -> [UInt16] {
        status.latest.members.filter { $0.owner?.company == holder.company && has(holder.key, $0) }.map(\.node.rawValue)
            .sorted()
    }

    private func has(_ key: CompanyPublicKey, _ member: Membership.Member) -> Bool {
        member.node == registers.node
            ? keyring.has(key) : roster.record(of: member)?.file?.companyKeys.contains(key) != false
    }
}

extension Messages {
    /// Whether this node may have messages that no other company's node would send.
    package var sendsPrivately: Bool { !records.keyring.keys.isEmpty && records.isShared }

    /// Whether a node that has just started can derive messages. One that sends privately waits for what it missed, or
    /// it would skip a message whose recipient it doesn't know yet.
    package var hasCaughtUp: Bool {
        !records.isRebuildingIndex
            && (!sendsPrivately
                || records.tables.isLoaded && records.status.isQuorumReachable && records.status.isCaughtUp)
    }

    /// Returns the ID of a message to a sealed address, because its usual ID would confirm a guess. A message that was
    /// marked before the address was sealed, or under an earlier key, keeps its ID.
    package func privateID(for id: String) -> String {
        let keys = records.tables.companies.keys?.holder(named: records.nodeCompany)?.all ?? []
        let ids = keys.compactMap { records.keyring.key(between: $0, and: $0) }.map {
            Hexadecimal.encode(Array($0.code(for: Array("message \(id)".utf8)).prefix(16)))
        }
        return ([id] + ids).first { mark($0) != nil } ?? ids.last ?? id
    }
}
