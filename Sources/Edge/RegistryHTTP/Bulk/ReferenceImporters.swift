import Formats
import Numbering
import NumberingLists
import Registry
import RegistryContract

/// Finds the rows that repeat a record. A list of CO codes names the same carrier many times, which is no mistake.
private struct FirstRows<Key: Hashable & Sendable>: Sendable {
    private var rows: [Key: (line: Int, hash: Int)] = [:]

    mutating func note(_ key: Key, _ entry: some Hashable, line: Int) {
        if rows[key] == nil { rows[key] = (line, entry.hashValue) }
    }

    func compare<Entry: Hashable>(_ key: Key, _ entry: Entry, line: Int) -> ComparedRow<Entry> {
        guard let first = rows[key], first.line != line else { return .apply(entry) }
        return first.hash == entry.hashValue ? .same : .reject(.duplicate(of: first.line))
    }
}

struct AreaCodeImporter<List: NumberingList>: RowImporter where List.Entry == AreaCodeList.Entry {
    static var partSize: Int { 500 }

    private let context: ImportContext
    private var firsts = FirstRows<AreaCode>()

    init(_ list: List, _ context: ImportContext, _ outcome: inout ImportOutcome, pass: @escaping Pass) throws {
        self.context = context
        try list.forEachEntry(in: pass) { firsts.note($0.areaCode, $0, line: $1) }
    }

    func row(_ entry: AreaCodeList.Entry, line: Int) throws(FieldError) -> ComparedRow<AreaCodeList.Entry> {
        do { try context.registry.countries.policy.requireNoTrunkPrefix(in: entry.areaCode) } catch {
            if let error = error.fieldError { throw error }
        }
        return firsts.compare(entry.areaCode, entry, line: line)
    }

    func apply(_ rows: [(line: Int, entry: AreaCodeList.Entry)]) async -> ImportReport {
        let drafts = rows.map { line, entry in
            var draft = AreaCodeDraft()
            (draft.status, draft.kind, draft.position) = (entry.status, entry.kind, entry.position.map(Optional.some))
            (draft.place, draft.country) = (entry.place.map(Optional.some), entry.country.map(Optional.some))
            (draft.timeZone, draft.overlay) = (entry.timeZone.map(Optional.some), entry.overlay.map(Optional.some))
            return (line: line, key: entry.areaCode, draft: draft)
        }
        let replaces: Bool = context.settings.query.replace ?? false
        return await context.registry.importRows(areaCodes: drafts, replaces: replaces, context.request)
    }
}

struct CarrierImporter: RowImporter {
    static var partSize: Int { 500 }

    private let context: ImportContext
    private var firsts = FirstRows<OCN>()

    init(_ list: CarrierList, _ context: ImportContext, _ outcome: inout ImportOutcome, pass: @escaping Pass) throws {
        self.context = context
        try list.forEachEntry(in: pass) { firsts.note($0.ocn, $0, line: $1) }
    }

    func row(_ entry: CarrierList.Entry, line: Int) -> ComparedRow<CarrierList.Entry> {
        firsts.compare(entry.ocn, entry, line: line)
    }

    func apply(_ rows: [(line: Int, entry: CarrierList.Entry)]) async -> ImportReport {
        let drafts = rows.map { line, entry in
            var draft = OCNDraft()
            (draft.company, draft.companyType, draft.isActive) = (entry.company, entry.companyType, entry.isActive)
            (draft.state, draft.routingNumber) = (
                entry.state.map(Optional.some), entry.routingNumber.map(Optional.some)
            )
            return (line: line, key: entry.ocn, draft: draft)
        }
        let replaces: Bool = context.settings.query.replace ?? false
        return await context.registry.importRows(carriers: drafts, replaces: replaces, context.request)
    }
}
