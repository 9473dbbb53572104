import Glibc
import Synchronization

/// Buffers random bits from the operating system, fetching 256 bytes at a time.
///
/// Swift's own generator makes a system call for every 8 bytes, and one number allocation needs six such calls. Used
/// bits are overwritten, so that values already handed out cannot be recovered from the pool.
final class EntropyPool: Sendable {
    /// The maximum number of 64-bit words that getentropy(3) returns in one call.
    private static let words = 256 / MemoryLayout<UInt64>.size

    private struct State {
        var words = [UInt64](repeating: 0, count: EntropyPool.words)
        var used = EntropyPool.words
    }

    private let state = Mutex(State())

    func next() -> UInt64 {
        state.withLock { state in
            if state.used == state.words.count {
                let result = state.words.withUnsafeMutableBytes { getentropy($0.baseAddress, $0.count) }
                // The call fails only if the pointer is bad, the request is too long, or the kernel does not support
                // it.
                precondition(result == 0, "the system's random number generator failed")
                state.used = 0
            }
            defer {
                state.words[state.used] = 0
                state.used += 1
            }
            return state.words[state.used]
        }
    }
}
