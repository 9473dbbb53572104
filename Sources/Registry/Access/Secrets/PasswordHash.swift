import Crypto
import CryptoExtras
import Foundation

/// What one scrypt computation costs. Source: RFC 7914.
public struct ScryptCost: Hashable, Sendable {
    /// The base 2 logarithm of scrypt's parameter N.
    public var logRounds: Int
    /// scrypt's parameter r.
    public var blockSize: Int
    /// scrypt's parameter p.
    public var parallelism: Int

    public init(logRounds: Int, blockSize: Int, parallelism: Int) {
        self.logRounds = logRounds
        self.blockSize = blockSize
        self.parallelism = parallelism
    }

    /// The default cost: N = 2^15, r = 8 and p = 3. The three passes run one after another in the same 32 MiB, and each
    /// takes about 95 ms on a 2 GHz server core in an optimized build. Source: OWASP's Password Storage Cheat Sheet.
    public static let standard = ScryptCost(logRounds: 15, blockSize: 8, parallelism: 3)

    /// The cost for a chosen or shared PIN, if this is the cost for a password. Shared PINs are found by their hash, so
    /// its standard value can never change.
    var forPIN: ScryptCost { ScryptCost(logRounds: logRounds, blockSize: blockSize, parallelism: 1) }

    /// The cost for a generated PIN with a salt of its own, if this is the cost for a password. It is 32 times lower
    /// than `forPIN`: see rule K1 of `docs/reference/PORT-RULES.md`.
    var forGeneratedPIN: ScryptCost {
        ScryptCost(logRounds: max(1, logRounds - 5), blockSize: blockSize, parallelism: 1)
    }

    /// Returns the passes by which a stored hash's cost falls short of this one, or `nil` if there are none.
    func passes(beyond stored: ScryptCost) -> ScryptCost? {
        let count: Int = (memory - stored.memory) / forPIN.memory
        return count > 0 ? ScryptCost(logRounds: logRounds, blockSize: blockSize, parallelism: count) : nil
    }

    /// The bytes of memory that all passes of a computation fill, which is proportional to its time.
    public var memory: Int { 128 * blockSize * parallelism << logRounds }

    /// Whether the cost is within this node's limits, so that a replicated record cannot exhaust the node's memory.
    var isBearable: Bool {
        (1...20).contains(logRounds) && (1...32).contains(blockSize) && (1...16).contains(parallelism)
            && memory <= 256 << 20
    }
}

/// The hash of a password or one-time code, with everything needed to verify it. The format is
/// `$scrypt$ln=15,r=8,p=3$<salt>$<hash>`, with the salt and hash in unpadded base 64.
///
/// The hash includes its cost, so the cost can be raised without invalidating existing passwords.
/// Source: the PHC string format, with passlib's name and parameters for scrypt.
struct PasswordHash: Equatable {
    let cost: ScryptCost
    let salt: [UInt8]
    let key: [UInt8]

    static let saltLength = 16
    static let keyLength = 32

    /// Computes the hash. Hashing is deliberately slow, so never call this initializer on an event loop or in a task.
    /// Use `PasswordHasher` instead.
    init(_ password: String, salt: [UInt8], cost: ScryptCost) {
        self.cost = cost
        self.salt = salt
        key = Self.derive(password, salt: salt, cost: cost)
    }

    /// Parses a stored hash. Returns `nil` if it is malformed or its cost is outside the range that a node accepts.
    init?(stored: [UInt8]) {
        let parts = String(decoding: stored, as: UTF8.self).split(separator: "$", omittingEmptySubsequences: false)
        guard stored.count <= 300, parts.count == 5, parts[0].isEmpty, parts[1] == "scrypt",
            let cost = Self.cost(parts[2]), cost.isBearable, let salt = Self.decode(parts[3]),
            let key = Self.decode(parts[4]), (8...64).contains(salt.count), key.count == Self.keyLength
        else { return nil }
        self.cost = cost
        self.salt = salt
        self.key = key
    }

    /// The hash in its stored format.
    var stored: [UInt8] {
        let parameters = "ln=\(cost.logRounds),r=\(cost.blockSize),p=\(cost.parallelism)"
        return Array("$scrypt$\(parameters)$\(Self.encode(salt))$\(Self.encode(key))".utf8)
    }

    /// Checks a password against this hash. The check is as slow as computing the hash, and the comparison takes
    /// constant time.
    func matches(_ password: String) -> Bool {
        SymmetricKey(data: key) == SymmetricKey(data: Self.derive(password, salt: salt, cost: cost))
    }

    // MARK: - Details

    private static func derive(_ password: String, salt: [UInt8], cost: ScryptCost) -> [UInt8] {
        // Normalize the text, because different keyboards can produce different code points for the same letters.
        // Source: NIST SP 800-63B, 5.1.1.2.
        var bytes = Array(password.precomposedStringWithCanonicalMapping.utf8)
        // The library rejects empty input. Passwords cannot contain a zero byte, so a single zero byte represents the
        // empty password.
        if bytes.isEmpty { bytes = [0] }
        do {
            return try KDF.Scrypt.deriveKey(
                from: bytes,
                salt: salt,
                outputByteCount: keyLength,
                rounds: 1 << cost.logRounds,
                blockSize: cost.blockSize,
                parallelism: cost.parallelism
            ).withUnsafeBytes { Array($0) }
        } catch {
            preconditionFailure("scrypt fails for parameters out of range only, and these were checked: \(cost)")
        }
    }

    private static func cost(_ text: Substring) -> ScryptCost? {
        let values = text.split(separator: ",", omittingEmptySubsequences: false)
        guard values.count == 3 else { return nil }
        var numbers: [Int] = []
        for (value, name) in zip(values, ["ln=", "r=", "p="]) {
            guard value.hasPrefix(name), value.utf8.count <= 6, let number = Int(value.dropFirst(name.count)) else {
                return nil
            }
            numbers.append(number)
        }
        return ScryptCost(logRounds: numbers[0], blockSize: numbers[1], parallelism: numbers[2])
    }

    static func encode(_ bytes: [UInt8]) -> String {
        String(Data(bytes).base64EncodedString().prefix { $0 != "=" })
    }

    private static func decode(_ text: Substring) -> [UInt8]? {
        let padding = String(repeating: "=", count: (4 - text.utf8.count % 4) % 4)
        return Data(base64Encoded: text + padding).map { [UInt8]($0) }
    }
}
