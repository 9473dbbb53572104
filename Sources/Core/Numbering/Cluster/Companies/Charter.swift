/// A company that shares the cluster with others.
package struct MemberCompany: Hashable, Sendable {
    package static let nameRule = "must be 1 to 40 letters, digits and hyphens, such as acme-telecom"
    package static let carrierLimit = 1_000

    package let name: String
    /// The carriers whose accounts and API keys are the company's, in ascending order.
    package let carriers: [OCN]

    package init(name: String, carriers: [OCN]) {
        self.name = name
        self.carriers = Set(carriers).sorted()
    }

    /// Returns a name as it is stored, or `nil` if it breaks `nameRule`.
    package static func name(_ text: String) -> String? {
        let name = text.lowercased()
        let isPlain = name.utf8.allSatisfy { FieldText.isSmall($0) || FieldText.isDigit($0) || $0 == UInt8(ascii: "-") }
        return isPlain && (1...40).contains(name.utf8.count) && name.first != "-" ? name : nil
    }
}

/// The companies that share the cluster. A cluster with one operator has no charter.
///
/// The membership says which company runs each node. See `docs/operating/COMPANIES.md`.
package struct Charter: RegistryRecord {
    /// The company that has the administrators and auditors from before the charter, even after it has left.
    package var founder: String
    /// Sorted by name.
    package var companies: [MemberCompany]
    /// The keys of each company that seals its private data. New values use the last one, and its nodes need them all.
    package var keys: [String: [CompanyPublicKey]] = [:]
    package var provenance: Provenance
    package var requests: RequestRing

    package init(founder: String, companies: [MemberCompany], provenance: Provenance, requests: RequestRing) {
        self.founder = founder
        self.companies = companies
        self.provenance = provenance
        self.requests = requests
    }

    package var majority: Int { companies.count / 2 + 1 }

    package subscript(name: String) -> MemberCompany? { companies.first { $0.name == name } }

    /// The company of each carrier that has one.
    package var owners: [OCN: String] {
        Dictionary(companies.flatMap { company in company.carriers.map { ($0, company.name) } }) { first, _ in first }
    }

    /// Returns `nil` for a carrier that no member company has.
    package func company(of ocn: OCN?) -> String? {
        ocn.flatMap { ocn in companies.first { $0.carriers.contains(ocn) }?.name }
    }

    /// Returns the company of an account's or API key's caller. An administrator's may no longer be a member.
    package func company(of caller: Caller) -> String? {
        guard caller.role.isForAllCarriers else { return company(of: caller.ocn) }
        return caller.credential.company ?? founder
    }
}

extension Charter: ErasableRecord {}

extension Charter: ClassifiedRecord {
    package static let open = PropertyClass(.semiRestricted, ["founder", "companies", "keys"])

    package func stake(of caller: Caller) -> Stake { Stake() }
}
