import Numbering
import Paxos
import Replication
import Wire

/// The features that a node's records use, which limit how far the cluster can be downgraded.
///
/// The features are found in the records themselves, so they are also right for data that an earlier release wrote or
/// that came from a backup. The second level is always assumed: only reading every number could rule it out, and a
/// handshake doesn't tell the first two releases apart.
public struct FeaturesInUse: Hashable, Sendable {
    /// The level that a node needs to read the records.
    public let level: FeatureLevel
    /// The features that need that level, as they would appear in a sentence.
    public let names: [String]

    private static let pageSize = 1_000

    public init(_ view: any LocalView, largestNode: NodeID) {
        func has(_ prefix: String) -> Bool { !view.scan(prefix: prefix, after: nil, limit: 1).isEmpty }
        var found: [(name: String, level: FeatureLevel)] = []
        found.append(
            ("the policy", Self.level(under: RegisterKeys.policy.text, in: view) { (_: PolicyRecord) in true })
        )
        // A merger or a reversal is recorded before it changes any other record.
        if has(RegisterKeys.prefix(.merger)) { found.append(("carrier mergers", .third)) }
        let reversals = Self.level(under: RegisterKeys.prefix(.portReversal), in: view) { (_: PortReversalRecord) in
            true
        }
        found.append(("port reversals", reversals))
        if view.hasErasures { found.append(("erasure", .third)) }
        let plans = Self.level(under: RegisterKeys.prefix(.country), in: view) { (_: CountryRecord) in true }
        found.append(("numbering plans", max(plans, has(RegisterKeys.prefix(.country)) ? .fourth : .first)))
        func hasRows(_ prefix: [UInt8]) -> Bool { view.index(prefix: prefix, from: prefix).row != nil }
        if hasRows(RegistryIndex.routedPorts) { found.append(("ports with routing", .fourth)) }
        if hasRows(IndexPrefix.idlePort.bytes) { found.append(("ports of numbers not in service", .fifth)) }
        if hasRows(IndexPrefix.remarkedPort.bytes) { found.append(("remarks on ports", .sixth)) }
        if hasRows(IndexPrefix.legalHold.bytes) { found.append(("legal holds", .fifth)) }
        if hasRows(IndexPrefix.erasedNotes.bytes) { found.append(("erased notes of former carriers", .fifth)) }
        if hasRows(IndexPrefix.resolvedFork.bytes) { found.append(("resolved forks", .fifth)) }
        if has(RegisterKeys.prefix(.fieldCatalog)) { found.append(("custom fields", .fifth)) }
        if has(RegisterKeys.prefix(.charter)) { found.append(("member companies", .fifth)) }
        if !has(RegisterKeys.prefix(.charter)), has(RegisterKeys.restoreSourcePrefix) {
            found.append(("a shared cluster's data, which may be sealed", .sixth))
        }
        found.append(
            (
                "sealed private data",
                Self.level(under: RegisterKeys.prefix(.charter), in: view) { (charter: Charter) in !charter.keys.isEmpty
                }
            )
        )
        found.append(
            (
                "carriers that decline ports",
                Self.level(under: RegisterKeys.prefix(.ocn), in: view) { (carrier: OCNRecord) in
                    carrier.declinesSubscriberPorts
                }
            )
        )
        if largestNode.featureLevel == .fifth { found.append(("node IDs above 63", .fifth)) }
        // A node that can't read a key doesn't accept it, which is right for a revoked key.
        let keys = Self.level(under: RegisterKeys.prefix(.apiKey), in: view) { (key: APIKeyRecord) in
            key.revokedAt == nil
        }
        found.append(("API keys with newer scopes", keys))
        let providers = Self.level(under: RegisterKeys.prefix(.identityProvider), in: view) {
            (_: IdentityProviderRecord) in true
        }
        found.append(("identity providers with newer settings", providers))
        let needed = found.map(\.level).reduce(.second, max)
        level = needed
        names = found.filter { $0.level == needed && needed > .second }.map(\.name)
    }

    /// Returns the highest level among the records of a kind that count.
    private static func level<Record: StoredRecord>(
        under prefix: String,
        in view: any LocalView,
        counting counts: (Record) -> Bool
    ) -> FeatureLevel {
        var level = FeatureLevel.first
        var last: RegisterKey?
        repeat {
            let page = view.scan(prefix: prefix, after: last, limit: pageSize)
            for entry in page {
                guard let record = Record(content: entry.accepted.version.content), counts(record) else { continue }
                level = max(level, record.featureLevel)
            }
            last = page.count == pageSize ? page.last?.key : nil
        } while last != nil && level < .current
        return level
    }
}

extension Nodes {
    /// The features that this node's records use.
    public func featuresInUse() async -> FeaturesInUse {
        let largestNode = records.status.latest.largestNode
        return await records.registers.reading { FeaturesInUse($0, largestNode: largestNode) }
    }
}

extension NodeID {
    /// The level that a node needs to read a membership or a ballot with this ID.
    var featureLevel: FeatureLevel { rawValue > 63 ? .fifth : .first }
}
