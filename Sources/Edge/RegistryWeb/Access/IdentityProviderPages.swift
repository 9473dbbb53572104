import Hummingbird
import Numbering
import Registry
import RegistryHTTP

/// A carrier's identity provider, on the carrier's page.
struct IdentityProviderPages: Sendable {
    let page: OCNPages

    private static let path = "/ocns/{ocn}/identity-provider"
    private static let access: PageHandler.Access = .operation(.manageIdentityProvider)

    var handlers: [PageHandler] {
        [
            PageHandler(.post, Self.path, Self.access) { request in
                try await page.change(request, "Saved. Test the connection before users log in with it.") {
                    try await page.identityProviders.put($0, Self.draft(request), $1)
                }
            },
            PageHandler(.post, Self.path + "/remove", Self.access) { request in
                try await page.change(request, "Removed. Users now log in with their passwords or passkeys.") {
                    try await page.identityProviders.remove($0, $1)
                }
            },
            PageHandler(.post, Self.path + "/test", Self.access, handle: test),
        ]
    }

    /// Reads the provider's settings from the form. The stored email domains are kept if the form omits them, as it
    /// does for OCN managers. The stored client secret is kept if its field is blank.
    private static func draft(_ request: PageRequest) throws -> IdentityProviderDraft {
        var draft = IdentityProviderDraft()
        if request.form.isEdited("issuer") { draft.issuer = request.form["issuer"] }
        if request.form.isEdited("clientID") { draft.clientID = request.form["clientID"] }
        try request.form.checkSecret("clientSecret")
        draft.clientSecret = request.form.raw("clientSecret").flatMap { $0.isEmpty ? nil : .some($0) }
        if request.form.flag("withoutSecret") { draft.clientSecret = .some(nil) }
        if request.form.isEdited("mailDomains"), let text = request.form.raw("mailDomains") {
            draft.mailDomains = text.split { $0 == "," || $0.isWhitespace }.map(String.init)
        }
        // Turning on mandatory single sign-on has stricter conditions than leaving the setting unchanged.
        let isRequired = request.form.flag("required")
        if isRequired != request.form.flag("wasRequired") { draft.isRequired = isRequired }
        // An untouched checkbox must not undo someone else's change. A new issuer resets the setting unless it is sent.
        let accepts = request.form.flag("acceptUnverifiedEmail")
        if draft.issuer != nil || request.form["wasUnverified"] != (accepts ? "1" : "0") {
            draft.acceptsUnverifiedEmail = accepts
        }
        return draft
    }

    private func test(_ request: PageRequest) async throws -> Response {
        let ocn = try page.ocn(request)
        let address = request.seen(ProviderRoundTrip.returnPath)
        let problem = try await page.identityProviders.test(ocn, returnAddress: address, caller: request.person())
        guard let problem else {
            return request.redirect(
                "/ocns/\(ocn)",
                notice: "Connection successful. The identity provider recognizes the registry."
            )
        }
        let explanation = Explanation(
            .unprocessableContent,
            "provider",
            "The identity provider test failed.",
            detail: problem.sentence
        )
        return try await page.show(request, problem: explanation)
    }
}

/// The identity provider's settings, as shown to the users who manage the provider.
enum IdentityProviderDisplay {
    static func make(_ providers: IdentityProviders, _ ocn: OCN, _ request: PageRequest) -> Display {
        let record = request.caller.flatMap { try? providers.show(ocn, visibleTo: $0).record }
        let seen = request.seen(ProviderRoundTrip.returnPath)
        let addresses = request.site.configuration.api.providerReturnAddresses
        let domains = record?.mailDomains.joined(separator: " ") ?? ""
        let edit = EditForm(
            request,
            [("issuer", record?.issuer ?? ""), ("clientID", record?.clientID ?? ""), ("mailDomains", domains)]
        )
        return [
            "path": "/ocns/\(ocn)/identity-provider", "isThere": record?.issuer != nil, "domains": domains,
            "issuer": edit["issuer"], "clientID": edit["clientID"], "edit": edit.display,
            "hasSecret": record?.clientSecret != nil, "isRequired": record?.isRequired ?? false,
            "hadSecret": request.form.expectsSecret("clientSecret"), "ocnPage": "/ocns/\(ocn)",
            "acceptsUnverified": record?.acceptsUnverifiedEmail ?? false,
            "canAssign": request.may(.assignMailDomains, .init(ocn: ocn)),
            "formDomains": edit["mailDomains"],
            "addresses": ([seen] + addresses.filter { $0 != seen }).map { ["address": $0] as Display },
        ]
    }
}
