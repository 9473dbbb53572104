import Algorithms
import Numbering
import Paxos
import Replication
import Wire

/// One query of the log. It reads the histories of a record or a customer's numbers, the records of a job, or else the streams.
struct LogSearch {
    private typealias Found = (position: LogPosition, key: RegisterKey, job: JobMark?)

    /// The most numbers that a customer can have had for its log to be read.
    private static let customerNumbers: Int = 10_000
    /// How far the records of a job are counted, unless its summary says how many they are.
    private static let countedRecords: Int = 1_000
    /// Starts the name of a job whose ID the reader may not know.
    private static let jobPrefix: String = "job-"

    private let log: Log
    private let query: LogQuery
    private let reader: Caller
    private var actors: Set<String>?
    private var job: JobRecords?
    private var customer: CustomerID?
    /// The records whose histories are read, with the times of their latest changes, latest first.
    private var keys: [(key: RegisterKey, time: Timestamp)]?

    private var records: Records { log.records }

    init(_ query: LogQuery, in log: Log, for reader: Caller) async throws(RequestFailure) {
        (self.log, self.query, self.reader) = (log, query, reader)
        guard query.since <= query.until else { throw .invalid("until", rule: "must not be before the start") }
        if let author = query.author { actors = try actors(named: author) }
        if let text = query.job {
            guard let id = RequestID(text) else { throw .invalid("job", value: text, rule: "must be the ID of a job") }
            let digest: UInt64? =
                text.hasPrefix(Self.jobPrefix) && text.count == 20 ? UInt64(text.suffix(16), radix: 16) : nil
            job = digest.map { JobRecords(digest: $0, carrier: nil, reader: reader) } ?? JobRecords(id, of: reader)
            job?.carrier = query.ocn
            guard await job?.rows(limit: 1, in: log.records.registers).isEmpty == false else {
                throw .invalid("job", value: text, rule: "must be the whole ID of a job that has changed a record")
            }
        }
        // A cursor would tell that a hidden record exists.
        if let record = query.record {
            _ = try await log.history(of: record, HistoryWindow(after: 0, limit: 1), caller: reader)
        }
        var listed: [RegisterKey]? = query.record.map { [$0.key].compactMap(\.self) }
        if let name = query.customer {
            let id: CustomerID = try await customer(named: name)
            customer = id
            if listed == nil { listed = try await keys(of: id) }
        }
        guard let listed else { return }
        let versions: [Accepted?] = await records.registers.reading { $0.registers(listed) }
        keys = zip(listed, versions).compactMap { key, accepted in
            accepted.map { (key, LogRow.stamp(of: key, $0.version)?.time ?? .latest) }
        }.sorted { $0.time > $1.time }
    }

    private func actors(named text: String) throws(RequestFailure) -> Set<String> {
        if let mail = MailAddress(text.lowercased()) { return [mail.text] }
        let keys: [String] = records.tables.apiKeys.map(\.record.caller.actor).filter { actor in
            [text, APIKeyRecord.actorPrefix + text].contains(actor)
                || records.name(ofActor: actor, for: reader)?.lowercased() == text.lowercased()
        }
        guard keys.isEmpty else { return Set(keys) }
        throw .invalid("author", value: text, rule: "must be an email address, or the name or ID of an API key")
    }

    private func customer(named name: CustomerName) async throws(RequestFailure) -> CustomerID {
        // A removed customer still has a past.
        if case .id(let id) = name, id.ocn == reader.carrier { return id }
        try records.authorize(.manageCustomers, caller: reader.readingCustomers, resource: .init(ocn: reader.carrier))
        guard case .reference = name else { throw .rejected(.denied(.otherOCN)) }
        do {
            return try await log.numbers.customers.id(of: name, at: reader.carrier, for: reader.readingCustomers)
        } catch {
            throw .invalid(
                "customer",
                value: error.value,
                rule: "matches no customer, or several; give an account number or ID"
            )
        }
    }

    private func keys(of id: CustomerID) async throws(RequestFailure) -> [RegisterKey] {
        let prefix: [UInt8] = RegistryIndex.everHeld(RegistryIndex.numbers(of: id, digits: ""))
        let rows: [[UInt8]] = await records.registers.scan(index: prefix).first(Self.customerNumbers + 1)
        guard rows.count <= Self.customerNumbers else {
            throw .invalid("customer", rule: "has had over 10,000 numbers; filter by job, author or number instead")
        }
        return [RegisterKeys.key(id)]
            + rows.compactMap { TelephoneNumber(utf8: $0[prefix.count...]).map { RegisterKeys.key($0) } }
    }

