import Numbering
import Registry

/// A passkey belongs to one domain, and a browser offers it only to pages on that domain or below it.
extension PageRequest {
    /// The host name in the browser's address bar.
    var host: String { WebAddress(seen("/"))?.host ?? "" }

    /// The domain for new passkeys: the configured one if the visitor came through it, and otherwise the host.
    var passkeyDomain: String {
        site.configuration.passkeyDomain.flatMap { Passkey.domain($0, covers: host) ? $0 : nil } ?? host
    }

    /// Returns the user handle for a new passkey. A device reveals the handle without being unlocked, so it must not
    /// derive from the email address (Web Authentication Level 2, section 14.6.1). It isn't stored, because a login
    /// finds the account by the passkey's ID.
    func newPasskeyUserHandle() -> String { Hexadecimal.encode(records.identifiers.bytes(32)) }

    /// Returns the passkeys that the browser can be asked for here. A request can name only one domain.
    func usable(_ passkeys: [Passkey]) -> [Passkey] {
        let domains = passkeys.map(\.domain).filter { Passkey.domain($0, covers: host) }
        let domain = domains.contains(passkeyDomain) ? passkeyDomain : domains.last
        return passkeys.filter { $0.domain == domain }
    }
}
