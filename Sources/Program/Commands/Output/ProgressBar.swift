import Formats
import Foundation
import RegistryClient

/// Shows progress on standard error: a bar on a terminal, otherwise a line every few seconds.
package struct ProgressBar: Sendable {
    private let noun: String
    private let start = ContinuousClock.now
    private var last: ContinuousClock.Instant?
    private let isQuiet: Bool

    private static let interval: Duration = .milliseconds(100)
    private static let plainInterval: Duration = .seconds(5)

    package init(noun: String, isQuiet: Bool = false) {
        self.noun = noun
        self.isQuiet = isQuiet
    }

    package var elapsed: Duration { .now - start }

    /// Updates the display. `count` is the total done, and `countHere` is the part done in this run, if that is less.
    package mutating func show(count: Int, countHere: Int? = nil, fraction: Double) {
        let now = ContinuousClock.now
        let interval = Terminal.isInteractive ? ProgressBar.interval : ProgressBar.plainInterval
        guard !isQuiet, now - (last ?? start) >= interval else { return }
        last = now
        let text = ProgressText(
            noun: noun,
            count: count,
            countHere: countHere ?? count,
            fraction: fraction,
            elapsed: now - start
        )
        if Terminal.isInteractive {
            Terminal.show("\r\u{1B}[K\(text.bar(width: ProgressBar.width))")
        } else {
            Terminal.say("\(Int(fraction * 100)) %  \(text.plain)")
        }
    }

    /// Erases the bar.
    package func end() {
        guard !isQuiet, last != nil, Terminal.isInteractive else { return }
        Terminal.show("\r\u{1B}[K")
    }

    private static var width: Int { Terminal.columns(of: STDERR_FILENO) }
}

extension Duration {
    package var seconds: Double { self / .seconds(1) }
}
