/// The purpose of an area code under +1, such as toll-free service, as determined by the area code's digits.
///
/// Source: NANPA, NPA Database report; rule N5 of `docs/concepts/RULES.md`.
package enum AreaCodePool: String, CaseIterable, Sendable {
    /// All area codes that are not in another pool. Most of these area codes are geographic.
    case general
    /// The last two digits are the same, and the code has no designated use yet.
    case easilyRecognisable
    /// The toll-free area codes: 800, 833, 844, 855, 866, 877 and 888.
    case tollFree
    /// Personal communications codes: 500, 521 to 529, 533, 544, 566, 577, 588.
    case personal
    /// The area codes for Canadian non-geographic services: 600, 622 and 633.
    case canadianServices
    /// Area code 700, which is for the services of interexchange carriers.
    case interexchange
    /// Area code 710, which belongs to the United States government. The registry never allocates numbers in area code
    /// 710.
    case government
    /// Area code 900, which is for premium-rate services.
    case premium

    /// Finds the pool of an area code, 0...999.
    package init(areaCode: UInt16) {
        switch areaCode {
        case 800, 833, 844, 855, 866, 877, 888: self = .tollFree
        case 500, 521...529, 533, 544, 566, 577, 588: self = .personal
        case 600, 622, 633: self = .canadianServices
        case 700: self = .interexchange
        case 710: self = .government
        case 900: self = .premium
        case _ where areaCode % 10 == areaCode / 10 % 10: self = .easilyRecognisable
        default: self = .general
        }
    }

    /// The pool's name, for error messages.
    var name: String {
        switch self {
        case .general: "general purpose"
        case .easilyRecognisable: "easily recognizable"
        case .tollFree: "toll-free"
        case .personal: "500-type"
        case .canadianServices: "Canadian service"
        case .interexchange: "interexchange carrier"
        case .government: "United States government"
        case .premium: "premium-rate"
        }
    }
}
