import Numbering
import Registry
import RegistryContract

/// Looks up a list of strings as phone numbers. Each string yields either a result or the reason that it is not a valid
/// number.
package enum LookUp {
    package struct Row: Sendable {
        package let text: String
        package let result: Result<NumberFinding, Problem>

        /// The row in a file with `API.LookUp.columns`.
        package func cells(hasDate: Bool, _ tables: ReferenceData) -> [String] {
            var cells: [String]
            switch result {
            case .failure(let problem):
                cells = [FieldError(field: "", value: text, rule: "").value, "", "", "", "", "", problem.detail]
            case .success(let finding):
                cells = [
                    finding.number.description, finding.state?.rawValue ?? "", finding.ocn?.description ?? "",
                    finding.ocn.flatMap(tables.company) ?? "", finding.type?.rawValue ?? "",
                    finding.obstacles.map { Problem(refused: $0).code.rawValue }.joined(separator: ", "),
                    finding.refusal.map { Problem(refused: $0).detail } ?? "",
                ]
            }
            if hasDate { cells.insert((try? result.get())?.disconnected?.rawValue ?? "", at: cells.count - 1) }
            return cells
        }
    }

    /// Returns one row per string, in order.
    ///
    /// If `since` is set, each row also says whether the number was disconnected at or after that time.
    package static func rows(
        _ texts: [String],
        since: Timestamp?,
        caller: Caller,
        numbers: Numbers,
        configuration: APIConfiguration
    ) async throws(Problem) -> [Row] {
        let reader: NumberReader = configuration.reader
        let read = texts.map { text -> Result<TelephoneNumber, Problem> in
            Result { () throws(PhoneNumberError) in try reader.number(toLookUp: text) }.mapError {
                Problem($0, in: text)
            }
        }
        let known = read.compactMap { try? $0.get() }
        var findings: IndexingIterator<[NumberFinding]>
        do throws(RequestFailure) {
            findings = try await numbers.lookUp(known, since: since, caller: caller).makeIterator()
        } catch {
            throw Problem(error, requestID: nil)
        }
        return zip(texts, read).map { text, number in
            Row(
                text: text,
                result: number.map { number in
                    guard let finding = findings.next() else { preconditionFailure("every number has a finding") }
                    return finding
                }
            )
        }
    }
}
