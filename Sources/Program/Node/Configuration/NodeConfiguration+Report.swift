import Yams

extension NodeConfiguration {
    /// Keys whose values are safe to share in a support report. A trailing dot includes all nested keys. For any other
    /// key, the report says only that it is set, so a new key is treated as secret until it is listed here.
    private static let open = [
        "cluster", "node", "epoch", "data", "backups", "logLevel", "logFormat", "registrar", "api.", "peer.",
        "members.", "moved.", "policy.", "porting.", "logIn.", "backup.", "development.", "certificates.",
        "web.libraries",
        "webhooks.", "erasure.", "enum.socket", "enum.zone", "enum.nameServer", "whois.", "messages.service",
        "messages.smtp.host", "messages.smtp.port", "messages.smtp.security", "messages.smtp.authorities",
    ]

    /// The configured settings without secrets, as lines such as `peer.port: 7441`.
    package var report: [String] {
        guard let text = try? YAMLEncoder().encode(self), let root = try? Yams.compose(yaml: text) else { return [] }
        return lines(root, at: "", shownAs: "")
    }

    /// `shownAs` is the path including list indexes, which `path` omits.
    private func lines(_ node: Yams.Node, at path: String, shownAs name: String) -> [String] {
        if let mapping = node.mapping {
            return mapping.flatMap { key, value in
                let key = key.string ?? ""
                return lines(
                    value,
                    at: path.isEmpty ? key : "\(path).\(key)",
                    shownAs: name.isEmpty ? key : "\(name).\(key)"
                )
            }
        }
        if let sequence = node.sequence {
            return sequence.enumerated().flatMap { index, element in
                lines(element, at: path, shownAs: "\(name)[\(index + 1)]")
            }
        }
        let isOpen = Self.open.contains { $0.hasSuffix(".") ? path.hasPrefix($0) : path == $0 }
        return ["\(name): \(isOpen ? node.string ?? "" : "(set)")"]
    }
}
