import Formats
import Hummingbird
import Numbering
import Registry
import RegistryHTTP

/// `/people`: user accounts of carriers and of the registry.
struct AccountPages: Sendable {
    let accounts: Accounts

    var handlers: [PageHandler] {
        let access = PageHandler.Access.operation(.manageAccounts)
        return [
            PageHandler(.get, "/people", access) { request in try await list(request) },
            PageHandler(.post, "/people", access, failingOn: list, handle: make),
            PageHandler(.post, "/people/{mail}/invite", access, failingOn: list, handle: invite),
            PageHandler(.post, "/people/{mail}/role", access, failingOn: list, handle: changeRole),
            PageHandler(.post, "/people/{mail}/remove-passkeys", access, failingOn: list, handle: removePasskeys),
            PageHandler(.post, "/people/{mail}/forget-identity", access, failingOn: list, handle: forgetIdentity),
            PageHandler(.post, "/people/{mail}/enable", access, failingOn: list) { request in
                try await Self.setDisabled(false, request, accounts, back: "/people")
            },
        ]
    }

    private func list(_ request: PageRequest, problem: Explanation? = nil) async throws -> Response {
        let (caller, site, search) = (try request.person(), request.site, request.query["q"] ?? "")
        let words = search.lowercased().split(separator: " ")
        let matches: @Sendable (AccountRecord) -> Bool = { account in
            guard !words.isEmpty else { return true }
            let texts = [
                account.name.orPlaceholder, account.mail.text, account.roleLabel, account.ocn.map(site.carrier) ?? "",
            ]
            let text = texts.joined(separator: " ").lowercased()
            // Only letters outside ASCII can be written in several ways, and comparing characters is far slower.
            return words.allSatisfy {
                $0.utf8.allSatisfy { $0 < 0x80 } ? Array(text.utf8).contains(run: Array($0.utf8)) : text.contains($0)
            }
        }
        let filter: (@Sendable (AccountRecord) -> Bool)? = words.isEmpty ? nil : matches
        let read: SortedList<Versioned<AccountRecord>>.Reader = { cursor, limit, _ in
            var query = AccountQuery(limit: limit)
            query.after = cursor
            let page = try accounts.list(query, caller: caller, where: filter)
            return (page.items, page.next)
        }
        let role = request.caller?.role ?? .subscriber
        let now = request.now
        let roles = [Role.carrier, .ocnManager, .systemAdministrator, .auditor].filter { role.mayAdminister($0) }
        let table = Self.table(request.site)
        if table.isDownload(request) { return table.download(request, read: read) }
        let (shown, list) = try await table.page(request, read: read) {
            accounts.count(caller: caller, where: matches)
        } likely: { shown in
            accounts.likely(for: search, caller: caller).filter { entry in
                matches(entry.record) && !shown.contains { $0.record.mail == entry.record.mail }
            }
        }
        let display: Display = [
            "isAdministrator": role == .systemAdministrator, "mail": request.form["mail"] ?? "",
            "name": request.form["name"] ?? "", "ocn": request.form["ocn"] ?? "",
            "roles": Self.menu(roles, chosen: request.form["role"]),
            "list": list,
            "rows": shown.map { entry -> Display in
                let account = entry.record
                let (status, kind) = Self.status(account, at: now)
                var row: Display = [
                    "mail": account.mail.text, "path": "/people/" + account.mail.text.percentEncoded,
                    "name": account.name.orPlaceholder, "role": account.roleLabel, "status": status, "class": kind,
                    "isDisabled": account.isDisabled, "hasPasskeys": !account.passkeys.isEmpty,
                    "hasIdentity": account.providerName != nil,
                    "isOwn": account.mail == request.caller?.account,
                    "canChange": role.mayAdminister(account.role) && account.mail != request.caller?.account,
                    "updated": request.site.timeDisplay(account.updatedAt),
                ]
                // A role can change within a carrier's staff or within the registry's, but not from one to the other.
                let others = roles.filter { $0.isForAllCarriers == account.role.isForAllCarriers }
                row["choices"] = Self.menu(others, chosen: account.isReadOnly ? Self.readOnly : account.role.rawValue)
                row["canChangeRole"] =
                    others.contains(account.role) && account.mail != request.caller?.account
                if let carrier = request.site.carrierDisplay(account.ocn) { row["carrier"] = carrier }
                return row
            },
        ]
        return request.page("people", title: "People", display, problem: problem)
    }

