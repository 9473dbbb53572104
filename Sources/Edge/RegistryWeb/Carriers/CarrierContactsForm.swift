import HTTPTypes
import Numbering
import Registry
import RegistryHTTP

/// The contacts form on a carrier's page, with one row per contact and a summary of who gets port notices.
enum CarrierContactsForm {
    static let declines = "declinesSubscriberPorts"

    static func display(_ record: OCNRecord, _ request: PageRequest) -> Display {
        let canEdit = request.may(.manageAccounts, .init(ocn: record.ocn))
        // Append an empty row, which the user can fill in to add a contact.
        let contacts = (record.contacts + [OCNRecord.Contact(name: "")]).prefix(PutOCN.maximumContactCount)
        let fields = contacts.enumerated().flatMap { index, contact in
            [
                ("contactName\(index)", contact.name), ("contactMail\(index)", contact.mail),
                ("contactPhone\(index)", contact.telephone?.description ?? ""),
            ]
        }
        let edit = EditForm(request, fields + [(declines, record.takesSubscriberPorts ? "no" : "yes")])
        let rows = contacts.indices.map { index -> Display in
            [
                "index": "\(index)", "isSaved": index < record.contacts.count, "name": edit["contactName\(index)"],
                "mail": edit["contactMail\(index)"], "telephone": edit["contactPhone\(index)"],
                "isRemoved": request.form.flag("contactRemove\(index)"),
            ]
        }
        return [
            "canEdit": canEdit,
            "declines": edit[declines] == "yes", "edit": edit.display,
            "contacts": rows, "hasContacts": !record.contacts.isEmpty,
            "recipients": recipients(record, namingManagers: canEdit, request.records) ?? "",
        ]
    }

    /// Describes who gets the carrier's port notices. Returns `nil` if there are no recipients.
    private static func recipients(_ record: OCNRecord, namingManagers: Bool, _ records: Records) -> String? {
        let addresses = Recipients(records).desk(of: record.ocn).map(\.mail.text).joined(separator: ", ")
        guard !addresses.isEmpty else { return nil }
        if record.contacts.contains(where: { MailAddress($0.mail) != nil }) {
            return "Port notices go to \(addresses)."
        }
        return PageCountry.terms("No contact has an email address, so port notices go to the carrier's OCN managers")
            + (namingManagers ? ": \(addresses)." : ".")
    }

    /// The rows of the form, without those that are empty or marked for removal.
    static func contacts(_ request: PageRequest) throws -> [OCNRecord.Contact] {
        let form = request.form
        var contacts: [OCNRecord.Contact] = []
        for index in 0..<PutOCN.maximumContactCount where !form.flag("contactRemove\(index)") {
            let (name, mail, phone) = ("contactName\(index)", "contactMail\(index)", "contactPhone\(index)")
            guard form[name] != nil || form[mail] != nil || form[phone] != nil else { continue }
            guard let text = form[name] else { throw problem(name, "Enter the name of a person or team.") }
            var contact = OCNRecord.Contact(name: text, mail: form[mail] ?? "")
            guard contact.mail.isEmpty || MailAddress(contact.mail) != nil else {
                throw problem(mail, "Enter an email address such as ports@carrier-a.example.")
            }
            if let text = form[phone] {
                guard let number = try? request.site.configuration.api.number(text) else {
                    throw problem(phone, "Enter a phone number such as (212) 555-0100.")
                }
                contact.telephone = number
            }
            contacts.append(contact)
        }
        return contacts
    }

    private static func problem(_ field: String, _ detail: String) -> Explanation {
        .invalid("The contacts were not saved.", detail: detail, field: field)
    }
}
