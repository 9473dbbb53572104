import Numbering
import Paxos
import Replication
import Synchronization
import Wire

/// The restore that created a cluster, or an earlier one that its data went through.
package struct Restore: Hashable, Sendable {
    /// The ID of the cluster that the restore created.
    package let cluster: String
    /// When the backup was begun. What happened later is lost, and its version numbers are used again.
    package let backupTime: Timestamp

    package init(cluster: String, backupTime: Timestamp) {
        self.cluster = cluster
        self.backupTime = backupTime
    }

    fileprivate init?(_ register: ScannedRegister) {
        guard let time = UInt64(String(decoding: register.accepted.version.content, as: UTF8.self)) else { return nil }
        cluster = String(register.key.text.dropFirst(RegisterKeys.restorePrefix.count))
        backupTime = Timestamp(millisecondsSinceEpoch: time)
    }

    /// The register that a restore adds to the new stores. Its content is the time in milliseconds since 1970.
    package var register: (key: RegisterKey, content: [UInt8])? {
        RegisterKeys.key(restoreOf: cluster).map { ($0, Array("\(backupTime.millisecondsSinceEpoch)".utf8)) }
    }
}

/// The restores that this cluster's data went through. They don't change while the cluster exists.
package final class Restores: Sendable {
    private let all = Mutex<[Restore]>([])
    private let knownSources: Mutex<[String]> = Mutex([])
    private let sourceKeys: Mutex<[(company: String, key: CompanyPublicKey)]> = Mutex([])

    /// The IDs of the shared clusters that the data comes from.
    package var sources: [String] { knownSources.withLock { $0 } }

    /// The keys that any company had in those clusters.
    package var keys: [CompanyPublicKey] { sourceKeys.withLock { $0.map(\.key) } }

    /// The keys that companies other than this one had in those clusters.
    func keys(ofOthersThan company: String) -> [CompanyPublicKey] {
        sourceKeys.withLock { $0.filter { $0.company != company }.map(\.key) }
    }

    /// The register that names one of `sources`, with a line for each company key. Its content is no time, so no release
    /// takes it for a `Restore`.
    package static func register(ofSource cluster: String, keys: [String: [CompanyPublicKey]]) -> (
        key: RegisterKey, content: [UInt8]
    )? {
        let lines = keys.flatMap { company, keys in keys.map { "\n\(company) \(Hexadecimal.encode($0.bytes))" } }
        return RegisterKey(checking: RegisterKeys.restoreSourcePrefix + cluster).map {
            ($0, Array(("source" + lines.sorted().joined()).utf8))
        }
    }

    func load(from registers: any Registers) async {
        let found = await registers.scan(records: RegisterKeys.restorePrefix).whole.collected()
        let prefix = RegisterKeys.restoreSourcePrefix
        let sources = found.map(\.key.text).filter { $0.hasPrefix(prefix) }.map { String($0.dropFirst(prefix.count)) }
        all.withLock { [found] in $0 = found.compactMap(Restore.init) }
        knownSources.withLock { $0 = sources }
        let lines = found.flatMap {
            String(decoding: $0.accepted.version.content, as: UTF8.self).split(separator: "\n")
        }
        let keys = lines.map { $0.split(separator: " ") }.filter { $0.count == 2 }.compactMap { words in
            CompanyPublicKey(Hexadecimal.decode(words[1]) ?? []).map { (company: String(words[0]), key: $0) }
        }
        sourceKeys.withLock { $0 = keys }
    }

    /// Returns the restore that created a cluster, if one did.
    package func creating(_ cluster: String) -> Restore? { all.withLock { $0.first { $0.cluster == cluster } } }

    /// Returns a message's cause in a form that differs from every cause that a restore has lost. Receivers drop a
    /// message whose ID they have seen. A change from before the backup keeps its IDs, so that it isn't sent again.
    package func distinguishing(_ cause: String, at time: Timestamp) -> String {
        all.withLock { $0.filter { $0.backupTime < time } }.reduce(cause) { "\($0) \($1.cluster)" }
    }
}
