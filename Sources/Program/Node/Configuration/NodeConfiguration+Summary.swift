import Numbering

extension NodeConfiguration {
    /// The keys that identify a node or its cluster, which no other node would copy. A trailing dot includes all nested
    /// keys.
    private static let identity = ["cluster", "node", "epoch", "firstKey", "firstAccount", "members", "moved", "peer."]

    /// The description of this file that the node publishes to the cluster.
    package var summary: NodeFile {
        var file = NodeFile(settings: settings)
        for setting in PolicySetting.all {
            file.policy[setting.name] = file.settings.removeValue(forKey: setting.name)
                .map { (try? setting.normalized($0)) ?? $0 }
        }
        return file
    }

    /// Returns the policy that the node applies until the cluster has decided one.
    ///
    /// - Throws: `ConfigurationError` if a value is invalid.
    package func clusterPolicy() throws -> ClusterPolicy {
        do throws(FieldError) {
            return try ClusterPolicy(summary.policy)
        } catch {
            throw ConfigurationError("'\(error.field)' \(error.rule), not '\(error.value)'")
        }
    }

    private var settings: [String: String] {
        var settings: [String: String] = [:]
        for line in report {
            guard let colon = line.firstIndex(of: ":") else { continue }
            // The entries of a list become one setting.
            let key = String(line[..<colon].prefix { $0 != "[" })
            guard !Self.identity.contains(where: { $0.hasSuffix(".") ? key.hasPrefix($0) : key == $0 }) else {
                continue
            }
            let value = String(line[colon...].dropFirst(2))
            settings[key] = settings[key].map { "\($0), \(value)" } ?? value
        }
        return settings
    }
}
