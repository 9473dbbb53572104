import Hummingbird
import Numbering
import Registry
import RegistryHTTP

/// `/numbers/{number}/contact...`: the forms that manage a subscriber's additional contacts.
struct ContactPages: Sendable {
    let accounts: Accounts
    /// The number page, which is shown again with the error if a form fails.
    let page: NumberPages

    private static let root = "/numbers/{number}/contact"

    var handlers: [PageHandler] {
        [
            PageHandler(.post, Self.root, .operation(.setContact), handle: set),
            PageHandler(.post, Self.root + "/verify", .operation(.verifyContact), handle: verify),
            PageHandler(.post, Self.root + "/{kind}/remove", .operation(.removeContact), handle: remove),
        ]
    }

    private func set(_ request: PageRequest) async throws -> Response {
        try await change(request) { number in
            let address = try Self.address(request)
            _ = try await accounts.setContact(of: number, to: address, request.command(), from: request.origin)
            return
                "We sent a code to \(ContactDisplay.text(address, request.site)). Enter the code to verify the contact."
        }
    }

    private static func address(_ request: PageRequest) throws -> ContactAddress {
        request.form["telephone"] == nil
            ? try request.mailContact("mail")
            : try request.telephoneContact("telephone", isVoice: request.form["channel"] == "voice")
    }

    private func verify(_ request: PageRequest) async throws -> Response {
        try await change(request) { number in
            let code = request.form["code"] ?? ""
            _ = try await accounts.verifyContact(of: number, code: code, by: request.person(), from: request.origin)
            return "The contact is verified."
        }
    }

    private func remove(_ request: PageRequest) async throws -> Response {
        let kind = try request.parameter("kind") { ContactKind(rawValue: $0) }
        return try await change(request) { number in
            _ = try await accounts.removeContact(kind, of: number, request.command())
            return "The contact is removed."
        }
    }

    /// Applies the change and returns to the number's page with a confirmation or an error.
    private func change(
        _ request: PageRequest,
        _ change: (TelephoneNumber) async throws -> String
    ) async throws -> Response {
        let number = try request.number()
        return try await request.failing(on: page.show) {
            request.redirect("/numbers/\(number)", notice: try await change(number))
        }
    }
}

extension PageRequest {
    /// Reads an email address from the form.
    func mailContact(_ field: String) throws -> ContactAddress {
        guard let text = form[field] else { throw Explanation.field(field, "is required") }
        guard let mail = MailAddress(text) else { throw Explanation.field(field, MailAddress.rule) }
        return .mail(mail)
    }

    /// Reads a phone number for SMS or voice calls from the form.
    func telephoneContact(_ field: String, isVoice: Bool) throws -> ContactAddress {
        guard let text = form[field] else { throw Explanation.field(field, "is required") }
        let number = try self.number(text, typedIn: field)
        return isVoice ? .voice(number) : .sms(number)
    }
}
