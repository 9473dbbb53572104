import Numbering
import Replication
import Wire

/// What a merger's two carriers are told about it. The merger's own record is only for system administrators, because its
/// conflicts name customers and orders.
public struct MergerSummary: Sendable {
    public let state: MergerRecord.State
    /// The carrier that gives up records, such as `Embarq (0341)` or `part of Embarq (0341)`.
    public let source: String
    public let target: String
    /// What has moved, such as `1 block, 20 numbers and 3 customers`.
    public let moved: String
    /// When the merger ended or, if it is running or its end was not stored, when it started.
    public let time: Timestamp

    /// Returns `nil` for a merger that ended without moving anything.
    init?(_ merger: MergerRecord, _ records: Records) {
        guard merger.state == .running || !merger.moved.isZero else { return nil }
        func name(_ ocn: OCN) -> String { records.tables.company(of: ocn).map { "\($0) (\(ocn))" } ?? "OCN \(ocn)" }
        let counts = MergerCounts.Kind.allCases.filter { merger.moved[$0] > 0 }.map { kind in
            "\(merger.moved[kind]) \(kind.noun)\(merger.moved[kind] == 1 ? "" : "s")"
        }
        state = merger.state
        source = (merger.scope.isWhole ? "" : "part of ") + name(merger.scope.source)
        target = name(merger.scope.target)
        moved = [counts.dropLast().joined(separator: ", "), counts.last ?? ""].filter { !$0.isEmpty }.joined(
            separator: " and "
        )
        time = merger.endedAt ?? merger.startedAt
    }

    /// The notice that both carriers get, or `nil` while the merger runs.
    var event: NotificationEvent? {
        switch state {
        case .completed: .mergerCompleted(source: source, target: target, moved: moved)
        // The last batch is counted only after the stop, so this notice has no counts.
        case .stopped: .mergerStopped(source: source, target: target)
        case .planned, .running: nil
        }
    }
}

extension Mergers {
    /// Returns a carrier's mergers from the local replica, newest first. Only those who can list the carrier's numbers
    /// get any.
    package func summaries(of ocn: OCN, caller: Caller, startedAfter time: Timestamp = .epoch) async -> [MergerSummary]
    {
        guard records.denial(of: .listHoldings, caller: caller, resource: .init(ocn: ocn)) == nil else { return [] }
        let end = RegistryIndex.mergers + RegistryIndex.newestFirst(time)
        let latest = await CarrierMergers(records: records).known { $0.lexicographicallyPrecedes(end) }
        return latest.filter { $0.scope.source == ocn || $0.scope.target == ocn }
            .compactMap { MergerSummary($0, records) }
    }
}

extension MergerCounts.Kind {
    fileprivate var noun: String {
        switch self {
        case .blocks: "block"
        case .numbers: "number"
        case .customers: "customer"
        case .users: "customer login"
        case .ports: "port"
        case .portOrders: "port order"
        }
    }
}