    /// Returns the visible ones among the next `count` entries, and the cursor after those unless they are the last.
    func entries(after cursor: [UInt8]?, count: Int) async -> (entries: [LogEntry], next: [UInt8]?) {
        let start = LogPosition(query.until)
        let last: LogPosition = max(cursor.map { LogPosition(cursor: $0) } ?? start, start)
        if let keys {
            var found: [Found] = []
            for (key, time) in keys where found.count <= count || found[count].position > LogPosition(time) {
                found += await versions(of: key, after: last, count: count + 1, in: job)
                found = found.min(count: count + 1) { $0.position < $1.position }
            }
            return (await entries(found.prefix(count)), found.count > count ? found[count - 1].position.bytes : nil)
        }
        if let job {
            let rows: [[UInt8]] = await job.rows(after: cursor ?? [], limit: count + 1, in: records.registers)
            var found: [Found] = []
            for row in rows.prefix(count) {
                guard let key = JobRecords.key(of: row) else { continue }
                found += await versions(of: key, after: start, count: 8, in: job.narrowed(to: row))
            }
            return (await entries(found), rows.count > count ? rows[count - 1] : nil)
        }
        // What administrators did to shared records, and took from a carrier, is in the stream of no carrier.
        let shared: [UInt32] = query.isForAdministrators && reader.ocn != nil ? [0, LogRow.takenByJob] : []
        let streams = LogStreams(
            query.ocn.map { shared + [$0.packed] },
            actors?.sorted(),
            ofAdministrators: query.isForAdministrators,
            since: query.since,
            reader
        )
        // The last place can be a record that the reader may not know of. So a cursor doesn't name it, but counts the
        // places with its time and version.
        let (moment, passed) = (LogPosition(cursor: last.moment), Int(last.name.prefix(2).bigEndianValue))
        let places = await records.registers.reading {
            streams.places(after: moment, count: passed + count + 1, in: $0)
        }
        var entries: [LogEntry] = []
        for place in places.dropFirst(passed).prefix(count) { entries += await self.entries(at: place) }
        guard places.count > passed + count else { return (entries, nil) }
        let end: [UInt8] = places[passed + count - 1].position.moment
        return (entries, end + UInt16(clamping: places.dropLast().count { $0.position.moment == end }).bigEndianBytes)
    }

    private func entries(at place: LogStreams.Place) async -> [LogEntry] {
        let position: LogPosition = place.position
        guard position.version > 0 else {
            let mark = JobMark(start: position.time, digest: position.name.bigEndianValue)
            return await entry(forAllOf: mark, at: query.ocn ?? place.carrier).map { [$0] } ?? []
        }
        // After a fork, the number of a version can have gone to another.
        return await entries(log.keys(at: position).map { (position, $0, nil) })
            .filter { $0.change.provenance.time == position.time }
    }

    private func entry(forAllOf mark: JobMark, at carrier: OCN?) async -> LogEntry? {
        var job = JobRecords(digest: mark.digest, carrier: carrier, reader: reader)
        job.start = mark.start
        // A number says more about an import than a customer. Without a carrier, finding one could take a long walk.
        var rows: [[UInt8]] = carrier == nil ? [] : await job.rows(of: .number, limit: 8, in: records.registers)
        rows += await job.rows(limit: 8, in: records.registers)
        for key in rows.compactMap(JobRecords.key) {
            let found: [Found] = await versions(of: key, after: LogPosition(.latest), count: 8, in: job)
            guard var entry = await entries(found.suffix(1)).first, let named = entry.job else { continue }
            job.carrier = query.ocn
            var total: ListTotal = await job.count(upTo: Self.countedRecords, in: records.registers)
            if let done = named.summary?.done, !total.isExact, done > total.count { total = ListTotal(count: done) }
            if total.count > 1 || found.count > 1 {
                entry.job = .init(id: named.id, summary: named.summary, total: total)
            }
            return entry
        }
        return nil
    }

    private func entries(_ found: some Sequence<Found>) async -> [LogEntry] {
        var (entries, jobs): ([LogEntry], [JobMark: LogEntry.Job]) = ([], [:])
        for (position, key, mark) in found {
            // The author is compared as the reader sees it, so a filter reveals none that is withheld.
            guard var entry = await log.entry(key, version: position.version, for: reader),
                actors?.contains(entry.change.provenance.actor) != false,
                !query.isForAdministrators || entry.change.provenance.isByAdministrator
                    || RegisterKeys.kind(of: key) == .membershipAuthor
            else { continue }
            if let mark, jobs[mark] == nil {
                let summary: JobSummary? = await log.jobs.summary(of: mark, reader)
                let id: String = summary?.id.text ?? Self.jobPrefix + Hexadecimal.padded(mark.digest)
                jobs[mark] = .init(id: id, summary: summary, total: nil)
            }
            entry.job = mark.flatMap { jobs[$0] }
            entries.append(entry)
        }
        return entries
    }

    /// Reads a record's history backward, for the next versions that match.
    private func versions(of key: RegisterKey, after last: LogPosition, count: Int, in job: JobRecords?) async
        -> [Found]
    {
        guard var end = records.registers.local(key)?.version.number, let type = RegisterKeys.recordType(of: key) else {
            return []
        }
        // A cursor is part of a URL, which must not have an address.
        let name: [UInt8] = RegisterKeys.kind(of: key) == .account ? [] : key.bytes
        if last.version > 0, last.name.elementsEqual(name) { end = min(end, last.version) }
        var (found, size): ([Found], UInt64) = ([], 4)
        while end > 0, found.count < count {
            let first: UInt64 = end - min(end - 1, size)
            let page = await records.registers.history(key, first...end).map {
                ($0.number, type.init(content: $0.content))
            }
            for case (let index, (let number, let record?)) in page.enumerated().reversed()
            where number > first || first == 1 {
                let (author, position) = (
                    record.provenance, LogPosition(record.provenance.time, version: number, name: name)
                )
                if author.time < query.since { return found }
                guard position > last, author.trailingAttempts == 0 else { continue }
                // A job's versions follow each other, unless somebody wrote in between.
                if job?.includes(author) == false {
                    guard found.isEmpty else { return found }
                    continue
                }
                // The version that took a number away from a customer or carrier concerns it too.
                let sides: [NumberRecord] = page[max(index - 1, 0)...index].compactMap { $0.1 as? NumberRecord }
                if sides.isEmpty || sides.contains(where: admits) { found.append((position, key, author.job)) }
            }
            (end, size) = (first == 1 ? 0 : first, 240)
        }
        return found
    }

    private func admits(_ record: NumberRecord) -> Bool {
        customer ?? record.customer == record.customer && (query.record != nil || query.ocn ?? record.ocn == record.ocn)
    }
}
