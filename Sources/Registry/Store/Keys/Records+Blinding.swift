import Numbering

extension Records {
    /// Returns how this node blinds the digests of a caller's private values.
    func blinding(for caller: Caller) -> DigestBlinding? {
        guard mayHaveSealedValues, !keyring.keys.isEmpty else { return nil }
        let directory = tables.companies.keys
        // The values of a carrier without a key are stored in plain text, and it can retry at any company's node.
        let isPlain = (caller.customer?.ocn ?? caller.carrier).map { directory?.holder(of: $0) == nil } ?? false
        let key = isPlain ? nil : directory?.holder(named: nodeCompany)?.key
        return DigestBlinding(
            current: key.flatMap(code),
            known: keyring.keys.reversed().compactMap { code($0.publicKey) }
        )
    }

    private func code(_ key: CompanyPublicKey) -> DigestBlinding.Code? {
        guard let secret = keyring.key(between: key, and: key) else { return nil }
        return { text in secret.code(for: text).prefix(4).reduce(0) { $0 << 8 | UInt32($1) } }
    }
}
