import Numbering
import Paxos

/// A record that can be transferred to another holder. When a previous holder retries a request, the response must not
/// reveal the new holder's data.
protocol TransferableRecord {}

extension NumberRecord: TransferableRecord {}
extension AccountRecord: TransferableRecord {}

extension Records {
    /// Returns the version that a retried request originally produced, for a record whose owner can change.
    ///
    /// Returns `nil` if the current record is the correct answer.
    func firstAnswer<Record>(to command: Command<Record>, present: Version) async -> Answer<Versioned<Record>>? {
        guard Record.self is any TransferableRecord.Type,
            case .repeated(_, let first?) = command.decide(Record(content: present.content), present.number)
        else { return nil }
        let version = first == present.number ? present : await registers.history(command.key, first...first).first
        // No reachable node has the original version now, so the client has to retry once more.
        guard let version else { return .unknown }
        guard let record = Record(content: version.content) else { return .unreadable }
        return .done(Versioned(record, version: first), isReplay: true)
    }
}
