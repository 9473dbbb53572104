import Numbering

/// Blocks, area codes and routing prefixes as a country writes them. What a page prints can be typed back in.
extension PageCountry {
    /// Reads a block, also in the notation of the page's country: `0161 496 0xxx` or `0161 496 0000 to 0161 496 0999`.
    func block(_ text: some StringProtocol) -> BlockPrefix? {
        guard !plan.has(.coCodes), text.utf8.count <= BlockPrefix.longestText, !text.contains("+") else {
            return BlockPrefix(written: text)
        }
        let (reader, plain) = (NumberReader(plans: policy.plans, home: plan), text.lowercased())
        let ends = plain.split(separator: "to", omittingEmptySubsequences: false).map(String.init)
        let varying = plain.filter { $0.isLetter || $0.isNumber }.drop(while: \.isNumber)
        if ends.count == 2, let first = try? reader.number(ends[0]) {
            let last =
                (try? reader.number(ends[1])).flatMap { $0.digitCount == first.digitCount ? $0.digits : nil } ?? ends[1]
            return BlockPrefix(written: "\(first) to \(last)")
        }
        // Without the trunk prefix, 212-555-1xxx is a thousands-block.
        let isForeign = plan.trunkPrefix != nil && BlockPrefix(written: text)?.areaCode ?? 0 >= 200
        if !varying.isEmpty, !isForeign, let first = try? reader.number(plain.replacing("x", with: "0")) {
            return BlockPrefix(written: "\(first.description.dropLast(varying.count))\(varying)")
        }
        return BlockPrefix(written: text)
    }

    /// What a field for a block must be.
    var blockRule: String {
        guard plan.has(.coCodes) else {
            return "must be a block: a number with an x for each digit that varies, or two numbers around “to”"
        }
        return hasSeveral ? BlockPrefix.rule : "must be a block, such as 212-555 or 212-555-1"
    }

    /// Reads an area code. Digits alone must be one of the page's country, such as `212` or `020`.
    func areaCode(_ text: String) -> AreaCode? {
        if let area = AreaCode(text.dropping(prefix: "+")), text.contains("-") || area.countryCode == plan.code {
            return area
        }
        guard plan.trunkPrefix == "0", text.hasPrefix("0") else { return nil }
        return AreaCode(countryCode: plan.code, digits: String(text.dropFirst()))
    }

    /// Returns `020` for an area code of the page's country, if it is dialed that way.
    func written(_ area: AreaCode) -> String {
        area.countryCode == plan.code && plan.trunkPrefix == "0" ? "0" + area.digits : area.written
    }

    /// Returns `D451` for a routing prefix, or `+49 D451` on a page about another country. It must not look like a number.
    func written(lrn: TelephoneNumber?) -> String {
        guard let lrn else { return "" }
        let code = lrn.callingCode
        guard let prefix = RoutingPrefix(lrn, forms: policy.plan(code: code)?.routingForms ?? []) else {
            return lrn.description
        }
        return code == plan.code ? prefix.text : "+\(code) \(prefix.text)"
    }
}
