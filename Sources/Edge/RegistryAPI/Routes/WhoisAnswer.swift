import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// Answers a WHOIS query with the number's public directory entry, one field per line, or with a `%` comment.
///
/// Source: RFC 3912.
package struct WhoisAnswer: Sendable {
    private let directory: NumberDirectory
    private let configuration: APIConfiguration

    package init(directory: NumberDirectory, configuration: APIConfiguration) {
        self.directory = directory
        self.configuration = configuration
    }

    /// Returns the response to a query. `address` is the client's address, used for rate limiting.
    package func text(_ question: String, from address: String?) -> String {
        lines(question, address).map { $0 + "\r\n" }.joined()
    }

    private func lines(_ question: String, _ address: String?) -> [String] {
        let notReady = ["% This node is not ready. Try another node."]
        guard directory.isReady else { return notReady }
        let number: TelephoneNumber
        do throws(Problem) {
            number = try DirectoryQuestion.number(question, configuration)
        } catch {
            return ["% \(error.detail)", "% Enter a phone number, such as +12125550123."]
        }
        do throws(RequestFailure) {
            let entry = try directory.entry(of: number, from: address)
            let values = [
                ("number", entry.number.description), ("carrier", entry.ocn.description),
                ("company", entry.company ?? ""),
                ("status", entry.state.rawValue), ("since", entry.since.description),
                ("changed", entry.changedAt.description),
            ]
            return values.map { name, value in (name + ":").padded(to: 12) + value }
        } catch {
            switch error {
            case .rejected(.rateLimited(let until)): return ["% Too many queries. Try again at \(until)."]
            case .rejected: return ["% \(number) is not assigned."]
            case .unknown, .unavailable, .unreadable, .tooLarge: return notReady
            }
        }
    }
}

extension String {
    fileprivate func padded(to width: Int) -> String { self + String(repeating: " ", count: max(1, width - count)) }
}
