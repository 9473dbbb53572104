import Numbering
import Wire

/// The stored form of a job with private text: its summary, the mark, and an envelope with the whole job.
///
/// The summary has no filters or values. With it, every node can index the job, find its author's address and erase it.
struct SealedJob {
    /// The most that a new job and its summary may take, which leaves room for the envelope and for progress.
    static let byteLimit: Int = RecordCodec.byteLimit - (8 << 10)
    /// `JobLines` escapes control characters, so neither the mark nor the padding occurs in it.
    private static let mark: [UInt8] = Array(SealedText.mark.utf8)
    private static let paddingUnit: Int = 64

    let summary: [UInt8]
    let envelope: Envelope

    init?(content: [UInt8]) {
        guard let end = content.firstIndex(of: Self.mark[0]), content[end...].starts(with: Self.mark),
            let envelope = Envelope(bytes: Array(content[end...].dropFirst(Self.mark.count)))
        else { return nil }
        (summary, self.envelope) = (Array(content[..<end]), envelope)
    }

    static func content(sealing plain: [UInt8], summary: [UInt8], with key: SealingKey) -> [UInt8] {
        let padded = plain + repeatElement(0, count: paddingUnit - plain.count % paddingUnit)
        return summary + mark + key.seal(padded, nonce: key.nonces(for: plain)[0])
    }

    func opened(with keyring: Keyring) -> [UInt8]? { keyring.open(envelope).map { $0.prefix { $0 != 0 } } }
}
