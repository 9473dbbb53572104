import Numbering
import Registry
import RegistryHTTP

/// The customer service record (CSR) details of a port, as facts and as form fields.
enum PortDetailsDisplay {
    /// Next to a verdict, the name and the account number are left out, because the verdict shows them.
    static func facts(_ details: PortDetails, besideVerdict: Bool = false) -> Display {
        let facts = [
            ("Name on the account", besideVerdict ? nil : details.name),
            ("Account number", besideVerdict ? nil : details.accountNumber),
            ("Billing \(PageCountry.current.plan.postalCodeWord)", details.postalCode),
            (PageCountry.terms("LOA date"), details.authorizedOn),
        ]
        // Another carrier chose the link, so show where it leads.
        let authority = details.documentsURL?.dropFirst("https://".count).prefix { !"/\\?#".contains($0) }
        return [
            "facts": facts.compactMap { name, value in value.map { ["name": name, "value": $0] as Display } },
            "documents": details.documentsURL ?? "",
            "documentsHost": authority?.split(separator: "@").last.map(String.init) ?? "",
        ]
    }

    /// The fields' values: as they were submitted, or else as they are in `details`.
    static func fields(_ form: FormValues, otherwise details: PortDetails = .none) -> Display {
        let stored = [
            "name": details.name, "accountNumber": details.accountNumber, "postalCode": details.postalCode,
            "authorisedOn": details.authorizedOn, "documentsURL": details.documentsURL,
        ]
        return Display(uniqueKeysWithValues: stored.map { ($0.key, form.raw($0.key) ?? $0.value ?? "") })
    }

    /// The visitor's own customer, which the losing desk compares with the details.
    static func customer(_ customer: CustomerRecord) -> Display {
        ["href": "/customers/\(customer.id)", "customerName": customer.name, "account": customer.reference ?? ""]
    }
}

extension PageRequest {
    /// Reads the customer service record (CSR) details from the form.
    func portDetails() throws -> PortDetails {
        try PortDetails(
            name: form["name"],
            accountNumber: form["accountNumber"],
            postalCode: form["postalCode"],
            authorizedOn: form["authorisedOn"],
            documentsURL: form["documentsURL"]
        )
    }
}
