import Formats
import Hummingbird
import Numbering
import Registry
import RegistryHTTP

/// The forms that a carrier uses to invite and disable a customer's users, who manage the customer's numbers.
struct CustomerPeoplePages: Sendable {
    let customers: Customers
    let accounts: Accounts

    private static let root = "/customers/{id}/people"

    /// The routes of the forms. `page` renders the customer's page with an error.
    func routes(_ page: @escaping @Sendable (PageRequest, Explanation) async throws -> Response) -> [PageRoute] {
        [
            PageRoute(.post, Self.root, .operation(.inviteCustomer)) { request in
                let id = try await CustomerPages.id(request, customers)
                return try await request.failing(on: page) { try await invite(to: id, request) }
            },
            PageRoute(.post, Self.root + "/{mail}/invite", .operation(.inviteCustomer)) { request in
                let id = try await CustomerPages.id(request, customers)
                return try await request.failing(on: page) {
                    try await AccountPages.invited(try mail(request), request, accounts, back: "/customers/\(id)")
                }
            },
            set("disable", isDisabled: true, "The account is disabled.", page),
            set("enable", isDisabled: false, "The account is enabled.", page),
        ]
    }

    func models(of id: CustomerID, _ request: PageRequest) -> [Model] {
        var query = AccountQuery(limit: .max)
        query.customer = id
        guard let caller = request.caller, let page = try? accounts.list(query, caller: caller) else {
            return []
        }
        return page.items.map { entry in
            let account = entry.record
            return [
                "mail": account.mail.text, "name": account.name, "isDisabled": account.isDisabled,
                "path": "/customers/\(id)/people/" + account.mail.text.percentEncoded,
                "status": account.isDisabled ? "disabled" : account.password == nil ? "no password yet" : "active",
                "class": account.isDisabled ? "tag-bad" : account.password == nil ? "tag-warn" : "tag-ok",
                "token": request.formToken, "request": request.records.identifiers.requestID().text,
            ]
        }
    }

    private func invite(to id: CustomerID, _ request: PageRequest) async throws -> Response {
        guard let mail = MailAddress(request.form["mail"] ?? "") else {
            throw Explanation.field("mail", MailAddress.rule)
        }
        var draft = AccountDraft()
        draft.name = request.form["name"] ?? ""
        draft.role = .customer
        draft.customer = id
        draft.isDisabled = false
        _ = try await accounts.make(mail, draft, request.command())
        return try await AccountPages.invited(mail, request, accounts, back: "/customers/\(id)")
    }

    private func set(
        _ verb: String,
        isDisabled: Bool,
        _ notice: String,
        _ page: @escaping @Sendable (PageRequest, Explanation) async throws -> Response
    ) -> PageRoute {
        PageRoute(.post, Self.root + "/{mail}/" + verb, .operation(.inviteCustomer)) { request in
            let id = try await CustomerPages.id(request, customers)
            return try await request.failing(on: page) {
                var draft = AccountDraft()
                draft.isDisabled = isDisabled
                _ = try await accounts.change(try mail(request), draft, request.command())
                return request.redirect("/customers/\(id)", notice: notice)
            }
        }
    }

    private func mail(_ request: PageRequest) throws -> MailAddress {
        guard let mail = MailAddress(try request.parameter("mail")) else { throw Explanation.notFound }
        return mail
    }
}
