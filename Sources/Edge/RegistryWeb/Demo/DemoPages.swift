import HTTPTypes
import Hummingbird
import Numbering
import Registry
import RegistryHTTP

/// `/demo/...`: one-click logins, and the checklist's own pages. A real node has none of these pages.
struct DemoPages: Sendable {
    let sessions: Sessions
    let accounts: Accounts
    let freeNumbers: FreeNumbers

    /// How many numbers a visitor can choose from.
    private static let choices = 6

    var handlers: [PageHandler] {
        [
            handler(.post, "/demo/login") { request, story in
                guard let persona = story.demo.personas.first(where: { $0.name == request.form["persona"] }) else {
                    throw Explanation.notFound
                }
                return try await logIn(persona, story.login(of: persona), request, target: request.form["next"])
            },
            handler(.post, "/demo/step") { request, story in
                guard let step = request.form["step"].flatMap({ DemoStory.Step(rawValue: $0) }) else {
                    throw Explanation.notFound
                }
                let target = story.address(of: step)
                guard let persona = story.persona(for: step) else { return request.redirect(target) }
                return try await logIn(persona, story.login(of: persona), request, target: target)
            },
            handler(.post, "/demo/restart") { request, _ in
                var response = request.redirect("/demo/number")
                request.save(DemoProgress(), in: &response)
                return response
            },
            handler(.post, "/demo/close") { request, _ in request.redirect(request.form["next"] ?? "/") },
            handler(.get, "/demo/number") { request, story in try await offerNumbers(request, story) },
            handler(.post, "/demo/number", signUp),
            handler(.get, "/demo/route", showRoute),
        ]
    }

    private func handler(
        _ method: HTTPRequest.Method,
        _ path: String,
        _ handle: @escaping @Sendable (PageRequest, DemoStory) async throws -> Response
    ) -> PageHandler {
        PageHandler(method, path, .anybody) { request in
            guard let story = await DemoStory(request) else {
                throw Explanation(
                    .forbidden,
                    "forbidden",
                    "This page works only on the machine that runs the demo.",
                    advice: "Open the address that the demo printed, without a proxy, or log in with a password."
                )
            }
            return try await handle(request, story)
        }
    }

    /// Logs in with the persona's password, exactly as the login form would.
    private func logIn(
        _ persona: DemoConfiguration.Persona,
        _ name: LogInName,
        _ request: PageRequest,
        target: String?
    ) async throws -> Response {
        // Logins are rate limited, so don't spend one on the present persona.
        if request.isLoggedIn(as: name) { return request.redirect(target ?? persona.role.home) }
        do throws(RequestFailure) {
            let step = try await sessions.beginLogIn(name, password: persona.password, from: request.origin)
            return LogInPages.continuing(step, request, target: target)
        } catch {
            guard error.refusal == .wrongCredentials else { throw error }
            throw Explanation(
                .forbidden,
                "wrong-credentials",
                "One-click login no longer works for \(persona.label).",
                detail: "Its password was changed, or its account was locked, disabled or removed.",
                advice: "Log in with the new password, or choose another role above."
            )
        }
    }

    // MARK: - Getting a number

    private func offerNumbers(_ request: PageRequest, _ story: DemoStory, problem: Explanation? = nil) async throws
        -> Response
    {
        guard let cast = story.demo.cast else { return request.redirect("/") }
        let place = try SearchPlace(block: cast.block).resolved(freeNumbers)
        let query = AvailableQuery(place: place, limit: Self.choices)
        // Only its holder finds a block's numbers.
        let holder = Caller(role: .carrier, ocn: cast.registrar, actor: "demo checklist")
        let free = try await freeNumbers.find(query, caller: holder).items
        let display: Display = ["carrier": cast.losing.label, "numbers": free.map(request.site.numberDisplay)]
        return request.page("demo-number", title: "Pick a number", display, problem: problem)
    }

    /// Goes through the ordinary signup, with the code from the outbox and the subscriber persona's password.
    private func signUp(_ request: PageRequest, _ story: DemoStory) async throws -> Response {
        guard let cast = story.demo.cast, let number = request.form["number"].flatMap({ TelephoneNumber(e164: $0) }),
            cast.block.numbers.contains(number),
            let contact = MailAddress("subscriber-\(number.description.suffix(4))@demo.example")
        else { throw Explanation.notFound }
        let subscription = Subscription(number: number, registrar: cast.registrar, contact: contact)
        do {
            let issued = try await accounts.requestSubscription(subscription, from: request.origin)
            _ = try await accounts.subscribe(
                subscription,
                code: issued.code?.text ?? "",
                password: cast.subscriber.password,
                changes: .none,
                id: request.records.identifiers.requestID(),
                from: request.origin
            )
        } catch {
            return try await offerNumbers(request, story, problem: request.explanation(of: error))
        }
        var response = try await logIn(cast.subscriber, .number(number), request, target: "/numbers/\(number)")
        request.save(DemoProgress(number: number, firstLRN: request.site.routes.route(of: number).lrn), in: &response)
        return response
    }

    // MARK: - The route

    private func showRoute(_ request: PageRequest, _ story: DemoStory) async throws -> Response {
        guard let cast = story.demo.cast, let record = story.record else { return request.redirect("/") }
        let number = record.number
        let forms = story.plan?.routingForms ?? []
        func side(_ ocn: OCN?, _ lrn: TelephoneNumber?) -> Display {
            let text = lrn.map { lrn in
                RoutingPrefix(lrn, forms: forms).map { "Routing prefix \($0.text)" } ?? "LRN \(lrn)"
            }
            let missing = forms.isEmpty ? "No LRN" : "No routing prefix"
            return ["carrier": ocn.map(request.site.carrier) ?? "No carrier", "routing": text ?? missing]
        }
        let route = request.site.routes.route(of: record)
        let name = number.description.dropFirst().reversed().map { "\($0)." }.joined() + "e164.arpa"
        let display: Display = [
            "number": request.site.numberDisplay(number), "isPorted": story.isPorted, "usesPrefix": !forms.isEmpty,
            "before": side(cast.registrar, story.progress.firstLRN), "after": side(route.carrier, route.lrn),
            "dig": story.demo.dnsPort.map { "dig @127.0.0.1 -p \($0) +short NAPTR \(name)" } ?? "",
            "curl": "curl " + request.seen("/v1/numbers/\(number)/route"),
        ]
        return request.page("demo-route", title: "Where calls go", display)
    }
}
