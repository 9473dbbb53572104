import Dispatch
import Foundation
import Numbering
import Paxos
import Replication
import Synchronization

/// Computes slow hashes on dedicated threads, a few at a time.
///
/// A flood of logins uses at most half of the machine's cores, at a lower priority than consensus, and only the memory
/// that the running hash computations need. Requests are rejected immediately when the queue is full.
public final class PasswordHasher: Sendable {
    public let cost: ScryptCost

    /// Serial queues, each of which runs one computation at a time.
    private let lanes: [DispatchQueue]
    private let identifiers: IdentifierSource
    private let waitingLimit: Int
    private let state = Mutex(State())

    private struct State {
        var outstanding = 0
        var begun = 0
        var pinWork = 0
    }

    /// Creates a hasher.
    /// - Parameters:
    ///   - cost: The cost of new hashes. Existing hashes keep their own cost.
    ///   - width: The number of concurrent computations, or `nil` for half of the machine's cores.
    ///   - waitingLimit: The maximum number of computations that may be queued.
    ///   - identifiers: The source of salts.
    public init(
        cost: ScryptCost = .standard,
        width: Int? = nil,
        waitingLimit: Int = 32,
        identifiers: IdentifierSource = .system
    ) {
        self.cost = cost
        self.waitingLimit = waitingLimit
        self.identifiers = identifiers
        let width = width ?? max(1, ProcessInfo.processInfo.activeProcessorCount / 2)
        lanes = (0..<width).map { DispatchQueue(label: "e164.password.\($0)", qos: .utility) }
    }

    /// The number of computations started so far.
    public var computationCount: Int { state.withLock { $0.begun } }

    /// Hashes a password. If `salt` is `nil`, a random salt is generated.
    package func hash(_ password: String, salt: [UInt8]? = nil, cost: ScryptCost? = nil) async throws(RequestFailure)
        -> [UInt8]
    {
        let salt = salt ?? identifiers.bytes(PasswordHash.saltLength)
        let cost = cost ?? self.cost
        return try await run { PasswordHash(password, salt: salt, cost: cost).stored }
    }

    /// Returns whether a password matches a hash.
    ///
    /// The check takes the same time even if the hash is missing, unreadable or of an earlier, lower cost, so that timing
    /// does not reveal whether the user exists.
    package func matches(_ password: String, _ stored: [UInt8]?) async throws(RequestFailure) -> Bool {
        guard let hash = stored.flatMap({ PasswordHash(stored: $0) }) else {
            _ = try await hash(password)
            return false
        }
        let padding: ScryptCost? = cost.passes(beyond: hash.cost)
        return try await run {
            if let padding { _ = PasswordHash(password, salt: hash.salt, cost: padding) }
            return hash.matches(password)
        }
    }

    /// Whether no computation is running or queued.
    package var isIdle: Bool { state.withLock { $0.outstanding == 0 } }

    /// The memory that all comparisons of PINs have filled so far, which is proportional to their time.
    package var pinWork: Int { state.withLock { $0.pinWork } }

    /// Returns whether a PIN matches a hash.
    ///
    /// A wrong PIN always takes one hash of each cost, in one turn, so that neither timing nor a full queue reveals
    /// whether there is a PIN, or of which kind.
    func matches(pin: PINText, _ stored: [UInt8]?) async throws(RequestFailure) -> Bool {
        let hash = stored.flatMap { PasswordHash(stored: $0) }
        return try await run { [self] in
            state.withLock { $0.pinWork += hash?.cost.memory ?? 0 }
            let isCorrect = hash?.matches(pin.secret) == true
            // A PIN that is short enough to guess must not get ahead of the wrong ones that lock its number.
            if isCorrect, hash?.cost == cost.forGeneratedPIN { return true }
            for padding in [cost.forGeneratedPIN, cost.forPIN] where padding != hash?.cost {
                _ = PasswordHash(pin.secret, salt: Array(repeating: 0, count: PasswordHash.saltLength), cost: padding)
                state.withLock { $0.pinWork += padding.memory }
            }
            return isCorrect
        }
    }

    private func run<Value: Sendable>(_ body: @escaping @Sendable () -> Value) async throws(RequestFailure) -> Value {
        let limit = lanes.count + waitingLimit
        let turn = state.withLock { state -> Int? in
            guard state.outstanding < limit else { return nil }
            state.outstanding += 1
            state.begun += 1
            return state.begun
        }
        guard let turn else { throw .unavailable(.overloaded) }
        defer { state.withLock { $0.outstanding -= 1 } }
        return await withCheckedContinuation { continuation in
            lanes[turn % lanes.count].async { continuation.resume(returning: body()) }
        }
    }
}
