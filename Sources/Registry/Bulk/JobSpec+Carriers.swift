import Numbering
import Wire

/// Keeps an administrator's job in a shared cluster from changing another company's numbers by accident.
extension JobSpec {
    /// Whether the selection can include the numbers of any carrier, without naming them.
    package var spansCarriers: Bool {
        switch selection {
        case .numbers, .matching, .job: false
        case .range, .block: !operation.isTaking
        case .holdings(let query): query.ocn == nil
        }
    }

    /// The carriers that the job is for, as far as it says.
    var namedCarriers: [OCN] {
        let filtered: OCN? = if case .holdings(let query) = selection { query.ocn } else { nil }
        return [ocn, filtered].compactMap(\.self) + (carriers ?? [])
    }

    /// Returns the job for the carriers of the caller's company, unless it names a carrier or its numbers.
    func limited(toCompanyOf caller: Caller) throws(RequestFailure) -> JobSpec {
        guard caller.role == .systemAdministrator, ocn == nil, carriers == nil, spansCarriers,
            let own = caller.boundary?.ownCarriers
        else { return self }
        guard !own.isEmpty || selection.followsRelease else {
            let rule = "is required, because your company has no carrier of its own"
            throw .invalid("ocn", rule: rule)
        }
        var spec = self
        spec.carriers = Set(own)
        return spec
    }
}

extension JobSpec.Selection {
    /// Whether it selects by a release, which has named its numbers. See `HoldingsQuery.carriers`.
    var followsRelease: Bool {
        if case .holdings(let query) = self { query.release != nil } else { false }
    }
}

extension Jobs {
    private static let describedCarriers: Int = 20

    /// Returns whose numbers a trial would change, if the caller is a company's administrator.
    func carriers(changedIn results: [JobReport.Result], by caller: Caller) -> Set<OCN> {
        guard caller.boundary != nil else { return [] }
        let carriers = results.filter(\.isDone).compactMap {
            $0.carrier ?? records.local(RegisterKeys.key($0.number), as: NumberRecord.self)?.record.ocn
        }
        return Set(carriers)
    }

    /// Names the carriers in a preview. The caller's own come last, because they are no surprise.
    package func sentences(naming carriers: Set<OCN>, to caller: Caller) -> [String] {
        guard let boundary = caller.boundary else { return [] }
        let (own, others) = (Set(boundary.ownCarriers), boundary.otherCarriers)
        let groups = [
            carriers.intersection(others), carriers.subtracting(own.union(others)), carriers.intersection(own),
        ]
        let sentences = groups.flatMap { $0.sorted() }.prefix(Self.describedCarriers).map { ocn -> String in
            let name = records.tables.company(of: ocn).map { "\($0) (\(ocn))" } ?? "\(ocn)"
            let owner = own.contains(ocn) ? "your company" : boundary.otherCompany(of: ocn) ?? "no member company"
            return "This changes numbers of \(name), which belongs to \(owner)."
        }
        return sentences + (carriers.count > sentences.count ? ["It also changes numbers of further carriers."] : [])
    }
}
