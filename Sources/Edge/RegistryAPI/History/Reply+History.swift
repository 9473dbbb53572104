import Numbering
import Paxos
import Registry
import RegistryContract
import RegistryHTTP

extension Model<API.HistoryQuery> {
    var window: HistoryWindow { HistoryWindow(after: self.cursor ?? 0, limit: self.limit) }
}

extension Reply<API.History> {
    /// Returns a page of a record's versions. `identify` sets the member that identifies the record.
    init(
        _ history: RecordHistory,
        _ query: Model<API.HistoryQuery>,
        identify: (inout Model<API.History>) -> Void
    ) {
        self.init {
            identify(&$0)
            $0.items = history.entries.map { Model<API.HistoryVersion>($0) }
            $0.next = history.next.map { "\($0)" }
            $0.asOf = history.asOf
            guard query.verify else { return }
            $0.verified = history.flaw == nil
            $0.flaw = history.flaw.map(Self.sentence)
        }
    }

    private static func sentence(_ flaw: HistoryFlaw) -> String {
        switch flaw {
        case .missing(let version): "version \(version) is missing: none of the queried nodes has it"
        case .wrongHash(let version): "version \(version) does not match its hash"
        case .brokenChain(let version): "version \(version) does not link to the previous version"
        case .unreadable(let version): "version \(version) cannot be read by this node"
        }
    }
}

extension Model<API.HistoryVersion> {
    init(_ entry: HistoryEntry) {
        let provenance = entry.provenance
        self.init {
            $0.version = entry.version
            $0.time = provenance.time
            $0.actor = provenance.actor
            $0.actorName = entry.actorName
            $0.role = provenance.role
            $0.node = Int(provenance.node)
            $0.operation = provenance.operation
            $0.initiator = entry.initiator?.actor
            if let role = entry.initiator?.role { $0.initiatorRole = role }
            if let outcome = entry.portOutcome { $0.portOutcome = outcome }
            $0.requestID = provenance.requestID.text
            $0.source = provenance.source
            if provenance.trailingAttempts > 0 { $0.attempt = true }
            if provenance.isResealed { $0.sealing = true }
            $0.changes = entry.changes.map { change in
                Model<API.HistoryChange> {
                    $0.field = change.field
                    $0.old = change.old
                    $0.new = change.new
                }
            }
            if !entry.erasure.removed.isEmpty { $0.erased = entry.erasure.removed.map { $0 } }
            if !entry.erasure.ordered.isEmpty { $0.erases = entry.erasure.ordered.map(Self.model) }
            $0.hash = Self.text(entry.hash)
            $0.previousHash = entry.base == .none ? nil : Self.text(entry.base)
        }
    }

    private static func model(_ rule: ErasureRule) -> Model<API.HistoryErasure> {
        Model<API.HistoryErasure> {
            $0.data = rule.subject
            $0.throughVersion = rule.through
            $0.ocn = rule.carrier
        }
    }

    /// Formats a hash as 32 hexadecimal digits.
    private static func text(_ hash: ValueHash) -> String {
        Hexadecimal.padded(hash.high) + Hexadecimal.padded(hash.low)
    }
}
