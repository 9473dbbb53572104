import ArgumentParser
import FileImport
import RegistryClient

/// The program's exit status. Values from 64 to 78 come from `sysexits.h`.
package enum ExitStatus: Int32 {
    case done = 0
    /// The registry rejected the request, or the record doesn't exist.
    case refused = 1
    /// The request may have taken effect. Retry with the same request ID to find out.
    case unknown = 2
    case usage = 64
    /// No node is available.
    case unavailable = 69
    case bug = 70
    /// The caller lacks permission.
    case notAllowed = 77
    /// The status that a shell reports for a process ended by SIGINT.
    case interrupted = 130

    /// The status for an error that has already been printed.
    package init(_ error: any Error) {
        switch error {
        case let error as ClientError: self.init(error)
        case is UsageProblem: self = .usage
        case let problem as FileProblem where problem.isInterruption: self = .interrupted
        default: self = .refused
        }
    }

    private init(_ error: ClientError) {
        switch error {
        case .refused(let problem):
            switch problem.status {
            case 401, 403: self = .notAllowed
            case 500...: self = .bug
            default: self = .refused
            }
        case .unknownOutcome: self = .unknown
        case .unavailable: self = .unavailable
        case .notUnderstood: self = .bug
        }
    }

    package var code: ExitCode { ExitCode(rawValue) }

    /// Prints why the command failed, and returns the error that ends it with this status.
    package func error(_ text: String) -> ExitCode {
        Terminal.complain(text)
        return code
    }
}
