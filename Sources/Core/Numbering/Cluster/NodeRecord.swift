/// What the cluster knows about one node. The record stays when the node is down or has been removed.
///
/// Each node writes its own record when it starts. Its peers write the record for a node that can't: a learner, or a
/// node that they refuse.
package struct NodeRecord: Hashable, Sendable {
    package var node: UInt16
    /// The node's store ID, which distinguishes the node from one with the same number in a restored backup.
    package var store: UInt64
    package var program: NodeProgram
    /// The node's configuration file, or `nil` if the node has not described it.
    package var file: NodeFile?
    package var sealing: SealingProgress?

    package init(node: UInt16, store: UInt64, program: NodeProgram, file: NodeFile? = nil) {
        self.node = node
        self.store = store
        self.program = program
        self.file = file
    }
}

/// The program that a node runs.
package struct NodeProgram: Hashable, Sendable {
    /// The output of `e164 --version`, or `nil` if the node has not announced it.
    package var version: String?
    package var level: FeatureLevel

    package init(version: String? = nil, level: FeatureLevel) {
        self.version = version
        self.level = level
    }
}

/// A summary of a node's configuration file, without secrets.
package struct NodeFile: Hashable, Sendable {
    /// The policy settings that the file specifies, by the names in `PolicySetting`.
    package var policy: [String: String]
    /// The node's own settings by key, such as `backup.everyHours`. The value of a key that may hold a secret is
    /// `(set)`.
    package var settings: [String: String]
    /// The fingerprint of the key in the node's certificate.
    package var publicKey: String?
    /// The keys in the node's `company.key`, oldest first.
    package var companyKeys: [CompanyPublicKey] = []
    /// The names of the keys that this file declares lost.
    package var lostKeys: [String] = []

    package init(policy: [String: String] = [:], settings: [String: String] = [:]) {
        self.policy = policy
        self.settings = settings
    }
}
