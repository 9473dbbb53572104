/// Adds, changes or removes a member company.
package struct ChangeCharter: Sendable {
    package enum Change: Sendable {
        /// Creates the charter with its first company.
        case found(MemberCompany)
        /// Adds a company, or adds carriers to one that is a member already.
        case admit(MemberCompany)
        /// Replaces a company's carriers.
        case update(MemberCompany)
        case remove(String)
        /// Replaces a company's keys.
        case keys(of: String, [CompanyPublicKey])
    }

    private let context: CommandContext
    private let change: Change

    package init(context: CommandContext, change: Change) {
        self.context = context
        self.change = change
    }

    package func decide(current: Charter?, version: UInt64) -> Decision<Charter> {
        var digest = context.digest(of: .changeMembership)
        for word in words { digest.combine(word) }
        return context.decideOnce(.changeMembership, digest, in: current, version: version) { () throws(Refusal) in
            try context.require(.changeMembership, on: .common)
            try refuse(context.mismatch(with: version))
            let companies = try changed(current).sorted { $0.name < $1.name }
            // The keys of a company that has left stay listed, so that its buyer never seals new values under one of
            // them.
            var keys = current?.keys ?? [:]
            if case .keys(let name, let new) = change { keys[name] = new.isEmpty ? nil : new }
            if let current, current.companies == companies, current.keys == keys { return .repeated(current) }
            var record = Charter(
                founder: current?.founder ?? companies[0].name,
                companies: companies,
                provenance: context.provenance(of: .changeMembership, after: current?.provenance),
                requests: current?.requests ?? RequestRing()
            )
            record.keys = keys
            return .write(record)
        }
    }

    private var words: [String] {
        switch change {
        case .found(let company), .admit(let company): ["add", company.name] + company.carriers.map(\.description)
        case .update(let company): ["update", company.name] + company.carriers.map(\.description)
        case .remove(let name): ["remove", name]
        case .keys(let name, let keys): ["keys", name] + keys.map(\.name.description)
        }
    }

    private func changed(_ charter: Charter?) throws(Refusal) -> [MemberCompany] {
        switch change {
        case .found(let company):
            guard let charter, charter.companies != [company] else { return try replacing(company, in: []) }
            throw .membership(
                "\(charter.founder) has founded the cluster, and other companies join with `e164 cluster join`"
            )
        case .admit(let company):
            guard let charter else { throw .notFound }
            let carriers = company.carriers + (charter[company.name]?.carriers ?? [])
            return try replacing(MemberCompany(name: company.name, carriers: carriers), in: charter.companies)
        case .update(let company):
            guard let charter, charter[company.name] != nil else { throw Self.unknown(company.name) }
            return try replacing(company, in: charter.companies)
        case .remove(let name):
            guard let charter, charter[name] != nil else { throw Self.unknown(name) }
            guard charter.companies.count > 1 else { throw .membership("\(name) is the last company") }
            return charter.companies.filter { $0.name != name }
        case .keys(let name, _):
            guard let charter, charter[name] != nil else { throw Self.unknown(name) }
            return charter.companies
        }
    }

    private func replacing(_ company: MemberCompany, in all: [MemberCompany]) throws(Refusal) -> [MemberCompany] {
        guard company.carriers.count <= MemberCompany.carrierLimit else {
            throw .invalid("carriers", "", "must have at most \(MemberCompany.carrierLimit) entries")
        }
        let others = all.filter { $0.name != company.name }
        for other in others {
            guard let ocn = other.carriers.first(where: company.carriers.contains) else { continue }
            throw .invalid("carriers", ocn.description, "must not include \(ocn), which belongs to \(other.name)")
        }
        return others + [company]
    }

    private static func unknown(_ name: String) -> Refusal {
        .invalid("company", name, "must be one that `e164 company list` shows")
    }
}
