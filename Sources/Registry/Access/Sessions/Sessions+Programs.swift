import Crypto
import Formats
import Numbering
import Replication
import Wire

/// Lets programs log in through the browser, where passkeys are available.
///
/// Sources: RFC 8252 for programs that listen on loopback, and RFC 7636 for the challenge that binds a code to one
/// program.
extension Sessions {
    /// Issues an authorization code that a program can exchange for a session on the caller's behalf. The program must
    /// present the value whose SHA-256 hash is `challenge`.
    ///
    /// `session` is the caller's own session. The program's session becomes invalid when the login method behind
    /// `session`, such as an identity provider, is no longer valid.
    package func allowProgram(
        challenge: String,
        _ request: RegistryRequest,
        in session: Identifier?,
        from origin: RequestOrigin
    ) async throws(RequestFailure) -> SessionToken {
        guard let mail = request.caller.account, request.caller.keyID == nil else {
            throw .rejected(.denied(.otherAccount))
        }
        guard challenge.utf8.count == 43 else {
            throw .invalid("challenge", value: challenge, rule: "must be a base64url-encoded SHA-256 hash")
        }
        let record = try await records.read(RegisterKeys.key(mail), as: AccountRecord.self)
        guard let record, record.admitsLogIn(at: records.now) else { throw .rejected(.disabled) }
        let holder = LogInHolder(caller: record.caller, holder: .account(mail), recipients: [])
        // Authenticating this request put the session in the table, and a session's method never changes.
        let method = session.flatMap { records.tables.session($0)?.record.method }
        return try await openSession(of: record, holder, from: origin, by: method, for: .program(challenge: challenge))
            .token
    }

    /// Exchanges an authorization code and its verifier for a session.
    package func logIn(code: String, verifier: String, from origin: RequestOrigin) async throws(RequestFailure)
        -> NewSession
    {
        try secrets.refuseOften(.logIn, from: origin)
        let challenge = URLSafeBase64.encode(SHA256.hash(data: Array(verifier.utf8)))
        guard (43...128).contains(verifier.utf8.count),
            let (step, mail) = await step(code, .program(challenge: challenge))
        else { throw .rejected(.wrongCredentials) }
        await end(step)
        return try await open(mail, origin, by: step.method) { $0.sessionGeneration == step.generation }
    }
}
