import FoundationEssentials
import Numbering
import NumberingLists
import Registry

/// The PINs of the port-in form, which have to survive the preview without appearing in a page.
///
/// The form comes back with a mask in place of each PIN, and with the PINs in a hidden field, encrypted for the user who entered
/// them. A mask whose PIN was lost is an error, so a port never goes ahead without the PIN that it was meant to have.
struct PortInPINs {
    /// The PIN field's value. It is empty if it was lost.
    let common: String?
    let list: ListedPINs
    private let request: PageRequest

    static let mask = "••••"

    init(_ request: PageRequest) async {
        self.request = request
        var kept: [String] = []
        if let holder = Self.holder(request),
            let sealed = request.form["pin.kept"].flatMap({ Data(base64Encoded: $0) }),
            let bytes = await request.site.sessions.open([UInt8](sealed), for: holder)
        {
            kept = bytes.split(separator: 0xFF, omittingEmptySubsequences: false).map {
                String(decoding: $0, as: UTF8.self)
            }
        }
        let typed = request.form["pin"]?.filter { $0 != ListedPINs.maskSign }
        common = typed == "" ? kept.first ?? "" : typed
        list = ListedPINs(
            request.form.raw("csv") ?? "",
            kept: Array(kept.dropFirst()),
            limit: PortRecord.maximumCount
        )
    }

    /// The template's values. A PIN that was refused is not kept, so that a second click doesn't count it again.
    func display(refused: [PINText], isCommonRefused: Bool) async -> Display {
        let kept = ([isCommonRefused ? "" : common ?? ""] + list.pins).map {
            guard let pin = try? PINText($0), request.site.ports.refusal(ofForm: pin) == nil else { return "" }
            return refused.contains(pin) ? "" : $0
        }
        var sealed: [UInt8]?
        if let holder = Self.holder(request), kept.contains(where: { !$0.isEmpty }) {
            sealed = await request.site.sessions.seal(Array(kept.map(\.utf8).joined(separator: [0xFF])), for: holder)
        }
        return [
            "csv": list.masked, "pinMask": common == nil ? "" : Self.mask, "needsPIN": common != nil && kept[0].isEmpty,
            "keptPINs": sealed.map { Data($0).base64EncodedString() } ?? "",
        ]
    }

    private static func holder(_ request: PageRequest) -> SessionHolder? {
        request.sessionToken.flatMap { request.site.sessions.holder(ofToken: $0[...]) }
    }
}
