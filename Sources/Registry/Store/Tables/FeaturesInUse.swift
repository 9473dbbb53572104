import Numbering
import Paxos
import Replication
import Wire

/// The features of this release that a cluster has begun to use, and that rule out a downgrade to the previous one.
///
/// A register lists their names, one to a line. It is chosen before the first record that needs one, and is backed up.
package struct FeaturesInUse: Hashable, Sendable {
    /// The features, as they would appear in a sentence.
    package let names: [String]

    /// The level that a node needs to read the cluster's records.
    package var level: FeatureLevel { names.isEmpty ? .previous : .current }

    var sealingStage: SealingStage {
        SealingStage.allCases.last { $0.feature.map(names.contains) ?? true } ?? .newValues
    }

    package static let key: RegisterKey = RegisterKeys.key(featuresOf: .current)

    /// Reads the features that a node's own replica lists.
    package init(in registers: any Registers) { self.init(registers.local(Self.key)?.version) }

    package init(_ version: Version?) {
        names = String(decoding: version?.content ?? [], as: UTF8.self).split(separator: "\n").map(String.init)
    }
}

extension SealingStage {
    /// A later release must go on looking for these among the features of level 7.
    var feature: String? {
        switch self {
        case .newValues: nil
        case .everything: "sealed history and people"
        case .accountsMoved: "accounts under pseudonyms"
        }
    }
}

extension Records {
    /// The features that this node knows to be in use.
    package var featuresInUse: FeaturesInUse { FeaturesInUse(in: stored) }

    /// Whether `startUsing` would find every member upgraded.
    var isUpgraded: Bool { featuresInUse.level == .current || roster.olderMembers.isEmpty }

    /// Call this before every write that the previous release would misread, such as a record with a new kind, field,
    /// operation or scope. `feature` is a constant, such as "rate plans". Once it is in use, this costs one local read.
    ///
    /// The first feature is refused with `upgradeNeeded` unless every member is connected and runs this release. From
    /// then on, the nodes refuse the previous release, so a member that is down holds nothing up.
    package func startUsing(_ feature: String) async throws(RequestFailure) {
        guard !featuresInUse.names.contains(feature) else { return }
        guard isUpgraded else { throw .rejected(.upgradeNeeded(nodes: roster.olderMembers.map(\.rawValue))) }
        guard !isDryRun else { return }
        try await update(FeaturesInUse.key, asStored: true) { base in
            let names = FeaturesInUse(base).names
            return names.contains(feature) ? nil : Array((names + [feature]).joined(separator: "\n").utf8)
        }
    }
}
