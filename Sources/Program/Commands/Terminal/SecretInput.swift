import ArgumentParser
import Foundation

/// Reads passwords and keys. Secrets are never passed as arguments, because other users of the machine can see the
/// command line.
enum SecretInput {
    /// Reads a secret from the first line of `file`, in any common encoding. If `file` is `-` or `nil`, reads standard
    /// input, without echo on a terminal. `what` is the prompt, such as "Password".
    static func read(_ what: String, file: String? = nil) throws -> String {
        let text: String?
        if let file, file != "-" {
            guard let data = FileManager.default.contents(atPath: file) else {
                throw UsageProblem("\(file) can't be read")
            }
            text = ForeignText.decode(data)
        } else {
            text = readLine(prompt: what)
        }
        guard let secret = text?.split(whereSeparator: \.isNewline).first, !ForeignText.trimmed(String(secret)).isEmpty
        else {
            throw UsageProblem("No \(what.lowercased()) found in \(file ?? "standard input").")
        }
        return String(secret)
    }

    /// Reads a new password, prompting twice on a terminal. Surrounding whitespace is removed because it is invisible.
    static func readNew(_ what: String, file: String? = nil) throws -> String {
        let secret = ForeignText.trimmed(try read(what, file: file))
        guard file == nil, isatty(STDIN_FILENO) == 1 else { return secret }
        guard ForeignText.trimmed(try read(what + " again")) == secret else {
            throw UsageProblem("The passwords don't match.")
        }
        return secret
    }

    private static func readLine(prompt: String) -> String? {
        guard isatty(STDIN_FILENO) == 1 else { return readLine() }
        Terminal.show("\(prompt): ")
        var before = termios()
        tcgetattr(STDIN_FILENO, &before)
        var silent = before
        silent.c_lflag &= ~tcflag_t(ECHO)
        tcsetattr(STDIN_FILENO, TCSANOW, &silent)
        defer {
            tcsetattr(STDIN_FILENO, TCSANOW, &before)
            Terminal.say("")
        }
        return readLine()
    }

    /// Reads exactly one line of standard input, leaving the rest for the next prompt. Returns `nil` at end of input.
    private static func readLine() -> String? {
        var line = Data()
        while let byte = try? FileHandle.standardInput.read(upToCount: 1)?.first {
            line.append(byte)
            if byte == UInt8(ascii: "\n") { break }
        }
        return line.isEmpty ? nil : ForeignText.decode(line)
    }
}
