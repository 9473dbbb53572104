/// Says which users a node may send a code to, or log in through an identity provider.
///
/// A node's operator chooses its email and SMS providers, its DNS and the CAs that it trusts. So it can read every code that
/// the node sends, and pose as any identity provider.
package struct Custody: Sendable {
    /// The custody of a node in a cluster with one operator.
    package static let unlimited = Custody(charter: nil, nodeCompany: nil)

    private let charter: Charter?
    private let nodeCompany: String?

    package init(charter: Charter?, nodeCompany: String?) {
        self.charter = charter
        self.nodeCompany = nodeCompany ?? charter?.founder
    }

    /// Returns the company whose nodes alone may serve a carrier's users, unless this node is one of them.
    package func otherCompany(of ocn: OCN?) -> String? { other(charter?.company(of: ocn)) }

    package func otherCompany(of account: AccountRecord) -> String? { other(charter?.company(of: account.caller)) }

    private func other(_ company: String?) -> String? { company == nodeCompany ? nil : company }
}
