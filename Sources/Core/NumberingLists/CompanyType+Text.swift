import Numbering

extension CompanyType {
    static let listedRule: String = "must be a NANPA company type, such as CLEC"

    /// Parses a company type as lists spell it, such as `CLEC`, `Wireless` or `LRESELLER`.
    init?(listed text: String) {
        guard !text.isEmpty else { return nil }
        if let type = CompanyType(rawValue: text) {
            self = type
            return
        }
        let name = text.listKey
        guard let type = CompanyType.allCases.first(where: { $0.rawValue.listKey == name }) else {
            return nil
        }
        self = type
    }
}

extension OCN {
    /// Returns the error text for an invalid OCN, with a hint if a spreadsheet may have turned `0341` into `341`.
    static func rule(for text: String) -> String {
        let isFigure = !text.isEmpty && text.utf8.count < 4 && text.utf8.allSatisfy { (0x30...0x39).contains($0) }
        return "must be 4 digits or letters" + (isFigure ? "; a spreadsheet may have dropped its leading zeros" : "")
    }
}
