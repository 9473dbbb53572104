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
    private var found: [String: Answer<OCN?>] = [:]

    init(_ records: Records, country: String, context: CommandContext) {
        (self.records, self.country, self.context) = (records, country, context)
        // A lagging node can miss that a name was just given to a carrier, and add another carrier with that name.
        // Later imports then report both.
        names = CarrierNames(country: country)
        for carrier in records.tables.ocns.map(\.record) {
            names.add(carrier.ocn, company: carrier.company, listedAs: carrier.listedAs)
        }
    }

    /// Returns a row's holder, or `nil` if it has none.
    mutating func holder(of row: ListedBlock, adding: Bool) async -> Answer<OCN?> {
        if let ocn = row.ocn { _ = await records.ocn(ocn) }
        guard let name = row.holderName else { return .done(row.ocn, isReplay: false) }
        if let known = found[name] { return known }
        let answer = await carrier(named: name, adding: adding)
        found[name] = answer
        return answer
    }

    private func carrier(named name: String, adding: Bool) async -> Answer<OCN?> {
        func refused(_ rule: String) -> Answer<OCN?> {
            .rejected(.field(FieldError(field: "holder", value: name, rule: rule)))
        }
        let known = names.carriers(named: name)
        guard known.count <= 1 else {
            return refused(
                "could be any of the carriers \(known.map(\.description).joined(separator: ", ")); list only one under this name"
            )
        }
        let listing = "\(country):\(name)"
        if let ocn = known.first {
            await remember(listing, for: ocn)
            return .done(ocn, isReplay: false)
        }
        guard adding else { return refused("is not a known carrier; add the carrier, or let the import create it") }
        var draft = OCNDraft()
        draft.company = String(String.UnicodeScalarView(name.unicodeScalars.prefix(100)))
        draft.listedAs = [listing]
        for ocn in CarrierNames.candidates(for: listing) {
            let put = OCNs.command(ocn, draft, mustExist: false, context: context)
            let answer = await records.run(
                Command<OCNRecord>(key: put.key) { $0.map { .repeated($0) } ?? put.decide(nil, $1) }
            )
            if case .done(let entry, _) = answer, !entry.record.listedAs.includes(listing: listing) { continue }
            return answer.map { _ in ocn }
        }
        return refused("could not be given an OCN; add the carrier with an OCN of your choice")
    }

    /// Stores the listed name of a carrier that was found by its company name, so that it is still found after a
    /// rename. The write is refused for a key that can only manage blocks, and the import continues without it.
    private func remember(_ listing: String, for ocn: OCN) async {
        guard records.tables.ocn(ocn)?.record.listedAs.includes(listing: listing) == false else { return }
        _ = await records.run(OCNs.relisting(ocn, context: context) { $0.adding(listings: [listing]) })
    }
}
