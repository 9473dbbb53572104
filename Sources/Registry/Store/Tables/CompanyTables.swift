import Numbering
import Synchronization

/// The newest charter and proposals that this node has seen.
final class CompanyTables: Sendable {
    private let knownCharter = Mutex<(entry: Versioned<Charter>, owners: [OCN: String])?>(nil)
    private let knownKeys: Mutex<KeyDirectory?> = Mutex(nil)
    private let hasCharter: Atomic<Bool> = Atomic(false)
    private let knownStage: Atomic<UInt8> = Atomic(0)
    private let knownProposals = Mutex<[String: Versioned<Proposal>]>([:])

    /// Quick enough for every command.
    var isShared: Bool { hasCharter.load(ordering: .acquiring) }

    var charter: Versioned<Charter>? { knownCharter.withLock { $0?.entry } }

    /// The companies' keys, or `nil` if nothing is sealed. Quick enough for every command.
    var keys: KeyDirectory? { isShared ? knownKeys.withLock { $0 } : nil }

    /// It outlasts the charter, which a restore can drop.
    var stage: SealingStage { SealingStage(rawValue: knownStage.load(ordering: .acquiring)) ?? .newValues }

    /// Returns `nil` unless several companies share the cluster.
    func boundary(of company: String?) -> CompanyBoundary? {
        guard let (entry, owners) = knownCharter.withLock({ $0 }), entry.record.companies.count > 1 else { return nil }
        return CompanyBoundary(company: company, founder: entry.record.founder, owners: owners)
    }

    /// In no particular order.
    var proposals: [Versioned<Proposal>] { knownProposals.withLock { Array($0.values) } }

    func proposal(_ id: String) -> Versioned<Proposal>? { knownProposals.withLock { $0[id] } }

    func note(_ record: Charter, _ version: UInt64) {
        hasCharter.store(true, ordering: .releasing)
        knownCharter.withLock {
            guard $0?.entry.version ?? 0 < version else { return }
            $0 = (Versioned(record, version: version), record.owners)
            knownKeys.withLock { $0 = KeyDirectory(record, stage) }
        }
    }

    func note(_ features: FeaturesInUse) {
        knownCharter.withLock { charter in
            guard features.sealingStage > stage else { return }
            knownKeys.withLock { $0 = charter.flatMap { KeyDirectory($0.entry.record, features.sealingStage) } }
            knownStage.store(features.sealingStage.rawValue, ordering: .releasing)
        }
    }

    func note(_ record: Proposal, _ version: UInt64) {
        knownProposals.withLock { _ = $0[record.id].keep(record, version) }
    }
}

extension Charter: AuditedRecord, PreviewedRecord {
    var previewName: String { "member companies" }

    var auditedFields: [(name: String, value: String?)] {
        companies.map { ($0.name, $0.carriers.isEmpty ? "no carriers" : $0.carriers.listed) }
    }

    func facts(for caller: Caller, at now: Timestamp) -> [RecordFact] {
        [
            RecordFact(name: "companies", items: companies.map(\.name)),
            RecordFact(name: "carriers", items: companies.flatMap(\.carriers).map(\.description)),
        ]
    }
}

extension Sequence where Element: CustomStringConvertible {
    var listed: String { map(\.description).joined(separator: ", ") }
}
