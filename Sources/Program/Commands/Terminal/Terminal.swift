import Foundation

/// Standard error, which gets all output other than results.
package enum Terminal {
    /// Whether standard error is a terminal that can show progress bars.
    package static var isInteractive: Bool { isatty(STDERR_FILENO) == 1 }

    package static func say(_ text: String) {
        FileHandle.standardError.write(Data((text + "\n").utf8))
    }

    package static func complain(_ text: String) {
        say("e164: \(text)")
    }
}
