import FoundationEssentials
import Numbering
import Registry
import RegistryHTTP

/// The PIN of the port order form, which has to survive the portability check without appearing in a page.
///
/// When the form is shown again, the PIN travels in a hidden field, encrypted for the user who entered it. The checkbox
/// `usesPIN` records that the user means to use a PIN, so an order is refused rather than placed without a PIN that was
/// lost.
struct PortOrderPINField {
    let request: PageRequest

    private var isWanted: Bool { request.form["pin"] != nil || request.form.flag("usesPIN") }
    private var holder: SessionHolder? { request.caller?.account.map { .account($0) } }

    /// Returns the PIN, or `nil` if the order is to be placed without one.
    func pin() async throws -> PINText? {
        guard isWanted else { return nil }
        guard let text = await text() else {
            throw Explanation.field("pin", "must be entered again, or turn off “Use a porting \(PageCountry.pin)”")
        }
        do throws(Problem) {
            return try PINText(asked: text)
        } catch {
            throw Explanation(error)
        }
    }

    /// The template's values. A PIN that caused `problem` is not kept.
    func model(after problem: Explanation?) async -> Model {
        let isRefused = problem?.field == "pin" || problem?.code == Refusal.wrongPIN(attemptsLeft: 0).code
        var sealed: [UInt8]?
        if isWanted, !isRefused, let holder, let text = await text() {
            sealed = await request.site.sessions.seal(Array(text.utf8), for: holder)
        }
        return ["usesPIN": isWanted, "keptPIN": sealed.map { Data($0).base64EncodedString() } ?? ""]
    }

    /// The PIN that was typed or kept, which has not been validated.
    private func text() async -> String? {
        if let typed = request.form["pin"] { return typed }
        guard let holder, let sealed = request.form["pin.kept"].flatMap({ Data(base64Encoded: $0) }),
            let bytes = await request.site.sessions.open([UInt8](sealed), for: holder)
        else { return nil }
        return String(validating: bytes, as: UTF8.self)
    }
}
