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
    func firstResult<Record>(of command: Command<Record>, present: Version) async throws(RequestFailure) -> Versioned<
        Record
    >? {
        guard Record.self is any TransferableRecord.Type,
            case .repeated(_, let first?) = command.decide(Record(content: present.content), present.number)
        else { return nil }
        return try replay(
            of: first == present.number ? present : await registers.version(first, of: command.key)
        )
    }

    /// Returns a record as a request may show it. A retry follows the record's progress while the caller can read it. After
    /// that, as when a merger has taken the caller's place in a port order, it gets the version that the request wrote.
    func shown<Record: StoredRecord & ClassifiedRecord>(
        _ entry: Versioned<Record>,
        at key: RegisterKey,
        to request: RegistryRequest
    ) async throws(RequestFailure) -> Versioned<Record> {
        let caller = request.caller
        guard entry.isReplay, !entry.record.isReadable(by: caller) else { return entry.visible(to: caller) }
        // The record's ID comes from the request that created it, which is thus known for longer than the record lists it.
        let first = entry.record.requests.entry(for: request.id, of: Requester(caller))?.version ?? 1
        return try replay(of: await registers.version(first, of: key)).visible(to: caller)
    }

    private func replay<Record: StoredRecord>(of version: Version?) throws(RequestFailure) -> Versioned<Record> {
        // No reachable node has the original version now, so the client has to retry once more.
        guard let version else { throw .unknown }
        var entry = try Versioned<Record>(version)
        entry.isReplay = true
        return entry
    }
}
