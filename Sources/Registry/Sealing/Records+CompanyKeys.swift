import Numbering
import Wire

extension Records {
    /// Puts the keys of this node's company into the charter.
    package func adoptCompanyKeys() async {
        guard let company = nodeCompany, !keyring.keys.isEmpty else { return }
        let change = ChangeCharter(
            context: context(ownRequest),
            change: .keys(of: company, keyring.keys.map(\.publicKey))
        )
        _ = await run(RegisterKeys.charter, change.decide)
    }
}
