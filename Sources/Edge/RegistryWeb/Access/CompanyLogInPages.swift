import Hummingbird
import Numbering
import Registry
import RegistryHTTP

/// `/login/company`: single sign-on through a company's identity provider.
///
/// The Content Security Policy doesn't let a form redirect to another site, so the form leads to a console page that
/// then forwards to the identity provider.
struct CompanyLogInPages: Sendable {
    let sessions: Sessions

    var handlers: [PageHandler] {
        [
            PageHandler(.get, "/login/company", .anybody) { request in Self.form(request) },
            PageHandler(.post, "/login/company", .anybody, handle: begin),
            PageHandler(.get, ProviderRoundTrip.returnPath, .anybody, handle: finish),
        ]
    }

    private static func form(_ request: PageRequest, mail: String? = nil, problem: Explanation? = nil) -> Response {
        let display: Display = [
            "mail": mail ?? request.query["name"] ?? "", "target": request.form["next"] ?? request.query["next"] ?? "",
        ]
        return request.page("login-company", title: title, display, problem: problem)
    }

    private static let title = "Log in with your company"

    // MARK: - To the provider

    private func begin(_ request: PageRequest) async throws -> Response {
        let text = request.form["mail"] ?? ""
        do {
            return try await lead(request, request.form.mailAddress())
        } catch {
            return Self.form(request, mail: text, problem: try request.explanation(of: error))
        }
    }

    /// A page that forwards to the identity provider for this email address.
    func lead(_ request: PageRequest, _ mail: MailAddress) async throws -> Response {
        let secret = request.records.identifiers.gusi().uuid
        let way = ProviderRoundTrip(secret: secret, returnAddress: request.seen(ProviderRoundTrip.returnPath))
        switch try await sessions.providerAddress(for: mail, way, from: request.origin) {
        case nil:
            throw Explanation(
                .unprocessableContent,
                "no-provider",
                "Single sign-on is not set up for \(mail.domain).",
                advice: "Log in with your password or a passkey."
            )
        case .failure(let problem): throw Self.explanation(problem)
        case .success(let address):
            var response = request.page(
                "login-company",
                title: Self.title,
                ["address": address, "host": WebAddress(address)?.host ?? ""]
            )
            let target = (request.form["next"] ?? "").percentEncoded
            let value = secret + "." + (target.utf8.count <= Self.longestTarget ? target : "")
            request.set(&response, Cookies.company, value, seconds: Int(ProviderRoundTrip.lifetime / 1_000))
            return response
        }
    }

    /// The maximum length of the post-login redirect path, which must fit in a cookie.
    private static let longestTarget = 2_000

    // MARK: - Back from the provider

    private func finish(_ request: PageRequest) async throws -> Response {
        var response: Response
        do {
            let parts = (request.cookies[Cookies.company] ?? "").split(
                separator: ".",
                maxSplits: 1,
                omittingEmptySubsequences: false
            )
            guard parts.count == 2, !parts[0].isEmpty, let state = request.query["state"] else { throw Self.outOfDate }
            let answer = ProviderReturn(
                code: request.query["code"],
                state: state,
                error: request.query["error"],
                errorDescription: request.query["error_description"],
                issuer: request.query["iss"]
            )
            let way = ProviderRoundTrip(
                secret: String(parts[0]),
                returnAddress: request.seen(ProviderRoundTrip.returnPath)
            )
            switch try await sessions.logIn(by: answer, way, from: request.origin) {
            case .success(let session): response = LogInPages.opened(session, request, target: parts[1].percentDecoded)
            case .failure(let refusal): throw Self.explanation(refusal, request.site)
            }
        } catch {
            response = Self.form(request, problem: try request.explanation(of: error))
        }
        // Delete the login cookie, so that the identity provider's response can be used only once.
        request.set(&response, Cookies.company, "", seconds: 0)
        return response
    }

    // MARK: - Errors

    private static let outOfDate = Explanation(
        .forbidden,
        "provider",
        "Your login expired. Start again.",
        detail: "Single sign-on must finish within 10 minutes, in the browser that started it."
    )

    private static func explanation(_ problem: ProviderProblem) -> Explanation {
        Explanation(
            .unprocessableContent,
            "provider",
            "Single sign-on failed.",
            detail: problem.sentence,
            advice: "If this keeps happening, contact your company's account administrator."
        )
    }

    private static func explanation(_ refusal: ProviderRefusal, _ site: Site) -> Explanation {
        switch refusal {
        case .outOfDate: outOfDate
        case .problem(let problem): explanation(problem)
        case .noAccount(let mail, let ocn):
            Explanation(
                .forbidden,
                "provider",
                "\(mail) has no account here.",
                advice: PageCountry.terms("An OCN manager")
                    + " of \(site.records.tables.company(of: ocn) ?? ocn.description) can create one."
            )
        case .otherPerson(let mail):
            Explanation(
                .forbidden,
                "provider",
                "The account \(mail) is linked to a different identity.",
                advice:
                    "Ask your account administrator to choose “Unlink identity” on the People page."
            )
        }
    }
}
