import HTTPTypes
import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// The `/invite` and `/reset` endpoints, which set the password of an account or of a number's subscriber.
struct PasswordController: Controller {
    let registry: Registry

    var handlers: [Handler] {
        let api = API.v1.accounts
        return [
            Handler(api.invite) { call in
                reply(try await accounts.invite(try call.mail(), try call.command()))
            },
            Handler(api.reset) { call, body in
                try await reset(.account(try call.mail()), body, to: nil, call)
            },
            Handler(api.inviteSubscriber) { call in
                reply(try await accounts.inviteSubscriber(of: try call.number(), try call.command()))
            },
            Handler(api.resetSubscriber) { call, body in
                try await reset(.number(try call.number()), body.reset, to: body.to, call)
            },
        ]
    }

    private func reply(_ issued: IssuedCode) -> Reply<API.IssuedCode> {
        Reply(isReplay: issued.isReplay) {
            $0.expiresAt = issued.expiresAt
            $0.code = issued.code?.text
            $0.isDelivered = issued.isDelivered
        }
    }

    /// Sends a password reset code if the body has no `code` and `password`. Otherwise, sets the new password.
    private func reset(
        _ name: LogInName,
        _ body: Model<API.PasswordReset>,
        to address: API.ResetAddress?,
        _ call: APIRequest
    ) async throws -> Reply<API.Told> {
        guard address == nil || body.code == nil else {
            throw Problem.field("to", "is allowed only when requesting a code")
        }
        if let code = body.code, let password = body.password {
            try await withoutRequestID {
                try await accounts.setPassword(of: name, code: code, to: password, from: call.origin)
            }
            return Reply { $0.detail = "The password was set. All previous sessions have ended." }
        }
        guard body.code == nil, body.password == nil else {
            throw Problem.field(body.code == nil ? "code" : "password", "is required; send code and password together")
        }
        // The response is the same whether or not the user exists.
        let contact = address.flatMap { ContactKind(rawValue: $0.rawValue) }
        try await withoutRequestID {
            try await accounts.requestReset(of: name, to: contact, id: call.requestID, from: call.origin)
        }
        let condition = if case .account = name { records.resetCondition } else { "" }
        return Reply(status: .accepted) { $0.detail = "If this user exists\(condition), a code is on its way." }
    }
}