    private static func table(_ site: Site) -> SortedList<Versioned<AccountRecord>> {
        SortedList(
            path: "/people",
            noun: "user",
            natural: "email",
            columns: [
                .init(key: "name", title: "User") { $0.record.name.orPlaceholder },
                .init(key: "email", title: "") { $0.record.mail.text },
                .init(key: "role", title: "Role") { $0.record.roleLabel },
                .init(key: "carrier", title: "") { $0.record.ocn.map(site.carrier) ?? "" },
                .init(key: "status", title: "Status") { status($0.record, at: site.records.now).text },
                .init(key: "updated", title: "Updated") { $0.record.updatedAt.description },
                .init(title: "Actions", style: "right"),
            ]
        )
    }

    private static func status(_ account: AccountRecord, at now: Timestamp) -> (text: String, style: String) {
        account.isDisabled
            ? ("disabled", "tag-bad")
            : account.passwordAttempts.lockOut(at: now) != nil
                ? ("locked out", "tag-warn")
                : account.password == nil ? ("no password yet", "tag-warn") : ("active", "tag-ok")
    }

    private func make(_ request: PageRequest) async throws -> Response {
        let mail = try request.form.mailAddress()
        var draft = AccountDraft()
        draft.name = request.form["name"] ?? ""
        draft.role = request.form["role"].flatMap { Role(rawValue: $0) } ?? .carrier
        draft.isReadOnly = request.form["role"] == Self.readOnly ? true : nil
        if let ocn = try request.ocn("ocn") { draft.ocn = draft.role?.isForAllCarriers ?? false ? nil : ocn }
        draft.isDisabled = false
        let command = try request.command()
        _ = try await accounts.make(mail, draft, command)
        return try await Self.invited(mail, request, accounts, back: "/people")
    }

    private func invite(_ request: PageRequest) async throws -> Response {
        try await Self.invited(try Self.mail(request), request, accounts, back: "/people")
    }

    /// Sends an access code, or shows it to the inviter. The resulting page links to `back`.
    static func invited(
        _ mail: MailAddress,
        _ request: PageRequest,
        _ accounts: Accounts,
        back: String
    ) async throws -> Response {
        var command = try request.command()
        // Creating the account used the form's request ID, so the invitation needs a different request ID.
        command.id = Numbering.RequestID(String(command.id.text.prefix(57)) + "-invite") ?? command.id
        command.expectedVersion = nil
        let issued = try await accounts.invite(mail, command)
        var display = CodeDisplay.make(issued, request.site, back: back, for: mail.text)
        display["address"] = request.seen("/register?name=" + mail.text.percentEncoded)
        return request.page("code", title: "Invitation", display)
    }

    private func changeRole(_ request: PageRequest) async throws -> Response {
        var draft = AccountDraft()
        draft.isReadOnly = request.form["newRole"] == Self.readOnly
        draft.role = draft.isReadOnly == true ? .carrier : request.form["newRole"].flatMap { Role(rawValue: $0) }
        guard draft.role != nil else { throw Explanation.field("newRole", "is required") }
        let account = try await accounts.change(try Self.mail(request), draft, request.command()).record
        return request.redirect("/people", notice: "The role of \(account.mail.text) is now \(account.roleLabel).")
    }

    /// The menus offer a read-only login as a role.
    private static let readOnly: String = "readOnly"

    private static func menu(_ roles: [Role], chosen: String?) -> [Display] {
        let options = roles.flatMap {
            [($0.rawValue, $0.label)] + ($0 == .carrier ? [(readOnly, AccountRecord.readOnlyLabel)] : [])
        }
        return Choices.display(options, chosen: chosen)
    }

    static func mail(_ request: PageRequest) throws -> MailAddress {
        try request.parameter("mail") { MailAddress($0) }
    }

    private func removePasskeys(_ request: PageRequest) async throws -> Response {
        let mail = try Self.mail(request)
        _ = try await accounts.removePasskeys(of: mail, request.command())
        return request.redirect("/people", notice: "Removed the passkeys of \(mail.text) and ended all sessions.")
    }

    private func forgetIdentity(_ request: PageRequest) async throws -> Response {
        let mail = try Self.mail(request)
        _ = try await accounts.forgetIdentity(of: mail, request.command())
        return request.redirect(
            "/people",
            notice: "Identity unlinked. The next single sign-on as \(mail.text) links a new identity."
        )
    }

    /// Disables or enables the account in the path, and redirects to `back`.
    static func setDisabled(_ isDisabled: Bool, _ request: PageRequest, _ accounts: Accounts, back: String) async throws
        -> Response
    {
        var draft = AccountDraft()
        draft.isDisabled = isDisabled
        _ = try await accounts.change(try mail(request), draft, request.command())
        return request.redirect(back, notice: isDisabled ? "The account is disabled." : "The account is enabled.")
    }
}

extension AccountRecord {
    static let readOnlyLabel: String = "read-only staff"

    fileprivate var roleLabel: String { isReadOnly ? Self.readOnlyLabel : role.label }
}
