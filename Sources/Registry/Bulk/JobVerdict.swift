import Numbering
import Paxos
import Replication

/// The stored outcome of an all-or-nothing allocation. Its attempts can overlap or come days apart, and see different
/// results. The first to reach a verdict decides for all of them.
struct JobVerdict {
    enum State: String {
        case open, kept, undone

        fileprivate var content: [UInt8] { Array("order \(rawValue)".utf8) }
    }

    private let records: Records
    private let key: RegisterKey

    /// `numbers` is empty if the job can replace some of its numbers.
    init(on numbers: [TelephoneNumber], _ request: RegistryRequest, in records: Records) {
        self.records = records
        key = JobPlan.key(
            "verdict \(request.caller.principal) \(request.id) " + numbers.map(\.digits).joined(separator: " ")
        )
    }

    /// Stores a state unless there is a verdict already, and returns the state that applies. `nil` only reads.
    @discardableResult
    func propose(_ state: State?) async throws(RequestFailure) -> State? {
        do throws(RequestFailure) {
            let stored = try await records.update(key) { base in
                base == nil || base?.content == State.open.content && state != .open ? state?.content : nil
            }
            return [State.open, .kept, .undone].first { $0.content == stored.version?.content }
        } catch {
            throw state ?? .open == .open ? .unavailable(.noQuorum) : .unknown
        }
    }
}
