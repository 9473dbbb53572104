import Numbering
import Paxos
import Replication
import Wire

/// The records that a job has changed, as far as this node knows. Each has the index row
/// `prefix digest start carrier key`. The start tells apart the jobs that have one ID.
struct JobRecords: Sendable {
    /// In ascending order, so that the last row read is a cursor.
    let digests: [UInt64]
    /// If set, only this carrier's records are listed.
    var carrier: OCN?
    /// If set, only the job that began then is listed.
    var start: Timestamp?
    /// All administrators choose from the same IDs, so one must not find another company's records by guessing.
    private let reader: Caller

    private static let keyStart: Int = 21
    /// A client splits a list of a million numbers into this many jobs.
    private static let parts: Int = 100

    /// The job of a caller that has this ID, with its parts `ID.1`, `ID.2` and so on.
    init(_ id: RequestID, of caller: Caller) {
        digests = (0..<Self.parts).map { JobMark.digest(id.part($0), caller) }.sorted()
        (carrier, reader) = (caller.carrier, caller)
    }

    init(digest: UInt64, carrier: OCN?, reader: Caller) {
        (digests, self.carrier, self.reader) = ([digest], carrier, reader)
    }

    static func row(_ mark: JobMark, carrier: UInt32, _ key: RegisterKey) -> [UInt8] {
        var row: [UInt8] = []
        row.reserveCapacity(keyStart + key.count)
        row.append(contentsOf: IndexPrefix.jobRecord.rawValue.utf8)
        withUnsafeBytes(of: (mark.digest.bigEndian, mark.start.millisecondsSinceEpoch.bigEndian)) {
            row.append(contentsOf: $0)
        }
        withUnsafeBytes(of: carrier.bigEndian) { row.append(contentsOf: $0) }
        key.withBytes { row.append(contentsOf: $0) }
        return row
    }

    static func key(of row: [UInt8]) -> RegisterKey? {
        RegisterKey(checking: String(decoding: row.dropFirst(keyStart), as: UTF8.self))
    }

    /// The same records, of only the job that has this row.
    func narrowed(to row: [UInt8]) -> JobRecords {
        var job: JobRecords = self
        job.start = Timestamp(millisecondsSinceEpoch: row[9..<17].bigEndianValue)
        return job
    }

    func includes(_ provenance: Provenance) -> Bool {
        provenance.job.map { digests.contains($0.digest) && start ?? $0.start == $0.start } ?? false
    }

    func rows(of kind: RegisterKind? = nil, after last: [UInt8] = [], limit: Int, in registers: any Registers) async
        -> [[UInt8]]
    {
        let letter: [UInt8] = kind.map { Array(RegisterKeys.prefix($0).utf8) } ?? []
        return await registers.reading { view in
            var found: [[UInt8]] = []
            for digest in digests where found.count < limit {
                let prefix: [UInt8] =
                    IndexPrefix.jobRecord.bytes + digest.bigEndianBytes
                    + (start?.millisecondsSinceEpoch.bigEndianBytes ?? [])
                guard last.starts(with: prefix) || last.lexicographicallyPrecedes(prefix) else { continue }
                let walk: any IndexRows = view.index(
                    prefix: prefix,
                    from: last.starts(with: prefix) ? last + [0] : prefix
                )
                while let row = walk.row, found.count < limit {
                    let run: ArraySlice<UInt8> = row[..<(Self.keyStart - 4)]
                    if let wanted = carrier.map({ Array(run) + $0.packed.bigEndianBytes + letter }),
                        !row.starts(with: wanted)
                    {
                        _ = walk.advance(to: row.lexicographicallyPrecedes(wanted) ? wanted : run + [0xff])
                        continue
                    }
                    let holder: OCN? = OCN(packed: UInt32(row[Self.keyStart - 4..<Self.keyStart].bigEndianValue))
                    if row.dropFirst(Self.keyStart).starts(with: letter), !reader.isBarred(from: holder) {
                        found.append(row)
                    }
                    walk.next()
                }
            }
            return found
        }
    }

    func count(of kind: RegisterKind? = nil, upTo limit: Int, in registers: any Registers) async -> ListTotal {
        var (count, last): (Int, [UInt8]) = (0, [])
        while count <= limit {
            let page: [[UInt8]] = await rows(of: kind, after: last, limit: min(5_000, limit + 1 - count), in: registers)
            guard let end = page.last else { break }
            (count, last) = (count + page.count, end)
        }
        return ListTotal(count: min(count, limit), isExact: count <= limit)
    }
}

extension JobMark {
    static func digest(_ id: RequestID, _ caller: Caller) -> UInt64 {
        Identifier(hashing: "job \(caller.role.isForAllCarriers ? "" : caller.principal) \(id)").high
    }
}

extension RegistryRequest {
    /// The same request as a job, whose versions all get one mark.
    package func asJob(since start: Timestamp) -> RegistryRequest {
        var request: RegistryRequest = self
        request.job = job ?? JobMark(start: start, digest: JobMark.digest(id, caller))
        return request
    }
}
