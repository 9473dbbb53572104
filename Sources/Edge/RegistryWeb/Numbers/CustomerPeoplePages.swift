import Formats
import Hummingbird
import Numbering
import Registry
import RegistryHTTP

/// The forms that a carrier uses to invite and disable a customer's users, who manage the customer's numbers.
struct CustomerPeoplePages: Sendable {
    let customers: Customers
    let accounts: Accounts

    /// The handlers of the forms. `page` renders the customer's page with an error.
    func handlers(_ page: @escaping @Sendable (PageRequest, Explanation) async throws -> Response) -> [PageHandler] {
        func handler(_ path: String, _ act: @escaping @Sendable (CustomerID, PageRequest) async throws -> Response)
            -> PageHandler
        {
            PageHandler(.post, "/customers/{id}/people" + path, .operation(.inviteCustomer)) { request in
                let id = try await CustomerPages.id(request, customers)
                return try await request.failing(on: page) { try await act(id, request) }
            }
        }
        return [
            handler("", invite),
            handler("/{mail}/invite") { id, request in
                try await AccountPages.invited(AccountPages.mail(request), request, accounts, back: "/customers/\(id)")
            },
            handler("/{mail}/disable") { id, request in
                try await AccountPages.setDisabled(true, request, accounts, back: "/customers/\(id)")
            },
            handler("/{mail}/enable") { id, request in
                try await AccountPages.setDisabled(false, request, accounts, back: "/customers/\(id)")
            },
        ]
    }

    func displays(of id: CustomerID, _ request: PageRequest) -> [Display] {
        var query = AccountQuery(limit: .max)
        query.customer = id
        guard let caller = request.caller, let page = try? accounts.list(query, caller: caller) else {
            return []
        }
        return page.items.map { entry in
            let account = entry.record
            return [
                "mail": account.mail.text, "name": account.name.orPlaceholder, "isDisabled": account.isDisabled,
                "path": "/customers/\(id)/people/" + account.mail.text.percentEncoded,
                "status": account.isDisabled ? "disabled" : account.password == nil ? "no password yet" : "active",
                "class": account.isDisabled ? "tag-bad" : account.password == nil ? "tag-warn" : "tag-ok",
                "token": request.formToken, "request": request.records.identifiers.requestID().text,
            ]
        }
    }

    private func invite(to id: CustomerID, _ request: PageRequest) async throws -> Response {
        let mail = try request.form.mailAddress()
        var draft = AccountDraft()
        draft.name = request.form["name"] ?? ""
        draft.role = .customer
        draft.customer = id
        draft.isDisabled = false
        _ = try await accounts.make(mail, draft, request.command())
        return try await AccountPages.invited(mail, request, accounts, back: "/customers/\(id)")
    }
}
