import Numbering
import Replication

/// Supports PINs that cover many numbers and are looked up by their hash.
extension PasswordHash {
    /// The prefix of a shared PIN's salt. The prefix's six bytes encode to exactly eight base 64 characters.
    static let pinMark = Array("e164PN".utf8)

    /// Returns the index key for a shared PIN's hash, or `nil` for any other hash.
    static func lookUpKey(of stored: [UInt8]) -> ArraySlice<UInt8>? {
        let parts = stored.split(separator: UInt8(ascii: "$"))
        guard parts.count == 4, parts[2].starts(with: encodedMark) else { return nil }
        return parts[3]
    }

    private static let encodedMark = Array(encode(pinMark).utf8)
}

extension Secrets {
    /// Returns the hash of one number's PIN.
    func hash(of pin: PINText) async throws(RequestFailure) -> [UInt8] {
        try await hasher.hash(
            pin.secret,
            cost: pin.kind == .generated ? hasher.cost.forGeneratedPIN : hasher.cost.forPIN
        )
    }

    /// Returns the hash of a PIN that covers many numbers.
    ///
    /// All multi-number PINs in a cluster use the same secret salt, because a carrier can submit a PIN without listing
    /// the numbers that the PIN covers, and trying a separate salt for each PIN would be too slow. The salt never
    /// changes, so one guess tests all present and future PINs of this kind. They therefore keep the cost of a chosen PIN:
    /// see rule K1 of `docs/reference/PORT-RULES.md`.
    func lookUpHash(of pin: PINText) async throws(RequestFailure) -> [UInt8] {
        let bytes = try await SecretSeal(records: records).bytes(for: "PINs for many numbers")
        let salt: [UInt8] = PasswordHash.pinMark + bytes.prefix(PasswordHash.saltLength)
        return try await hasher.hash(pin.secret, salt: salt, cost: hasher.cost.forPIN)
    }
}
