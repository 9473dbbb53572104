import Numbering
import Paxos
import Replication
import Wire

/// A request for a new system administrator API key that is signed with the cluster's CA key.
///
/// The operator generates the token and signs only its hash, so neither the CA key nor the token reaches a node.
/// Anyone who repeats the request gains nothing: it names one API key, whose record is written only once.
public struct AccessRecovery: Sendable {
    /// Why a request was not accepted.
    public enum Failure: Error, Sendable {
        case otherCluster
        case wrongSignature
        /// The request's time is too far from this node's.
        case stale
    }

    /// How far the time of a request may be from a node's clock, in minutes.
    public static let toleranceMinutes: UInt64 = 10
    /// The start of the ID of every recovered API key. Other IDs are in base 32, which has no letter O.
    private static let idPrefix = "recovery"

    public let cluster: String
    public let key: BootstrapKey
    public let time: Timestamp

    /// Returns `nil` unless the key's ID marks it as a recovered key, by which every node knows to log it.
    public init?(cluster: String, key: BootstrapKey, time: Timestamp) {
        guard key.id.hasPrefix(Self.idPrefix) else { return nil }
        self.cluster = cluster
        self.key = key
        self.time = time
    }

    private init(cluster: String, token: APIKeyToken, time: Timestamp) {
        self.cluster = cluster
        key = BootstrapKey(token, identifiers: .system)
        self.time = time
    }

    /// Generates a token and the request for it.
    public static func make(cluster: String, at time: Timestamp) -> (token: APIKeyToken, request: AccessRecovery) {
        let token = APIKeyToken(id: idPrefix + Base32.encode(IdentifierSource.system.bytes(5)), identifiers: .system)
        return (token, AccessRecovery(cluster: cluster, token: token, time: time))
    }

    /// The bytes that are signed. They are not DER, so the signature can't pass for that of a certificate.
    public var statement: [UInt8] {
        Array("e164 recover access\n\(cluster)\n\(key)\n\(time.millisecondsSinceEpoch)\n".utf8)
    }

    static func isRecovered(_ id: String) -> Bool { id.hasPrefix(idPrefix) }
}

extension APIKeys {
    /// Creates the API key that a recovery asks for.
    ///
    /// `isSigned` tells whether the cluster's CA key signed a statement. That signature takes the place of a caller.
    /// Throws if the request is not accepted. Otherwise, the answer is the outcome of writing the key.
    package func recover(
        _ request: AccessRecovery,
        in cluster: String,
        isSigned: (_ statement: [UInt8]) -> Bool
    ) async throws(AccessRecovery.Failure) -> Answer<NewAPIKey> {
        guard request.cluster == cluster else { throw .otherCluster }
        guard isSigned(request.statement) else { throw .wrongSignature }
        let now = records.now
        let age = max(now, request.time).millisecondsSinceEpoch - min(now, request.time).millisecondsSinceEpoch
        guard age <= AccessRecovery.toleranceMinutes * 60_000 else { throw .stale }
        // The node's operator chooses the CA, so the signature speaks for the node's company and no other.
        let company = records.nodeCompany
        return await Answer.of {
            try await add(
                recovering(request.key, for: company, at: records.node),
                or: .recoverAccess(request.key, company: company, node: records.node),
                RegistryRequest(id: request.key.requestID, caller: Self.authorityHolder(of: company))
            )
        }
    }

    private static let recoverer = "ca-key"

    /// The caller that a signature of a company's CA stands for.
    static func authorityHolder(of company: String?) -> Caller {
        var caller = Caller(role: .systemAdministrator, actor: recoverer)
        caller.credential.company = company
        return caller
    }

    func recovering(_ key: BootstrapKey, for company: String?, at node: UInt16) -> Command<APIKeyRecord> {
        var record = key.record(named: "Recovered with the CA key", by: Self.recoverer, at: records.now, node: node)
        record.company = company
        return writingOnce(record)
    }

    /// Calls `handler` when this node first learns of a recovered API key, on whichever node it was created.
    ///
    /// Call this method before `Registry.start`, so that the tables don't have the key yet when it is reported.
    package func observeRecoveries(_ handler: @escaping @Sendable (APIKeyRecord) -> Void) {
        records.registers.observe(kinds: [RegisterKind.apiKey.letter]) { [tables = records.tables] key, accepted in
            guard let id = RegisterKeys.apiKey(key), AccessRecovery.isRecovered(id),
                // The node that takes the request may enter the key into its tables first.
                accepted.version.number == 1 || tables.apiKey(id) == nil,
                let record = APIKeyRecord(content: accepted.version.content)
            else { return }
            handler(record)
        }
    }
}
