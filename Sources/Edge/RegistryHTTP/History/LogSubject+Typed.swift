import Numbering
import Registry

extension LogEntry.Subject {
    /// Reads the log's filter `record`.
    package init(typed text: String, _ configuration: APIConfiguration) throws(Problem) {
        let prefix: String = APIKeyRecord.actorPrefix
        if let mail = MailAddress(text.lowercased()) {
            self = .account(mail)
        } else if text.hasPrefix(prefix) {
            self = .apiKey(String(text.dropFirst(prefix.count)))
        } else if let id = CustomerID(text) {
            self = .customer(id)
        } else if let code = AreaCode(text) {
            self = .areaCode(code)
        } else if text.count == 4, let ocn = OCN(written: text) {
            self = .carrier(ocn)
        } else if let number = try? configuration.number(text) {
            self = .number(number)
        } else if let block = BlockPrefix(written: text) {
            self = .block(block)
        } else {
            throw .field(
                "record",
                "must be a number, customer ID, block, area code, OCN, email address or key:ID",
                value: text
            )
        }
    }
}
