/// Separates what belongs to other member companies from what an administrator or auditor oversees, which is its own
/// company's carriers and those of no member.
package struct CompanyBoundary: Hashable, Sendable {
    /// The caller's company.
    package let company: String
    /// Whether the request is examined as a referee would make it. What crosses the boundary is then proposed, not written.
    package var isProposing: Bool = false
    private let founder: String
    private let owners: [OCN: String]

    /// `owners` is the charter's, which the caller keeps because it takes time to build.
    package init(company: String?, founder: String, owners: [OCN: String]) {
        self.company = company ?? founder
        self.founder = founder
        self.owners = owners
    }

    /// The carriers of the other members.
    package var otherCarriers: Set<OCN> { Set(owners.lazy.filter { $0.value != company }.map(\.key)) }

    /// The carriers of the caller's company, in ascending order.
    package var ownCarriers: [OCN] { owners.filter { $0.value == company }.keys.sorted() }

    /// Returns the member that has a carrier, unless that is the caller's company.
    package func otherCompany(of ocn: OCN?) -> String? { other(ocn.flatMap { owners[$0] }) }

    /// Returns the company that an account or API key acts for, unless that is the caller's.
    package func otherCompany(of holder: Caller) -> String? {
        holder.role.isForAllCarriers ? other(holder.credential.company ?? founder) : otherCompany(of: holder.ocn)
    }

    func isOwn(_ ocn: OCN) -> Bool { owners[ocn] == company }

    /// Whether any member has a carrier, the caller's company included.
    func isMembers(_ ocn: OCN?) -> Bool { ocn.flatMap { owners[$0] } != nil }

    private func other(_ name: String?) -> String? { name == company ? nil : name }
}

extension Caller {
    /// The boundary that this caller is held to, if any.
    package var enforcedBoundary: CompanyBoundary? {
        boundary?.isProposing == false ? boundary : nil
    }

    /// The caller as it asks for a referee's decision. It passes the authorization table, but writes nothing across its boundary.
    package var proposing: Caller {
        var caller = self
        if enforcedBoundary != nil { caller.boundary?.isProposing = true }
        return caller
    }

    /// The caller as it makes a change that has been judged already.
    package var unbounded: Caller {
        var caller = self
        caller.boundary = nil
        return caller
    }

    /// Whether the registry's locks don't bind the caller. Among several companies, they bind everybody.
    var overridesLocks: Bool { role == .systemAdministrator && enforcedBoundary == nil }

    /// Whether the caller takes one carrier's side in a port, as an administrator does against another member.
    package func sides(with carrier: OCN?, against other: OCN?) -> Bool {
        isCarrier(carrier) || administers(carrier) && isBarred(from: other)
    }

    /// Whether its boundary leaves this administrator or auditor only a stranger's rights toward a carrier.
    package func isBarred(from ocn: OCN?) -> Bool { enforcedBoundary?.otherCompany(of: ocn) != nil }

    /// The same for the holder of an account or API key.
    package func isBarred(from holder: Caller) -> Bool { enforcedBoundary?.otherCompany(of: holder) != nil }

    /// Whether the caller has an administrator's or auditor's rights toward a carrier. `nil` stands for no carrier.
    package func oversees(_ ocn: OCN?) -> Bool { role.isForAllCarriers && !isBarred(from: ocn) }

    /// Whether the caller has a system administrator's rights toward a carrier.
    package func administers(_ ocn: OCN?) -> Bool { role == .systemAdministrator && !isBarred(from: ocn) }
}
