import Formats
import Numbering
import Registry

/// Compares a whole list of blocks with the registry.
struct BlockComparison: Sendable {
    let survey: CountryBlockSurvey
    private let records: Records
    private let country: String
    private let names: CarrierNames
    /// The held and withheld blocks.
    private var stored = BlockMap<ListedBlock>()
    /// The carriers that the user says have a new name, by that name's `listKey`.
    private var renamed: [String: (ocn: OCN, name: String)] = [:]

    init(_ survey: CountryBlockSurvey, country: String, _ registry: Registry) async {
        (self.survey, self.country, records) = (survey, country, registry.records)
        names = records.carrierNames(in: country)
        for code in survey.countryCodes {
            var query = BlockQuery(limit: .max)
            query.countryCode = code
            repeat {
                let page = await registry.blocks.list(query)
                for record in page.items.map(\.record) {
                    var block = ListedBlock(record.prefix)
                    (block.ocn, block.routingNumber) = (record.holder, record.routingNumber)
                    block.availability = record.availability
                    if !block.isFree { stored.note(record.prefix, block, version: 1, occupies: true) }
                }
                query.after = page.next
            } while query.after != nil
        }
    }

    // MARK: - Holders

    /// Notes that the list's holder `new` is the carrier with the name or OCN `old`.
    mutating func rename(_ old: String, to new: String) throws(FieldError) {
        func wrong(_ value: String, _ rule: String) -> FieldError {
            FieldError(field: "rename", value: value, rule: rule)
        }
        let carriers = names.carriers(writtenAs: old, or: OCN(written: old))
        guard carriers.count == 1 else { throw wrong(old, "must start with one carrier's name or OCN") }
        guard let name = Set(survey.blocks.compactMap(\.holderName)).filter({ $0.listKey == new.listKey }).min() else {
            throw wrong(new, "must end with a holder of the list")
        }
        if let other = names.carriers(named: name).first(where: { $0 != carriers[0] }) {
            throw wrong(new, "must not end with the name of another carrier (\(other)); merge the two instead")
        }
        renamed[name.listKey] = (carriers[0], name)
    }

    /// Gives the renamed carriers their new names, so that later lists find them.
    func storeNames(in ocns: OCNs, _ request: RegistryRequest) async throws(RequestFailure) {
        for (ocn, name) in renamed.values {
            let ids = Set(survey.blocks.filter { $0.holderName == name }.compactMap(\.holderID)).sorted()
            let listings = ([name] + ids.map { CarrierNames.idMark + $0 }).map { "\(country):\($0)" }
            guard let carrier = await records.ocn(ocn) else { continue }
            var draft = OCNDraft()
            draft.listedAs = carrier.record.listedAs.adding(listings: listings)
            // A name that the carrier didn't get from a list is its own choice.
            if carrier.record.listedAs.includes(listing: "\(country):\(carrier.record.company)") {
                draft.company = String(name.prefix(100))
            }
            guard
                draft.listedAs != carrier.record.listedAs
                    || draft.company ?? carrier.record.company != carrier.record.company
            else { continue }
            let write = RegistryRequest(id: request.id, caller: request.caller, expectedVersion: carrier.version)
            _ = try await ocns.put(ocn, draft, mustExist: true, write)
        }
    }

    func renaming(_ row: ListedBlock) -> ListedBlock {
        var row = row
        if !renamed.isEmpty, let ocn = renamed[row.holderName?.listKey ?? ""]?.ocn {
            (row.ocn, row.holderName) = (ocn, nil)
        }
        return row
    }

    private func holder(of row: ListedBlock) -> OCN? {
        renaming(row).ocn ?? row.holderName.flatMap { names.carriers(named: $0, id: row.holderID).first }
    }

