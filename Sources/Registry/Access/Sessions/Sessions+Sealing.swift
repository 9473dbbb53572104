import Numbering
import Wire

/// Encrypts a user's unfinished work between two sessions, so that only the same user can get it back.
extension Sessions {
    /// Returns who a session token was issued to, even if the session has ended. The result grants no access.
    package func holder(ofToken text: Substring) -> SessionHolder? {
        guard let token = SessionToken(text) else { return nil }
        let key = RegisterKeys.key(session: token.id)
        guard let session = records.local(key, as: SessionRecord.self) ?? records.tables.session(token.id),
            token.matches(session.record)
        else { return nil }
        return session.record.holder
    }

    /// Returns `nil` if the cluster's encryption key is unavailable.
    package func seal(_ bytes: [UInt8], for holder: SessionHolder) async -> [UInt8]? {
        try? await SecretSeal(records: records).seal(bytes, of: Self.owner(holder))
    }

    /// Returns `nil` if the bytes were sealed for someone else or were altered.
    package func open(_ sealed: [UInt8], for holder: SessionHolder) async -> [UInt8]? {
        await SecretSeal(records: records).open(sealed, of: Self.owner(holder))
    }

    /// The key with which the user's browser encrypts a draft that it takes to another node. Every node derives the same
    /// key. Returns `nil` if the cluster's encryption key is unavailable.
    package func draftKey(for holder: SessionHolder) async -> [UInt8]? {
        try? await SecretSeal(records: records).bytes(for: "browser's key for the " + Self.owner(holder))
    }

    private static func owner(_ holder: SessionHolder) -> String {
        switch holder {
        case .account(let mail): "unfinished work of \(mail.text)"
        case .number(let number, let gusi): "unfinished work of \(number) \(gusi.uuid)"
        }
    }
}
