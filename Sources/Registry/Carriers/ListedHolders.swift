import Numbering
import Paxos
import Replication
import Wire

/// Finds or adds the carriers that one import of a country's list names.
///
/// A list can name hundreds of new carriers. So a pass over its rows assumes that each can be added, and `store` then
/// adds them together.
struct ListedHolders {
    private struct Addition: Hashable {
        let ocn: OCN
        let name: String
        let listings: [String]
    }

    /// What one pass over the rows has decided.
    private struct Pass {
        var names: CarrierNames
        var found: [[String?]: Result<OCN?, Refusal>] = [:]
        var additions: [OCN: Addition] = [:]
        var relistings: [(ocn: OCN, listings: [String])] = []
    }

    private let records: Records
    private let country: String
    private let isAdding: Bool
    private let context: CommandContext
    private let knownNames: CarrierNames
    private var pass: Pass
    /// The additions that have failed, because their OCN is another carrier's or for another reason.
    private var taken: Set<Addition> = []
    private var refused: [Addition: Refusal] = [:]

    init(_ records: Records, country: String, isAdding: Bool, context: CommandContext) {
        (self.records, self.country, self.isAdding, self.context) = (records, country, isAdding, context)
        // A lagging node can miss that a name was just given to a carrier, and add another carrier with that name.
        // Later imports then report both.
        knownNames = records.carrierNames(in: country)
        pass = Pass(names: knownNames)
    }

    /// Whether a row would add a holder that the registry doesn't have yet.
    func adds(_ row: ListedBlock) -> Bool {
        guard isAdding, let name = row.holderName, pass.found[[name, row.holderID]] == nil else { return false }
        return pass.names.carriers(named: name, id: row.holderID).isEmpty
    }

    /// Returns a row's holder, or `nil` if it has none.
    mutating func holder(of row: ListedBlock) -> Result<OCN?, Refusal> {
        guard let name = row.holderName else { return .success(row.ocn) }
        if let known = pass.found[[name, row.holderID]] { return known }
        let listings = [row.holderID.map { CarrierNames.idMark + $0 }, name].compactMap {
            $0.map { "\(country):\($0)" }
        }
        let result = carrier(named: name, id: row.holderID, listedAs: listings)
        if case .success(let ocn?) = result { pass.names.add(ocn, company: name, listedAs: listings) }
        pass.found[[name, row.holderID]] = result
        return result
    }

    private mutating func carrier(named name: String, id: String?, listedAs listings: [String]) -> Result<OCN?, Refusal>
    {
        func failure(_ rule: String) -> Result<OCN?, Refusal> {
            .failure(.field(FieldError(field: "holder", value: name, rule: rule)))
        }
        let known = pass.names.carriers(named: name, id: id)
        guard known.count <= 1 else { return failure(CarrierNames.rule(among: known)) }
        if let ocn = known.first {
            pass.relistings.append((ocn, listings))
            return .success(ocn)
        }
        guard isAdding else { return failure("is not a known carrier; add the carrier, or let the import create it") }
        for ocn in CarrierNames.candidates(for: listings[0]) where pass.additions[ocn] == nil {
            let addition = Addition(ocn: ocn, name: name, listings: listings)
            if let refusal = refused[addition] { return .failure(refusal) }
            if taken.contains(addition) { continue }
            pass.additions[ocn] = addition
            return .success(ocn)
        }
        return failure("could not be given an OCN; add the carrier with an OCN of your choice")
    }

    /// Adds the carriers of this pass. Returns `false` if one could not be added, and the rows need another pass.
    mutating func store() async throws(RequestFailure) -> Bool {
        let additions = pass.additions.values.sorted { $0.ocn < $1.ocn }
        for (addition, answer) in zip(additions, await records.run(oneOrMore: additions.map(command))) {
            switch answer {
            case .success(let entry):
                if !entry.record.listedAs.includes(listing: addition.listings[0]) { taken.insert(addition) }
            case .failure(.rejected(let refusal)): refused[addition] = refusal
            case .failure(.unreadable): throw .unavailable(.noQuorum)
            case .failure(let failure): throw failure.unwritten
            }
        }
        let isComplete = additions.allSatisfy { !taken.contains($0) && refused[$0] == nil }
        if isComplete { await rememberListings() }
        pass = Pass(names: knownNames)
        return isComplete
    }

    private func command(for addition: Addition) -> Command<OCNRecord> {
        var draft = OCNDraft()
        draft.company = String(String.UnicodeScalarView(addition.name.unicodeScalars.prefix(100)))
        draft.listedAs = addition.listings
        let put = OCNs.command(addition.ocn, draft, mustExist: false, context: context)
        return Command(key: put.key) { $0.map { .repeated($0) } ?? put.decide(nil, $1) }
    }

    /// Stores the names and the ID that a list has for a carrier, so that it is still found after one of them changes.
    /// The write is refused for a key that can only manage blocks, and the import continues without it.
    private func rememberListings() async {
        let commands = pass.relistings.compactMap { ocn, listings -> Command<OCNRecord>? in
            guard let known = records.tables.ocn(ocn)?.record.listedAs, known.adding(listings: listings) != known else {
                return nil
            }
            return OCNs.relisting(ocn, context: context) { $0.adding(listings: listings) }
        }
        _ = await records.run(oneOrMore: commands)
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
