import Paxos
import Replication

extension Outcome {
    /// The version that the register has after the request.
    func version() throws(RequestFailure) -> Version? {
        switch self {
        case .chosen(let accepted): accepted.version
        case .unchanged(let accepted): accepted?.version
        case .refused(let reason): throw .unavailable(reason)
        case .unknown: throw .unknown
        }
    }

    /// The same for a read or a claim. It changes nothing by itself, so an unknown outcome only means no response.
    func agreedVersion() throws(RequestFailure) -> Version? {
        do { return try version() } catch { throw error.unwritten }
    }
}

extension Versioned where Record: StoredRecord {
    init(_ version: Version) throws(RequestFailure) {
        guard let record = Record(content: version.content) else { throw .unreadable }
        self.init(record, version: version.number)
    }
}
