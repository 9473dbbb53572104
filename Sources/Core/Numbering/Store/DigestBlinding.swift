/// Keeps the stored digest of a request with private values from confirming a guess at them.
package final class DigestBlinding: Hashable, Sendable {
    /// A function that only one company's nodes can compute.
    package typealias Code = @Sendable ([UInt8]) -> UInt32

    /// The function for new digests, or `nil` if they are stored as they are.
    fileprivate let current: Code?
    /// Every function that an earlier attempt may have used.
    fileprivate let known: [Code]

    package init(current: Code?, known: [Code]) { (self.current, self.known) = (current, known) }

    package static func == (one: DigestBlinding, other: DigestBlinding) -> Bool { one === other }
    package func hash(into hasher: inout Hasher) { hasher.combine(ObjectIdentifier(self)) }
}

extension CommandContext {
    /// Returns a digest as a record stores it. The result is not blinded a second time.
    func blinded(_ digest: RequestDigest) -> RequestDigest {
        guard digest.isPrivate, let code = blinding?.current else { return digest }
        return RequestDigest(stored: code(text(of: digest)))
    }

    /// Whether a stored request has this digest, however it was blinded at the time.
    func matches(_ mark: RequestMark, _ digest: RequestDigest) -> Bool {
        mark.digest == digest.value || blinding?.known.contains { $0(text(of: digest)) == mark.digest } == true
    }

    /// With the principal, nobody can have a guess blinded for comparison.
    private func text(of digest: RequestDigest) -> [UInt8] {
        var text: [UInt8] = []
        text.reserveCapacity(128)
        text += "digest ".utf8
        withUnsafeBytes(of: digest.value.bigEndian) { text += $0 }
        withUnsafeBytes(of: (digest.number?.value ?? 0).bigEndian) { text += $0 }
        text += requestID.text.utf8
        text.append(0)
        text += caller.principal.utf8
        return text
    }
}
