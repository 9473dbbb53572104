import Numbering
import Paxos
import Replication
import Wire

/// Finds or adds the carriers that one import of a country's list names.
struct ListedHolders {
    private let records: Records
    private let country: String
    private let context: CommandContext
    private var names: CarrierNames
    private var found: [[String?]: Answer<OCN?>] = [:]

    init(_ records: Records, country: String, context: CommandContext) {
        (self.records, self.country, self.context) = (records, country, context)
        // A lagging node can miss that a name was just given to a carrier, and add another carrier with that name.
        // Later imports then report both.
        names = records.carrierNames(in: country)
    }

    /// Whether a row names a holder that the registry doesn't have yet.
    func isNew(_ row: ListedBlock) -> Bool {
        guard let name = row.holderName, found[[name, row.holderID]] == nil else { return false }
        return names.carriers(named: name, id: row.holderID).isEmpty
    }

    /// Returns a row's holder, or `nil` if it has none.
    mutating func holder(of row: ListedBlock, adding: Bool) async -> Answer<OCN?> {
        if let ocn = row.ocn { _ = await records.ocn(ocn) }
        guard let name = row.holderName else { return .done(row.ocn, isReplay: false) }
        if let known = found[[name, row.holderID]] { return known }
        let listings = [row.holderID.map { CarrierNames.idMark + $0 }, name].compactMap {
            $0.map { "\(country):\($0)" }
        }
        let answer = await carrier(named: name, id: row.holderID, listedAs: listings, adding: adding)
        if case .done(let ocn?, _) = answer { names.add(ocn, company: name, listedAs: listings) }
        found[[name, row.holderID]] = answer
        return answer
    }

    private func carrier(named name: String, id: String?, listedAs listings: [String], adding: Bool) async -> Answer<
        OCN?
    > {
        func refused(_ rule: String) -> Answer<OCN?> {
            .rejected(.field(FieldError(field: "holder", value: name, rule: rule)))
        }
        let known = names.carriers(named: name, id: id)
        guard known.count <= 1 else { return refused(CarrierNames.rule(among: known)) }
        if let ocn = known.first {
            await remember(listings, for: ocn)
            return .done(ocn, isReplay: false)
        }
        guard adding else { return refused("is not a known carrier; add the carrier, or let the import create it") }
        var draft = OCNDraft()
        draft.company = String(String.UnicodeScalarView(name.unicodeScalars.prefix(100)))
        draft.listedAs = listings
        for ocn in CarrierNames.candidates(for: listings[0]) {
            let put = OCNs.command(ocn, draft, mustExist: false, context: context)
            let answer = await records.run(
                Command<OCNRecord>(key: put.key) { $0.map { .repeated($0) } ?? put.decide(nil, $1) }
            )
            if case .done(let entry, _) = answer, !entry.record.listedAs.includes(listing: listings[0]) { continue }
            return answer.map { _ in ocn }
        }
        return refused("could not be given an OCN; add the carrier with an OCN of your choice")
    }

    /// Stores the names and the ID that a list has for a carrier, so that it is still found after one of them changes.
    /// The write is refused for a key that can only manage blocks, and the import continues without it.
    private func remember(_ listings: [String], for ocn: OCN) async {
        guard let known = records.tables.ocn(ocn)?.record.listedAs, known.adding(listings: listings) != known else {
            return
        }
        _ = await records.run(OCNs.relisting(ocn, context: context) { $0.adding(listings: listings) })
    }
}

extension Records {
    /// The carriers that this node knows, by what one country's lists call them.
    package func carrierNames(in country: String) -> CarrierNames {
        tables.ocns.map(\.record).reduce(into: CarrierNames(country: country)) {
            $0.add($1.ocn, company: $1.company, listedAs: $1.listedAs)
        }
    }
}
