import FoundationEssentials
import HTTPTypes
import Hummingbird
import Numbering
import Registry
import RegistryHTTP
import Synchronization

/// Carries a form across a login, however the user logs in.
///
/// The form is encrypted with the cluster's key for the session's holder. It travels in a cookie, so that any node can
/// restore it. A form that is too large for a cookie waits in this node's memory, also encrypted.
extension PageRequest {
    /// The most encrypted bytes in the cookie. Browsers keep 4,096 bytes per cookie, and Base64 adds a third.
    private static let cookieLimit = 2_700
    /// The cookie's value while the form is in the node's memory.
    private static let inMemory = "node"

    /// Who the session cookie was issued to, if a browser submitted this form to show the next page.
    var formHolder: SessionHolder? {
        guard http.headers[.accept]?.contains("text/html") ?? false, !http.uri.path.hasPrefix("/logout"),
            let token = cookies[Cookies.session]
        else { return nil }
        return site.sessions.holder(ofToken: token[...])
    }

    /// Keeps the submitted form and returns to its page, by way of the login page if necessary. Returns `nil` if the
    /// form can't be kept.
    func keepForm(for holder: SessionHolder) async -> Response? {
        let kept = KeptForm(page: referringPage ?? http.uri.path, action: http.uri.path, keptAt: now, form)
        guard let sealed = await site.sessions.seal(kept.bytes, for: holder) else { return nil }
        var value = Self.inMemory
        if sealed.count <= Self.cookieLimit {
            value = Data(sealed).base64EncodedString()
        } else {
            site.largeForms.put(sealed, for: holder, at: now)
        }
        var login = "/login?next=" + kept.page.percentEncoded
        if case .number = holder { login += "&as=subscriber" }
        let notice = "Your session has ended, and the form was not submitted.|Log in to get back what you entered."
        var response = caller == nil ? redirect(login, notice: notice) : redirect(kept.page)
        set(&response, Cookies.keptForm, value, seconds: KeptForm.lifetime)
        return response
    }

    /// The console page that the request came from.
    var referringPage: String? {
        guard let referrer = http.headers[.referer], let scheme = referrer.firstRange(of: "://") else { return nil }
        let path = String(referrer[scheme.upperBound...].drop { $0 != "/" })
        return Self.isOwnPath(path) ? path : nil
    }

    /// The visitor's kept form, if it belongs on the requested page.
    func formToRestore() async -> KeptForm? {
        guard http.method == .get, let value = cookies[Cookies.keptForm], let sessionToken,
            let holder = site.sessions.holder(ofToken: sessionToken[...])
        else { return nil }
        let sealed =
            value == Self.inMemory ? site.largeForms.form(of: holder) : Data(base64Encoded: value).map { [UInt8]($0) }
        guard let sealed, let bytes = await site.sessions.open(sealed, for: holder), let kept = KeptForm(bytes: bytes),
            kept.page == ownAddress, now < kept.keptAt.adding(milliseconds: Int64(KeptForm.lifetime) * 1_000)
        else { return nil }
        site.largeForms.remove(for: holder)
        return kept
    }

    /// Renders a page with the kept form filled in or, if the page does not have that form, a summary to submit.
    func restoring(_ kept: KeptForm, on template: String, title: String, _ display: Display) -> Response {
        var request = self
        request.keptForm = nil
        var display = display
        display["notice"] =
            [
                "text": "What you entered is back in the form below.",
                "decided": "It has not been submitted yet. Check it, then submit it again.",
            ] as Display
        var response =
            FormFiller(kept).filled(request.html(template, title: title, display)).map {
                request.respond($0, status: .ok)
            }
            ?? request.page("confirm", title: "Continue", kept.summary)
        set(&response, Cookies.keptForm, "", seconds: 0)
        return response
    }
}

/// The encrypted forms that are too large for a cookie: one for each user, with a limit on their total size.
final class LargeForms: Sendable {
    private let forms = Mutex<[(holder: SessionHolder, sealed: [UInt8], keptAt: Timestamp)]>([])

    private static let byteLimit = 64 << 20

    func put(_ sealed: [UInt8], for holder: SessionHolder, at now: Timestamp) {
        let expired = now.adding(milliseconds: -Int64(KeptForm.lifetime) * 1_000)
        forms.withLock { forms in
            forms.removeAll { $0.holder == holder || $0.keptAt < expired }
            forms.append((holder, sealed, now))
            var size = forms.reduce(0) { $0 + $1.sealed.count }
            while size > Self.byteLimit { size -= forms.removeFirst().sealed.count }
        }
    }

    func form(of holder: SessionHolder) -> [UInt8]? {
        forms.withLock { $0.first { $0.holder == holder }?.sealed }
    }

    func remove(for holder: SessionHolder) {
        forms.withLock { $0.removeAll { $0.holder == holder } }
    }
}
