import Crypto
import Numbering
import Paxos
import Replication
import Wire

/// The CAs that issued the certificates of a company's latest nodes.
///
/// Only the company's own nodes write the record. It outlasts them and is backed up, so a company without a node can still
/// prove who it is. The content has a line for each node, with its store and the CA's public key.
package struct CompanyAuthorities: Equatable, Sendable {
    private var keys: [String: [UInt8]] = [:]

    package init(content: [UInt8]?) {
        for line in String(decoding: content ?? [], as: UTF8.self).split(separator: "\n") {
            let words = line.split(separator: " ")
            if words.count >= 2 { keys[String(words[0])] = Hexadecimal.decode(words[1]) }
        }
    }

    package var content: [UInt8] {
        Array(keys.map { "\($0.key) \(Hexadecimal.encode($0.value))\n" }.sorted().joined().utf8)
    }

    package func contains(_ key: [UInt8]) -> Bool { keys.values.contains(key) }

    /// Sets one node's CA, and forgets those of the nodes that have left, whose keys may be in other hands.
    package func naming(_ key: [UInt8], for store: StoreID, among members: [StoreID]) -> Self {
        var next = self
        next.keys = keys.filter { entry in members.contains { $0.description == entry.key } }
        next.keys[store.description] = key
        return next
    }

    func haveSigned(_ statement: [UInt8], signature: [UInt8]) -> Bool {
        guard let signature = try? P256.Signing.ECDSASignature(derRepresentation: signature) else { return false }
        return keys.values.contains {
            (try? P256.Signing.PublicKey(rawRepresentation: $0))?.isValidSignature(signature, for: statement) == true
        }
    }
}

extension Nodes {
    /// Keeps this node's CA in its company's record.
    var authorityAnnouncement: BackgroundTask {
        BackgroundTask(
            "company-ca",
            on: records,
            .init(every: .seconds(1), needsClock: false),
            list: .keys { [records] in records.nodeCompany.map { [RegisterKeys.key(authoritiesOf: $0)] } ?? [] },
            due: { [self] item in
                let known = records.registers.local(item.key)?.version.content
                return authorityUpdate?(known) == nil ? nil : Due(since: records.now, by: .everyNode)
            },
            step: { [self] item in
                guard let update = authorityUpdate else { return nil }
                let result = try? await records.update(item.key) { update($0?.content) }
                return result == nil ? .temporary("the record could not be written") : nil
            }
        )
    }

    /// Maps the record's content to its next content, or to `nil` if it is current.
    private var authorityUpdate: (@Sendable ([UInt8]?) -> [UInt8]?)? {
        let latest = records.status.latest
        guard let own = latest.member(records.registers.node), own.isVoter,
            let key = records.roster.programs.authorityKey
        else { return nil }
        return { content in
            let current = CompanyAuthorities(content: content)
            let next = current.naming(key, for: own.store, among: latest.members.map(\.store))
            return next == current ? nil : next.content
        }
    }
}
