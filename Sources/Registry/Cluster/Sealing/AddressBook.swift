import Numbering
import Paxos
import Replication
import Wire

/// Turns pseudonyms back into the addresses of the accounts that this node can read.
///
/// Only an account's own record has its address, sealed. Every other record has just the pseudonym, so that any node can
/// seal it, and an account that goes to another company takes its name in the history along.
package struct AddressBook: Sendable {
    let keyring: Keyring
    let tables: ReferenceData
    let stored: any Registers

    var isInUse: Bool { tables.companies.stage >= .everything }

    /// Returns a version with all that this node can read. Its hash remains that of the stored content.
    package func opened(_ key: RegisterKey, _ version: Version) -> Version {
        revealing(key, keyring.opened(key, version))
    }

    /// The version's private values must be open.
    func revealing(_ key: RegisterKey, _ version: Version) -> Version {
        guard tables.companies.isShared || isInUse, AddressLayout.mayHavePseudonym(version.content) else {
            return version
        }
        if RegisterKeys.isJob(key) { return version.showing(JobAuthor.rewriting(version.content, address)) }
        guard let kind = RegisterKeys.kind(of: key) else { return version }
        var content: [UInt8] = version.content
        if kind == .account, let own = AddressLayout.address(ofAccount: content), own.isPseudonym,
            let found = ExtensionField.address.text(in: content).flatMap({ MailAddress($0) })
                ?? (version.isErased ? address(of: own) : nil)
        {
            content = AddressLayout.setting(found, ofAccount: ExtensionField.address.setting(text: nil, in: content))
        }
        let revealed: [UInt8]? = AddressLayout.rewriting(content, of: kind) { pseudonym in
            address(of: pseudonym) ?? (kind == .number ? Self.subscriber(pseudonym, in: content) : nil)
        }
        return version.showing(revealed ?? content)
    }

    /// A subscriber who signs up has no account, and is the author under the address that becomes its contact.
    private static func subscriber(_ pseudonym: MailAddress, in number: [UInt8]) -> MailAddress? {
        guard case .mail(let mail)? = NumberRecord(content: number)?.contacts.mail?.address else { return nil }
        return mail.pseudonym == pseudonym ? mail : nil
    }

    private func address(of pseudonym: MailAddress) -> MailAddress? {
        guard pseudonym.isPseudonym else { return nil }
        // The tables are still loading when the first sessions and API keys are read.
        let address: MailAddress? = tables.accounts[pseudonym]?.record.mail ?? storedAddress(of: pseudonym)
        return address?.isPseudonym == false ? address : nil
    }

    private func storedAddress(of pseudonym: MailAddress) -> MailAddress? {
        let key: RegisterKey = RegisterKeys.key(pseudonym)
        guard let content = stored.local(key).map({ keyring.opened(key, $0.version).content }) else { return nil }
        return ExtensionField.address.text(in: content).flatMap { MailAddress($0) }
            ?? AddressLayout.address(ofAccount: content)
    }
}

extension Sealer {
    /// Replaces addresses by pseudonyms. An account gets its own in a field that is then sealed.
    func concealingAddresses(in content: [UInt8], of key: RegisterKey) -> [UInt8]? {
        guard let kind = RegisterKeys.kind(of: key), directory?.sealsEverything == true else { return nil }
        let concealed: [UInt8]? = AddressLayout.rewriting(content, of: kind, Self.pseudonym)
        guard kind == .account, let account = AccountRecord(content: content), !account.role.hasReadableAddress,
            let pseudonym = Self.pseudonym(of: account.mail), let parties = account.parties,
            directory?.readers(among: parties, ofPort: false) != nil
        else { return concealed }
        return ExtensionField.address.setting(
            text: account.mail.text,
            in: AddressLayout.setting(pseudonym, ofAccount: concealed ?? content)
        )
    }

    /// Returns `nil` for an address that stays as it is.
    static func pseudonym(of address: MailAddress) -> MailAddress? {
        let pseudonym: MailAddress = address.pseudonym
        return pseudonym == address ? nil : pseudonym
    }

    /// Gives an account the address by which it was asked for, if its company has lost the key to it. So the company can
    /// invite its people again.
    func reclaiming(_ key: RegisterKey, _ version: Version) -> Version {
        guard let address = RegisterKeys.plainAddress(key), let account = AccountRecord(content: version.content),
            account.mail.isPseudonym, let parties = account.parties,
            directory?.readers(among: parties, ofPort: false).map({ keyring.has($0.0.key) }) ?? true
        else { return version }
        let content: [UInt8] = ExtensionField.address.setting(text: nil, in: version.content)
        return version.showing(AddressLayout.setting(address, ofAccount: content))
    }
}

extension AddressBook {
    /// A session belongs to the company of its account or number. A webhook for all carriers that names no company, as
    /// none did before 0.6.0, belongs to that of its creator.
    func parties(of record: (any StoredRecord)?) -> Parties? {
        if let hook = record as? HookRecord, hook.ocn == nil {
            return Parties(company: tables.creatingCompany(of: hook))
        }
        return switch (record as? SessionRecord)?.holder {
        case .account(let mail): tables.accounts[mail]?.record.parties
        case .number(let number, _):
            stored.local(RegisterKeys.key(number)).map {
                Parties(carrier: try? RecordCodec.carrier(ofNumber: $0.version.content))
            }
        case nil: record?.parties
        }
    }
}
