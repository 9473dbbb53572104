import Numbering

/// Decides which keys the charter lists for a company, from what its nodes have announced.
///
/// A key enters only if every node has it and none calls it lost, and leaves only if all call it lost. A node counts its
/// own file as it is now, so two nodes never undo each other's change.
struct KeyAdoption: Sendable {
    struct Obstacle: Error {
        let sentence: String
    }

    let company: String
    let nodes: [(node: UInt16, file: NodeFile)]
    /// Other companies' keys from before a restore, which may have dropped the charter.
    let formerKeys: [CompanyPublicKey]

    func keys(in charter: Charter) throws(Obstacle) -> [CompanyPublicKey] {
        guard !nodes.isEmpty else { throw Obstacle(sentence: "The company has no voting node.") }
        var keys = charter.keys[company, default: []].filter { key in
            !nodes.allSatisfy { $0.file.lostKeys.contains(key.name.description) }
        }
        // A buyer has the seller's keys only to read with.
        var known = Set(charter.keys.values.joined()).union(formerKeys)
        let lost = nodes.flatMap(\.file.lostKeys)
        keys += nodes.flatMap(\.file.companyKeys).filter {
            !lost.contains($0.name.description) && known.insert($0).inserted
        }
        guard !keys.isEmpty else { throw Obstacle(sentence: "The company's nodes have no company.key of their own.") }
        for key in keys {
            guard let node = nodes.first(where: { !$0.file.companyKeys.contains(key) })?.node else { continue }
            throw Obstacle(sentence: "Node \(node) lacks the key \(key.name) in its company.key.")
        }
        return keys
    }

    /// Returns `nil` if the charter must stay as it is.
    func change(of charter: Charter?) -> ChangeCharter.Change? {
        guard let charter, let keys = try? keys(in: charter), keys != charter.keys[company] else { return nil }
        return .keys(of: company, keys)
    }
}
