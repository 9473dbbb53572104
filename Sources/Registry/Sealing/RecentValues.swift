import Synchronization
import Wire

/// The plain forms of the sealed values in the latest writes. An update would otherwise open each value up to six times,
/// because both parts of the index read the old version and the new one.
final class RecentValues: Sendable {
    /// Enough for the writes that an import has under way. With `byteLimit`, it caps the memory at about 20 MB.
    private static let generationLimit: Int = 8_192
    private static let byteLimit: Int = 512

    private struct Sealed: Hashable {
        let value: PrivateValue

        /// The text ends with the cipher's tag, which is as good as random.
        func hash(into hasher: inout Hasher) {
            value.sealedText?.suffix(16).withUnsafeBytes { hasher.combine(bytes: $0) }
        }
    }

    private let generations: Mutex<(new: [Sealed: PrivateValue], old: [Sealed: PrivateValue])> = Mutex(([:], [:]))

    subscript(sealed: PrivateValue) -> PrivateValue? {
        generations.withLock { $0.new[Sealed(value: sealed)] ?? $0.old[Sealed(value: sealed)] }
    }

    func note(_ sealed: PrivateValue, as plain: PrivateValue) {
        guard let text = sealed.sealedText, text.count <= Self.byteLimit else { return }
        generations.withLock {
            if $0.new.count >= Self.generationLimit {
                swap(&$0.new, &$0.old)
                $0.new.removeAll(keepingCapacity: true)
            }
            $0.new[Sealed(value: sealed)] = plain
        }
    }

    /// Forgets everything once a minute until it is canceled, so that an erased value doesn't stay in a quiet node's memory.
    func expire() async {
        while (try? await Task.sleep(for: .seconds(60))) != nil { generations.withLock { $0 = ([:], [:]) } }
    }
}
