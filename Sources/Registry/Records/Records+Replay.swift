import Numbering
import Paxos
import Replication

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
        return replay(of: first == present.number ? present : await registers.history(command.key, first...first).first)
    }

    /// Returns a record as a request may show it. A retry follows the record's progress while the caller can read it. After
    /// that, as when a merger has taken the caller's place in a port order, it gets the version that the request wrote.
    func shown<Record: StoredRecord & ClassifiedRecord>(
        _ answer: Answer<Versioned<Record>>,
        at key: RegisterKey,
        to request: RegistryRequest
    ) async -> Answer<Versioned<Record>> {
        let caller = request.caller
        guard case .done(let entry, isReplay: true) = answer, !entry.record.isReadable(by: caller) else {
            return answer.map { $0.visible(to: caller) }
        }
        // The record's ID comes from the request that created it, which is thus known for longer than the record lists it.
        let first = entry.record.requests.entry(for: request.id, of: Requester(caller))?.version ?? 1
        return replay(of: await registers.history(key, first...first).first).map { $0.visible(to: caller) }
    }

    private func replay<Record: StoredRecord>(of version: Version?) -> Answer<Versioned<Record>> {
        // No reachable node has the original version now, so the client has to retry once more.
        guard let version else { return .unknown }
        guard let record = Record(content: version.content) else { return .unreadable }
        return .done(Versioned(record, version: version.number), isReplay: true)
    }
}
