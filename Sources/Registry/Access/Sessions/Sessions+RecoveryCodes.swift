import Crypto
import Numbering
import Wire

/// Recovery codes. A passkey works only on the domain that it was created for, and nodes have unrelated domains. With
/// the password, a recovery code lets a user add a passkey at another node while their usual node is down.
extension Sessions {
    /// Creates a recovery code for the caller, in place of any earlier one. The result is `nil` if the request is a
    /// retry whose code was already shown.
    package func newRecoveryCode(_ request: RegistryRequest) async throws(RequestFailure) -> String? {
        guard let mail = request.caller.account else { throw .rejected(.denied(.otherAccount)) }
        let code = Base32.grouped(records.identifiers.bytes(15))
        let set = SetRecoveryCode(context: records.context(request), hash: Self.hash(ofRecoveryCode: code))
        let entry: Versioned<AccountRecord> = try await records.run(RegisterKeys.key(mail), set.decide)
        return entry.record.recoveryCode == set.hash ? code : nil
    }

    /// Whether a recovery code belongs to the user who has just entered the correct password.
    public func isRecoveryCode(_ code: String, afterPassword text: String) async -> Bool {
        await account(afterPassword: text)?.recoveryCode == Self.hash(ofRecoveryCode: code)
    }

    /// A code has 120 random bits, so it needs neither a slow hash nor a limit on attempts.
    static func hash(ofRecoveryCode code: String) -> [UInt8] {
        Array(SHA256.hash(data: Array(code.uppercased().filter { $0.isLetter || $0.isNumber }.utf8)))
    }
}
