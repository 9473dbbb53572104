import Numbering
import Paxos
import Replication
import Wire

/// The index rows of the log, which stay when their version is superseded.
///
///     prefix day | carrier author | time version key
///     the day    | the stream     | with the day, the `LogPosition`
///
/// A reader merges the streams that it wants, a day at a time, so its work doesn't grow with the registry. All versions of
/// a job share one row for each carrier. The author has too few bits to identify anybody, so a filter must check the version.
enum LogRow {
    static let prefix: [UInt8] = IndexPrefix.logEntry.bytes
    static let dayEnd: Int = 5
    static let carrierEnd: Int = 9
    static let streamEnd: Int = 11

    static func forEach(
        of key: RegisterKey,
        _ version: Version,
        _ stamp: VersionStamp,
        _ body: (UnsafeRawBufferPointer) -> Void
    ) {
        var (name, carrier, losing): (RegisterKey, UInt32, OCN?) = (key, stamp.carrier, nil)
        switch RegisterKeys.kind(of: key) {
        case .number where carrier == 0:
            // Only its request still says whose a freed number was.
            let requester: Requester? = NumberRecord(content: version.content)?.requests.entries.last?.request.requester
            carrier = stamp.isByNode ? 0 : requester.flatMap { UInt32(exactly: $0.value) } ?? 0
        case .number:
            guard NumberRecord.portingOperations.contains(stamp.operation) else { break }
            losing = NumberRecord(content: version.content)?.losingCarrier
        case .customer: carrier = CustomerID(String(key.text.dropFirst()))?.ocn.packed ?? 0
        // A regulator's list names thousands of carriers, and each would be a stream.
        case .block where stamp.job != nil, .ocn where stamp.job != nil, .areaCode: break
        case .block: carrier = (try? RecordCodec.decodeBlockListing(version.content))?.holder?.packed ?? 0
        case .ocn: carrier = RegisterKeys.ocn(key)?.packed ?? 0
        case .apiKey: carrier = APIKeyRecord(content: version.content)?.ocn?.packed ?? 0
        case .account where stamp.operation != .logIn:
            guard let account = AccountRecord(content: version.content) else { return }
            (name, carrier) = (ActRow.alias(of: account), account.ocn?.packed ?? 0)
        default: return
        }
        let author: UInt16 = stamp.isByNode || stamp.role == .subscriber ? 0 : author(stamp.author)
        guard let job = stamp.job else {
            return name.withBytes { tail in
                row(carrier, author, stamp.time, version.number, UnsafeRawBufferPointer(tail), body)
                if let losing {
                    row(losing.packed, author, stamp.time, version.number, UnsafeRawBufferPointer(tail), body)
                }
            }
        }
        withUnsafeBytes(of: job.digest.bigEndian) { row(carrier, author, job.start, 0, $0, body) }
        JobRecords.row(job, carrier: carrier, name).withUnsafeBytes(body)
    }

    static func author(_ digest: UInt32) -> UInt16 { UInt16(truncatingIfNeeded: digest ^ digest >> 16) }

    /// Every allocation writes one, so it is built on the stack.
    static func row(
        _ carrier: UInt32,
        _ author: UInt16,
        _ time: Timestamp,
        _ version: UInt64,
        _ tail: UnsafeRawBufferPointer,
        _ body: (UnsafeRawBufferPointer) -> Void
    ) {
        let (day, rest) = time.millisecondsSinceEpoch.quotientAndRemainder(dividingBy: Timestamp.millisecondsPerDay)
        withUnsafeTemporaryAllocation(byteCount: streamEnd + 8 + tail.count, alignment: 1) { row in
            row[0] = prefix[0]
            row.storeBytes(of: (~UInt32(day)).bigEndian, toByteOffset: 1, as: UInt32.self)
            row.storeBytes(of: carrier.bigEndian, toByteOffset: dayEnd, as: UInt32.self)
            row.storeBytes(of: author.bigEndian, toByteOffset: carrierEnd, as: UInt16.self)
            row.storeBytes(of: (~UInt32(rest)).bigEndian, toByteOffset: streamEnd, as: UInt32.self)
            row.storeBytes(of: (~UInt32(clamping: version)).bigEndian, toByteOffset: streamEnd + 4, as: UInt32.self)
            UnsafeMutableRawBufferPointer(rebasing: row[(streamEnd + 8)...]).copyMemory(from: tail)
            body(UnsafeRawBufferPointer(row))
        }
    }
}

extension Collection<UInt8> {
    var bigEndianValue: UInt64 { reduce(0) { $0 << 8 | UInt64($1) } }
}

extension FixedWidthInteger {
    var bigEndianBytes: [UInt8] { withUnsafeBytes(of: bigEndian) { [UInt8]($0) } }
}
