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
/// Its top bit marks the versions that the administration log lists.
enum LogRow {
    static let prefix: [UInt8] = IndexPrefix.logEntry.bytes
    static let dayEnd: Int = 5
    static let carrierEnd: Int = 9
    static let streamEnd: Int = 11
    static let administrator: UInt16 = 0x8000
    /// In place of a carrier: the versions of administrators' jobs that may have taken a record from one.
    static let takenByJob: UInt32 = 1

    /// The operations with which an administrator can take a number from a carrier that the version doesn't name.
    private static let takings: [Operation?] = [.handOverNumber, .reversePort, .takeOverNumber, .resolveFork]
    private static let additions: [Operation?] = [.allocateNumber, .reserveNumber, .importNumbers, .takeOverNumber]

    /// Returns `nil` for the kinds of records that the log leaves out.
    static func stamp(of key: RegisterKey, _ version: Version) -> VersionStamp? {
        switch RegisterKeys.kind(of: key) {
        case .session, .blockRequest, .proposal, nil: nil
        case let kind: VersionStamp(content: version.content, isNumber: kind == .number)
        }
    }

    static func forEach(of key: RegisterKey, _ version: Version, _ body: (UnsafeRawBufferPointer) -> Void) {
        guard let stamp = stamp(of: key, version), let kind = RegisterKeys.kind(of: key) else { return }
        var isAct: Bool = stamp.role == .systemAdministrator && !stamp.isByNode || kind == .membershipAuthor
        // A version that concerns a second carrier is in that one's stream too, or in stream 0 if it doesn't name it.
        var (name, carrier, second): (RegisterKey, UInt32, UInt32?) = (key, stamp.carrier, nil)
        switch kind {
        case .number where carrier == 0:
            // Only its request still says whose a freed number was.
            let requester: Requester? = NumberRecord(content: version.content)?.requests.entries.last?.request.requester
            carrier = stamp.isByNode ? 0 : requester.flatMap { UInt32(exactly: $0.value) } ?? 0
        case .number where version.number == 1 && isAct && additions.contains(stamp.operation): isAct = false
        case .number:
            if isAct, takings.contains(stamp.operation) { second = 0 }
            guard NumberRecord.portingOperations.contains(stamp.operation) else { break }
            second = NumberRecord(content: version.content)?.losingCarrier?.packed ?? second
        case .customer:
            carrier = CustomerID(String(key.text.dropFirst()))?.ocn.packed ?? 0
            isAct = isAct && version.number > 1
        // A regulator's list names thousands of carriers, and each would be a stream.
        case .block where stamp.job != nil, .ocn where stamp.job != nil, .areaCode, .membershipAuthor: break
        case .block:
            (carrier, second) = ((try? RecordCodec.decodeBlockListing(version.content))?.holder?.packed ?? 0, 0)
        case .apiKey: carrier = APIKeyRecord(content: version.content)?.ocn?.packed ?? 0
        case .account:
            guard stamp.operation != .logIn, let account = AccountRecord(content: version.content) else { return }
            (name, carrier, second) = (alias(of: account), account.ocn?.packed ?? 0, 0)
        case .hook where !stamp.isByNode: carrier = HookRecord(content: version.content)?.ocn?.packed ?? 0
        case .ocn, .certificate, .identityProvider, .fieldCatalog:
            guard kind == .ocn || !stamp.isByNode else { return }
            carrier = OCN(String(key.text.dropFirst().prefix(4)))?.packed ?? 0
        default: guard isAct else { return }
        }
        let isPerson: Bool = !stamp.isByNode && stamp.role != .subscriber
        let author: UInt16 = (isPerson ? author(stamp.author) : 0) | (isAct ? administrator : 0)
        guard let job = stamp.job else {
            return name.withBytes { tail in
                row(carrier, author, stamp.time, version.number, UnsafeRawBufferPointer(tail), body)
                if let second, second != carrier, second != 0 || isAct {
                    row(second, author, stamp.time, version.number, UnsafeRawBufferPointer(tail), body)
                }
            }
        }
        withUnsafeBytes(of: job.digest.bigEndian) { row(carrier, author, job.start, 0, $0, body) }
        JobRecords.row(job, carrier: carrier, name).withUnsafeBytes(body)
        guard isAct, version.number > 1, kind == .block || kind == .number && (carrier == 0 || second == 0) else {
            return
        }
        name.withBytes { row(takenByJob, author, stamp.time, version.number, UnsafeRawBufferPointer($0), body) }
    }

    static func author(_ digest: UInt32) -> UInt16 {
        UInt16(truncatingIfNeeded: digest ^ digest >> 16) & ~administrator
    }

    /// Stands in for an account's key, which is personal data. Accounts can share an alias.
    private static func alias(of account: AccountRecord) -> RegisterKey {
        RegisterKey("u\(account.createdAt.millisecondsSinceEpoch)")
    }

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
