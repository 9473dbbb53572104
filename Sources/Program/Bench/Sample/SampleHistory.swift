import Numbering
import Paxos
import Wire

/// Builds the versions of one sample record.
struct SampleHistory {
    let node: NodeID
    private(set) var versions: [Version] = []

    init(at node: NodeID) {
        self.node = node
    }

    /// Returns the provenance of a change by a carrier's program, or by an administrator if there is no carrier.
    func provenance(_ operation: Numbering.Operation, by ocn: OCN?, at time: Timestamp, serial: UInt64) -> Provenance {
        guard let request = RequestID("sample-" + String(serial, radix: 36)) else {
            preconditionFailure("a request ID has at most 64 printable characters")
        }
        return Provenance(
            time: time,
            actor: ocn.map { "key:sample\($0)" } ?? "sample",
            role: ocn == nil ? .systemAdministrator : .carrier,
            node: node.rawValue,
            operation: operation,
            requestID: request
        )
    }

    mutating func add(_ content: [UInt8]) {
        versions.append(.hashed(content, after: versions.last))
    }

    /// Adds a number's next version, which remembers its request as a real one does.
    mutating func add(_ record: inout NumberRecord, _ provenance: Provenance) {
        record.provenance = provenance
        record.requests.append(
            RequestRing.Entry(
                request: RequestMark(id: provenance.requestID, digest: UInt32(truncatingIfNeeded: record.gusi.low)),
                operation: provenance.operation,
                version: UInt64(versions.count + 1),
                time: provenance.time,
                node: node.rawValue
            )
        )
        add(RecordCodec.encode(record))
    }
}
