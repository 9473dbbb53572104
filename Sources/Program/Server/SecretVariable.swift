import Foundation

/// Secrets that come from the environment instead of the configuration.
enum SecretVariable {
    /// Reads a variable and strips the line ending that environment files from Windows leave behind.
    static func read(_ name: String) -> String? {
        ProcessInfo.processInfo.environment[name]?.trimmingCharacters(in: .newlines)
    }
}
