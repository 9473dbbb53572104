import CZxcvbn
import Foundation

/// Estimates how soon a password would be guessed, with zxcvbn's lists of common passwords, words and patterns.
enum PasswordStrength {
    /// Returns the expected number of guesses of an attacker who also tries the words in `context`.
    static func guesses(of password: String, knowing context: [String]) -> Double {
        let copies: [UnsafeMutablePointer<CChar>?] = context.map { strdup($0) }
        defer { for copy in copies { free(copy) } }
        var words: [UnsafePointer<CChar>?] = copies.map { $0.map { UnsafePointer($0) } } + [nil]
        return exp2(ZxcvbnMatch(password, &words, nil))
    }
}
