import Numbering
import Paxos
import Replication
import Wire

/// Identifies a past version of a number.
public enum PastVersion: Hashable, Sendable {
    case number(UInt64)
    /// The version that was current at this time, according to the versions' timestamps.
    case asOf(Timestamp)
}

extension Numbers {
    /// Returns a past version of a number's record. The caller must be allowed to read the number's history, and a
    /// subscriber or customer sees only the versions of their own tenure.
    ///
    /// A number whose state had expired by the requested time is reported as available.
    package func show(
        _ number: TelephoneNumber,
        _ past: PastVersion,
        caller: Caller
    ) async throws(RequestFailure) -> Versioned<NumberRecord> {
        let key = RegisterKeys.key(number)
        try await checkHistoryAccess(to: number, caller)
        let entry =
            switch past {
            case .number(let wanted): try await version(wanted, of: key)
            case .asOf(let time): try await standing(at: time, of: key)
            }
        let shown = await view(of: key, for: caller)
        guard let record = shown(entry.record, entry.version) else { throw .rejected(.notAssigned) }
        if case .asOf(let time) = past, record.isAvailable(at: time) { throw .rejected(.notAssigned) }
        return Versioned(record.pastVersion(for: caller), version: entry.version)
    }

    func version(_ wanted: UInt64, of key: RegisterKey) async throws(RequestFailure) -> Versioned<NumberRecord> {
        guard wanted > 0, wanted <= records.registers.local(key)?.version.number ?? 0 else {
            throw .rejected(.notAssigned)
        }
        // The version exists, but no reachable node has it.
        guard let version = await records.registers.version(wanted, of: key) else {
            throw .unavailable(.noQuorum)
        }
        guard let record = NumberRecord(content: version.content) else { throw .unreadable }
        return Versioned(record, version: wanted)
    }

    /// Returns the version that was current at the given time. Throws `.rejected(.notAssigned)` if the record did not
    /// exist yet.
    ///
    /// Timestamps never decrease from one version to the next, so the result is the last version written at or before
    /// the given time. The lookup fails if the version right after that one is missing. Histories can be
    /// long, so this method uses binary search.
    func standing(at time: Timestamp, of key: RegisterKey) async throws(RequestFailure) -> Versioned<NumberRecord> {
        guard let last = records.registers.local(key)?.version.number else { throw .rejected(.notAssigned) }
        var standing: Versioned<NumberRecord>?
        /// The lowest version known to have been written after the requested time.
        var later = last + 1
        var low: UInt64 = 1
        var high = last
        while low <= high {
            let middle = low + (high - low) / 2
            guard let version = await firstVersion(of: key, middle...high) else {
                high = middle - 1
                continue
            }
            guard let record = NumberRecord(content: version.content) else { throw .unreadable }
            if record.updatedAt <= time {
                standing = Versioned(record, version: version.number)
                low = version.number + 1
            } else {
                later = version.number
                high = middle - 1
            }
        }
        guard later == (standing?.version ?? 0) + 1 else { throw .unavailable(.noQuorum) }
        guard let standing else { throw .rejected(.notAssigned) }
        return standing
    }

    /// Returns the lowest version in the range that any node has.
    private func firstVersion(of key: RegisterKey, _ numbers: ClosedRange<UInt64>) async -> Version? {
        var first = numbers.lowerBound
        var count: UInt64 = 1
        while first <= numbers.upperBound {
            let last = min(numbers.upperBound, first + count - 1)
            if let version = await records.registers.history(key, first...last).first { return version }
            first = last + 1
            count = min(count * 4, UInt64(records.limits.pageSize))
        }
        return nil
    }
}
