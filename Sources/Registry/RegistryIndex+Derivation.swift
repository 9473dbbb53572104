import Numbering
import Paxos
import Replication
import Wire

/// Derives all index rows of a version. Each subject declares its own rows.
extension RegistryIndex {
    /// A node rebuilds an index that has another version. `IndexVersionTests` notices most changes that need a new one.
    package static let version: Int = 3

    /// Calls `body` with the rows of a version's record, in which the indexed values are open.
    static func forEachRow(of key: RegisterKey, _ version: Version, _ body: (UnsafeRawBufferPointer) -> Void) {
        if RegisterKeys.kind(of: key) != .number {
            for row in recordRows(of: key, version) { row.withUnsafeBytes(body) }
        } else if let listing = try? RecordCodec.decodeListing(version.content) {
            // An unreadable record has no rows, and a lookup by number reports it as damaged.
            for row in numberRows(of: listing, version) { row.withUnsafeBytes(body) }
            WordIndex.forEachRow(of: listing, body)
        }
        LogRow.forEach(of: key, version, body)
    }

    private static func recordRows(of key: RegisterKey, _ version: Version) -> [[UInt8]] {
        switch RegisterKeys.kind(of: key) {
        case .block:
            return (try? RecordCodec.decodeBlockListing(version.content)).map { rows(of: $0) } ?? []
        case .customer:
            return CustomerRecord(content: version.content).map(customerRows) ?? []
        case .blockRequest:
            return BlockRequestRecord(content: version.content).map(blockRequestRows) ?? []
        case nil where key.text.hasPrefix(RegisterKeys.jobPrefix):
            guard let job = JobSummary(content: version.content) else { return [] }
            return [jobRow(job, key)] + (job.step.isEnd ? [] : [unfinishedJobs + key.text.utf8])
        case .merger:
            return MergerRecord(content: version.content).map(mergerRows) ?? []
        case .portReversal:
            return PortReversalRecord(content: version.content).map { reversalRows(of: $0, version: version.number) }
                ?? []
        case .portOrder:
            guard let order = PortRecord(content: version.content) else { return [] }
            return portOrderRows(of: order) + [noticeRow(of: order, version: version.number)]
        default:
            return []
        }
    }

    private static func numberRows(of listing: NumberListing, _ version: Version) -> [[UInt8]] {
        guard listing.state != .available || listing.hasProtection else { return [] }
        // Decode the full record only if the number has port protection data, or is aging or reserved. All other
        // numbers cause no notices and have no PIN, contact or expiration.
        guard listing.hasProtection || listing.state == .aging || listing.state == .reserved,
            let record = NumberRecord(content: version.content)
        else { return rows(of: listing) }
        let lock: IndexPrefix = record.locks.contains(.legalHold) ? .legalHold : .updateLock
        let hold = record.isOnHold ? [lock.row(record.number.digits)] : []
        guard record.state != .available else { return hold }
        let more = [
            noticeRow(of: record, version: version.number), pinRow(of: record), subscriberRow(of: record),
            expirationRow(of: record),
        ]
        return rows(of: listing) + hold + more.compactMap(\.self)
    }

    /// Whether to keep a record's earlier versions. The result is true for all records except those that track message
    /// delivery (`MessageMarks`) or changes in progress (`RouteClaims`).
    @Sendable
    public static func keepsHistory(of key: RegisterKey) -> Bool {
        !MessageMarks.isKey(key) && !key.text.hasPrefix(RegisterKeys.routeClaimPrefix)
    }

    private static func rows(of record: NumberListing) -> [[UInt8]] {
        let digits = record.number.digits
        var rows: [[UInt8]] = []
        if let ocn = record.ocn {
            var row = holdings(of: ocn, digits: digits)
            row.append(stop)
            row.append(letter(record.state))
            row.append(letter(record.type))
            rows.append(row)
            if let reference = record.reference?.unlessSealed {
                rows.append(numbers(of: ocn, by: reference, digits: digits))
            }
            if let customer = record.customer {
                let row: [UInt8] = numbers(of: customer, digits: digits)
                rows += [row, everHeld(row)]
            }
            if record.state != .assigned { rows.append(holdings(of: ocn, in: record.state, digits: digits)) }
        }
        if record.state != .assigned { rows.append(numbers(in: record.state, digits: digits)) }
        if let row = record.certificate.flatMap({ row(of: $0, record.number) }) { rows.append(row) }
        guard let port = record.port else { return rows }
        return rows + portRows(of: port, record.number)
    }

    private static func rows(of block: BlockListing) -> [[UInt8]] {
        let prefix = block.prefix.description
        var rows: [[UInt8]] = []
        if let holder = block.holder { rows.append(blocks(of: holder, prefix: prefix)) }
        if block.isChanging { rows.append(changingBlocks + prefix.utf8) }
        if let center = block.rateCenter { rows.append(blocks(in: center) + prefix.utf8) }
        return rows
    }

    /// Returns the index rows to keep after a version with the given rows is superseded, such as the rows for a
    /// number's past holders.
    @Sendable
    public static func lastingRows(of rows: [[UInt8]]) -> [[UInt8]] {
        rows.compactMap { row in
            if outlivesErasure(row) || [.address, .customerHistory].contains(IndexPrefix(of: row)) { return row }
            if let certificate = pastCertificate(row) { return certificate }
            if let kind = IndexPrefix(of: row), kind == .legalHold || kind == .updateLock {
                return IndexPrefix.pastHold.bytes + row.dropFirst(kind.bytes.count)
            }
            if IndexPrefix(of: row) == .numberByCustomer, row.count > customerHead {
                // A number that leaves a customer stays with its carrier, but belongs in the report of disconnections.
                return IndexPrefix.pastHolding.bytes + row[1..<5] + row[customerHead...]
            }
            guard IndexPrefix(of: row) == .holding, let end = row.firstIndex(of: stop) else { return nil }
            return IndexPrefix.pastHolding.bytes + row[1..<end]
        }
    }
}
