import Numbering
import Registry

/// A number that does not route by its block, as one line of the NPAC subscription download file.
///
/// Source: North American Numbering Council, NPAC SMS functional requirements, appendix E.
struct NPACRecord {
    let text: String

    /// Returns `nil` for a number outside +1. `id` must be unique within the file.
    init?(_ exception: Routes.Exception, id: Int) {
        let route = exception.route
        guard let ocn = route.ocn, route.number.hasCountryCodeOne else { return nil }
        // The LNP type is 0 for a port between carriers (LSPP), and 1 for a move within one carrier (LISP).
        let type = route.isPorted ? "0" : "1"
        // The registry does not store the SS7 point codes of services, so the fields for point codes are empty.
        let none = Array(repeating: "", count: 8)
        let fields =
            [
                "\(id)", Self.national(route.number), route.routingNumber.map(Self.national) ?? "", "\(ocn)",
                String(exception.since.description.filter(\.isNumber).prefix(14)),
            ] + none + ["", "", "\(ocn)", type, NPACChange.Reason.new.rawValue]
        text = fields.joined(separator: "|") + "\r"
    }

    private static func national(_ number: TelephoneNumber) -> String {
        number.hasCountryCodeOne ? String(number.digits.dropFirst()) : number.digits
    }
}
