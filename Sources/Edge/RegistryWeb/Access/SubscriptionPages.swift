import Formats
import Hummingbird
import Numbering
import Registry

/// `/numbers/{number}/subscribe`: self-service signup for a number from the carrier that runs this node.
struct SubscriptionPages: Sendable {
    let sessions: Sessions
    let accounts: Accounts
    /// The number page, which is shown again with the error if a form fails.
    let page: NumberPages

    var handlers: [PageHandler] {
        [PageHandler(.post, "/numbers/{number}/subscribe", .anybody, handle: subscribe)]
    }

    private func subscribe(_ request: PageRequest) async throws -> Response {
        let number = try request.number()
        guard let registrar = request.site.configuration.registrar, request.caller == nil else {
            throw Explanation.notFound
        }
        return try await request.failing(on: page.showRefusal) {
            let contact = try request.form.mailAddress()
            let subscription = Subscription(number: number, registrar: registrar, contact: contact)
            guard request.form.raw("code") != nil else {
                let issued = try await accounts.requestSubscription(subscription, from: request.origin)
                return form(request, subscription, code: issued.code?.text)
            }
            return try await take(request, subscription)
        }
    }

    private func form(
        _ request: PageRequest,
        _ subscription: Subscription,
        code: String? = nil,
        problem: Explanation? = nil
    ) -> Response {
        let display: Display = [
            "number": request.site.numberDisplay(subscription.number), "mail": subscription.contact.text,
            "code": code ?? "", "typedCode": problem?.code == "wrong-code" ? "" : request.form["code"] ?? "",
        ]
        return request.page("subscribe", title: "Get a number", display, problem: problem)
    }

    private func take(_ request: PageRequest, _ subscription: Subscription) async throws -> Response {
        let start = ContinuousClock.now
        let entry: Versioned<NumberRecord>
        let password: String
        do {
            password = try PasswordPages.newPassword(request)
            entry = try await accounts.subscribe(
                subscription,
                code: request.form["code"] ?? "",
                password: password,
                changes: .none,
                id: request.form["request"].flatMap { Numbering.RequestID($0) }
                    ?? request.records.identifiers.requestID(),
                from: request.origin
            )
        } catch {
            let explanation = try request.explanation(of: error)
            guard explanation.field != nil || ["wrong-code", "rate-limited"].contains(explanation.code) else {
                throw explanation
            }
            return form(request, subscription, problem: explanation)
        }
        var response = request.redirect(
            "/numbers/\(subscription.number)",
            notice: "The number is yours.",
            decided: entry.version,
            since: start
        )
        let session = try? await sessions.logIn(.number(subscription.number), password: password, from: request.origin)
        if let session {
            request.set(&response, Cookies.session, session.token.text, seconds: nil)
        }
        return response
    }
}
