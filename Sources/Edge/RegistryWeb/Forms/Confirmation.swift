import Formats
import HTTPTypes
import Hummingbird
import Numbering
import Registry
import RegistryHTTP

/// Shows what a form would remove or replace, and asks before the change is made.
///
/// A form takes part by having `data-confirm`. With a text, it always asks. With an empty value, it asks only if
/// something would be lost. The script asks in a dialog, and a browser without JavaScript gets a page.
enum Confirmation {
    private static let names = (text: "confirm", title: "confirmTitle")

    /// Copies each form's question into hidden fields that only a browser without JavaScript submits.
    static func addingFields(to template: String) -> String {
        guard template.contains("data-confirm") else { return template }
        return template.replacing(/<form\s[^>]*data-confirm=[^>]*>/) { form in
            // Keep the tag's sections, because a form may ask only under a condition.
            let parts = form.output.matches(of: /\{\{[#^\/][^}]*\}\}|data-confirm(-title)?=("[^"]*")/).map { part in
                guard let value = part.2 else { return String(part.0) }
                return "<input type=\"hidden\" name=\"\(part.1 == nil ? names.text : names.title)\" value=\(value)>"
            }
            return "\(form.output)<noscript>\(parts.joined())</noscript>"
        }
    }

    /// Whether a field's value never appears in a page, and so must be entered again after a question.
    private static func isSecret(_ name: String) -> Bool {
        name == "pin" || name == "clientSecret"
    }

    /// Returns a handler that first answers a form's `confirm` field. `dryRun` is the version that writes nothing.
    static func asking(before handler: PageHandler, dryRun: PageHandler) -> PageHandler {
        guard handler.method == .post else { return handler }
        return PageHandler(handler.method, handler.path, handler.access, formLimit: handler.formLimit) { request in
            if let question = await question(request, dryRun: dryRun) { return question }
            return try await handler.handle(request)
        }
    }

    /// Returns the answer to the script's request for a preview, or the page with the question. Returns `nil` if the
    /// form is to be carried out.
    private static func question(_ request: PageRequest, dryRun: PageHandler) async -> Response? {
        guard request.form.raw(names.text) != nil else { return nil }
        let losses = await losses(of: request, dryRun)
        if request.http.headers[.accept] == "application/json" {
            return request.json { writer in
                writer.beginObject()
                writer.member("losses", losses)
                writer.endObject()
            }
        }
        guard request.form[names.text] != nil || !losses.isEmpty else { return nil }
        let verb = request.form[names.title] ?? "Continue"
        let fields = request.form.pairs.filter { ![names.text, names.title, FormToken.field].contains($0.name) }
        let display: Display = [
            "question": verb + "?", "text": request.form[names.text] ?? "", "verb": verb,
            "action": request.http.uri.path, "back": request.referringPage ?? "/",
            "hasLosses": !losses.isEmpty, "losses": losses.map { ["line": $0] as Display },
            "fields": fields.filter { !isSecret($0.name) }.map {
                ["name": $0.name, "value": $0.value] as Display
            },
            "secrets": fields.filter { isSecret($0.name) && !$0.value.isEmpty }
                .map { ["name": $0.name, "label": FieldWords.label($0.name)] as Display },
        ]
        return request.page("confirm", title: verb, display)
    }

    private static func losses(of request: PageRequest, _ dryRun: PageHandler) async -> [String] {
        guard PageHandler.previewed.contains(dryRun.path), let caller = request.caller else { return [] }
        let preview = ChangePreview(for: caller)
        let status: HTTPResponse.Status
        do {
            status = try await preview.observing { try await dryRun.handle(request) }.status
        } catch {
            status = Explanation(error, site: request.site)?.status ?? .internalServerError
        }
        guard status.code < 500 else { return ["The preview failed, so what would be lost is unknown."] }
        // A form that is refused loses nothing, and submitting it shows why.
        guard status.code < 400 else { return [] }
        let removed =
            dryRun.path == "/customers/{id}/remove"
            ? request.http.uri.path.split(separator: "/").compactMap { CustomerID(String($0)) }.first : nil
        if let removed, let warning = await request.site.customers.warning(aboutRemoving: removed) {
            return [warning] + LossWords(request: request).lines(preview.entries)
        }
        let impact = preview.routes.impact
        return await request.site.routes.warnings(beyondLossesOf: preview).map { request.site.readable($0) }
            + impact.sentences(losing: preview.entries.lossCounts.map(\.field))
            + LossWords(request: request).lines(preview.entries)
    }
}
