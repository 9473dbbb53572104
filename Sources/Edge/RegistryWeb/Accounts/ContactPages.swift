import Hummingbird
import Numbering
import Registry
import RegistryAPI

/// `/numbers/{number}/contact...`: where a number's subscriber is reached besides by the number; forms of its page.
struct ContactPages: Sendable {
    let accounts: Accounts
    /// Where what went wrong is shown.
    let page: NumberPages

    private static let root = "/numbers/{number}/contact"

    var routes: [PageRoute] {
        [
            PageRoute(.post, Self.root, .operation(.setContact), handle: set),
            PageRoute(.post, Self.root + "/verify", .operation(.verifyContact), handle: verify),
            PageRoute(.post, Self.root + "/{kind}/remove", .operation(.removeContact), handle: remove),
        ]
    }

    private func set(_ visit: PageRequest) async throws -> Response {
        try await change(visit) { number in
            let address = try Self.address(visit)
            _ = try await accounts.setContact(of: number, to: address, visit.command(), from: visit.origin)
                .value(visit.site)
            return
                "A code is on its way to \(ContactModel.text(address, visit.site)). The contact counts once it is typed in."
        }
    }

    private static func address(_ visit: PageRequest) throws -> ContactAddress {
        visit.form["telephone"] == nil
            ? try visit.mailContact("mail")
            : try visit.telephoneContact("telephone", isVoice: visit.form["channel"] == "voice")
    }

    private func verify(_ visit: PageRequest) async throws -> Response {
        try await change(visit) { number in
            let code = visit.form["code"] ?? ""
            _ = try await accounts.verifyContact(of: number, code: code, by: visit.person(), from: visit.origin)
                .value(visit.site)
            return "The contact is verified."
        }
    }

    private func remove(_ visit: PageRequest) async throws -> Response {
        guard let kind = ContactKind(rawValue: try visit.parameter("kind")) else { throw Explanation.notFound }
        return try await change(visit) { number in
            _ = try await accounts.removeContact(kind, of: number, visit.command()).value(visit.site)
            return "The contact is removed."
        }
    }

    /// Does it, and goes back to the number's page, which says what was done or why not.
    private func change(
        _ visit: PageRequest,
        _ change: (TelephoneNumber) async throws -> String
    ) async throws -> Response {
        let number = try visit.number()
        do {
            return visit.redirect("/numbers/\(number)", notice: try await change(number))
        } catch let explanation as Explanation where !explanation.isUnknown {
            return try await page.show(visit, problem: explanation)
        }
    }
}

extension PageRequest {
    /// A mail address in a form.
    func mailContact(_ field: String) throws -> ContactAddress {
        guard let text = form[field] else { throw Explanation.field(field, "is missing") }
        guard let mail = MailAddress(text) else { throw Explanation.field(field, MailAddress.rule) }
        return .mail(mail)
    }

    /// A telephone number in a form, to be written to or called.
    func telephoneContact(_ field: String, isVoice: Bool) throws -> ContactAddress {
        guard let text = form[field] else { throw Explanation.field(field, "is missing") }
        do {
            let number = try site.configuration.api.number(text)
            return isVoice ? .voice(number) : .sms(number)
        } catch {
            throw Explanation(error)
        }
    }
}
