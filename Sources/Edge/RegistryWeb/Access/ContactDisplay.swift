import Numbering
import Registry

/// The subscriber's additional contacts, as shown on the number's page.
struct ContactDisplay {
    let request: PageRequest
    let record: NumberRecord

    /// The template display, or `nil` if the visitor may not see the contacts or the number has no subscriber.
    var display: Display? {
        guard request.may(.setContact, record.resource), record.admitsLogIn(at: request.now) else { return nil }
        let site = request.site
        var display: Display = [
            "base": "/numbers/\(record.number)/contact", "token": request.formToken,
            "request": request.records.identifiers.requestID().text,
            "isOwn": request.caller?.isServed(with: record) ?? false,
            "canVerify": request.may(.verifyContact, record.resource),
            "canRemove": request.may(.removeContact, record.resource),
            "contacts": ContactKind.allCases.compactMap { kind in
                record.contacts[kind].map { contact -> Display in
                    [
                        "kind": kind.rawValue, "address": Self.text(contact.address, site),
                        "way": Self.way(contact.address), "verified": site.timeDisplay(contact.verifiedAt),
                    ]
                }
            },
        ]
        display["isSealed"] = record.contacts.sealed.mail != nil || record.contacts.sealed.telephone != nil
        display["hasContacts"] = !(record.contacts.addresses.isEmpty)
        if let claim = record.contacts.claim, claim.code.isUsable(at: request.now) {
            display["claim"] =
                [
                    "address": Self.text(claim.address, site), "kind": claim.address.kind.rawValue,
                    "until": site.timeDisplay(claim.code.expiresAt),
                ] as Display
        }
        return display
    }

    /// The address formatted for display.
    static func text(_ address: ContactAddress, _ site: Site) -> String {
        switch address {
        case .mail(let mail): mail.text
        case .sms(let number), .voice(let number): site.configuration.national(number)
        }
    }

    private static func way(_ address: ContactAddress) -> String {
        switch address {
        case .mail: "by email"
        case .sms: "by SMS"
        case .voice: "by voice call"
        }
    }
}