    /// Lines that name the renamed and the unknown holders, and say which look like a known carrier's new name.
    var newHolders: [String] {
        let groups = Dictionary(grouping: survey.blocks.filter(\.isHeld)) {
            [$0.ocn?.description, $0.holderName, $0.holderID]
        }.values
        let named = Set(groups.compactMap { holder(of: $0[0]) })
        var (likely, others) = ([String](), [(name: String, size: Int)]())
        for rows in groups where holder(of: rows[0]) == nil {
            let (name, formers) = (
                rows[0].holderName ?? "", Set(rows.flatMap { stored.values(in: $0.prefix.numbers) }.compactMap(\.ocn))
            )
            if formers.count == 1, let former = formers.subtracting(named).first {
                likely.append(
                    "\(name), in place of \(records.label(former)). If it is the same company, import with the rename '\(former)=\(name.filter { !"',".contains($0) })'."
                )
            } else {
                others.append((name, rows.reduce(0) { $0 + $1.prefix.size }))
            }
        }
        // A regulator's reserve is among the largest holders, so it is among the few that are shown.
        others.sort { ($1.size, $0.name) < ($0.size, $1.name) }
        let advice =
            "If one is a status, such as the regulator's reserve, name the holder's column under status in the plan's layout."
        return (likely.sorted() + others.map(\.name)).listed(as: "Holders that are new to the registry")
            + (survey.mayHideStatus && !others.isEmpty ? [advice] : [])
            + renamed.values.map { "\(records.label($0.ocn)) as \($0.name)" }.sorted().listed(
                as: "Carriers with a new name"
            )
    }

    // MARK: - Blocks

    /// Returns the held or withheld numbers that start with `digits`, and that the list doesn't have as held or withheld.
    func omitted(startingWith digits: String) -> [BlockPrefix] {
        var listed = BlockMap<BlockPrefix>()
        for block in survey.blocks where !block.isFree {
            listed.note(block.prefix, block.prefix, version: 1, occupies: true)
        }
        return stored.entries.keys.sorted().flatMap { block -> [BlockPrefix] in
            let scope = ClosedRange(startingWith: digits, length: block.numbers.lowerBound.digitCount)
            return scope.flatMap(block.clamped)?.subtracting(listed.values(in: block.numbers)) ?? []
        }
    }

    /// Whether the list has any block that starts with these digits.
    func covers(_ digits: String) -> Bool { survey.blocks.contains { $0.prefix.description.hasPrefix(digits) } }

    func changes(by row: ListedBlock) -> [TableChange] {
        let olds = stored.values(in: row.prefix.numbers)
        guard !olds.isEmpty else { return [] }
        let holder = holder(of: row)
        func change(_ field: String, to new: String?, _ value: (ListedBlock) -> String?) -> TableChange? {
            let values = Set(olds.compactMap(value)).filter { $0 != new }.sorted()
            let more = values.count > 2 ? " and \(values.count - 2) more" : ""
            return values.isEmpty
                ? nil : .init(field: field, old: values.prefix(2).joined(separator: ", ") + more, new: new)
        }
        let staysApart =
            row.routingNumber == nil && Set(olds.filter { $0.ocn == holder }.map(\.routingNumber)).count > 1
        return [
            staysApart ? nil : change("numbers", to: row.prefix.written, \.prefix.written),
            change("ocn", to: holder.map { records.label($0) } ?? row.holderName) { $0.ocn.map { records.label($0) } },
            change("availability", to: row.availability.rawValue, \.availability.rawValue),
            change("routingNumber", to: row.routingNumber?.description) {
                $0.ocn == holder && row.routingNumber == nil ? nil : $0.routingNumber?.description
            },
        ].compactMap(\.self)
    }
}

extension [String] {
    /// Returns a title with the count, and the first few items. An empty list has no lines.
    func listed(as title: String) -> [String] {
        guard !isEmpty else { return [] }
        return ["\(title): \(ProgressText.grouped(count))"] + prefix(10).map { "  " + $0 }
            + (count > 10 ? ["  ..."] : [])
    }
}
