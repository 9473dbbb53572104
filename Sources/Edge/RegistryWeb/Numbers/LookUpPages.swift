import Hummingbird
import Numbering
import Registry
import RegistryHTTP

/// `/lookup`: the search box. An identifier leads to its page, and other text to a list of everything that it matches.
struct LookUpPages: Sendable {
    /// The bulk lookup page, which is shown when the search field is empty.
    let list: LookUpListPages
    let search: SiteSearch

    var handlers: [PageHandler] {
        [PageHandler(.get, "/lookup", .anybody, handle: lookUp)] + list.handlers
    }

    private func lookUp(_ request: PageRequest) async throws -> Response {
        guard let text = request.query["q"] else {
            return PageHandler.admits(request.caller, LookUpListPages.access)
                ? list.form(request) : request.redirect("/")
        }
        let compact = text.filter { !" ()./".contains($0) }
        if let block = block(text) { return request.redirect("/blocks/\(block)") }
        if let ocn = OCN(compact.uppercased()), request.records.tables.ocn(ocn) != nil {
            return request.redirect("/ocns/\(ocn)")
        }
        if let area = AreaCode(compact.dropping(prefix: "+")), request.records.tables.areaCode(area) != nil {
            return request.redirect("/area-codes/\(area)")
        }
        do {
            let number = try request.site.configuration.api.number(toLookUp: text)
            let isDoubtful = NationalReading([text], request)?.isDoubtful ?? false
            return request.redirect("/numbers/\(number)" + (isDoubtful ? "?typed=" + text.percentEncoded : ""))
        } catch {
            let isName = text.contains(where: \.isLetter) && !isMeantAsNumber(text)
            if let results = await search.results(for: text, isName: isName, request) {
                return request.page("search", title: "Search results", results)
            }
            // Text that names nothing else is used to search the caller's inventory or the available vanity numbers.
            if !isMeantAsNumber(text) {
                if PageHandler.admits(request.caller, .operation(.listHoldings)), SearchText(text) != nil {
                    return request.redirect("/numbers?q=" + text.percentEncoded)
                }
                if let pattern = try? NumberPattern(contains: text), !pattern.contains.isEmpty {
                    return request.redirect("/find?contains=" + text.percentEncoded)
                }
            }
            var explanation = Explanation(error)
            if isMeantAsNumber(text) {
                explanation.title = "That is not a valid telephone number."
            } else {
                (explanation.title, explanation.detail) = ("Nothing matches your search.", "")
            }
            let home = request.country.home
            explanation.advice = PageHints.hints(code: home.code, plan: home)["searchAdvice"] ?? ""
            return request.errorPage(explanation)
        }
    }

    /// Whether the text is a complete but invalid number, rather than a fragment or words. For a complete but invalid
    /// number, a validation error is more useful than an empty search result.
    private func isMeantAsNumber(_ text: String) -> Bool {
        let digits = text.count(where: \.isNumber)
        guard let first = text.first, first.isNumber || "+(".contains(first) else { return false }
        return digits >= 10 || digits >= 7 && text.contains(where: \.isLetter)
    }

    /// Parses a range, or a thousands-block such as `212-555-1`. Seven digits without that last hyphen are
    /// more likely a local number.
    private func block(_ text: String) -> BlockPrefix? {
        if let block = PageCountry.current.block(text), block.isRange { return block }
        guard text.dropLast().last == "-" || text.lowercased().hasSuffix("xxx") else { return nil }
        return BlockPrefix(written: text).flatMap { $0.thousandsDigit == nil ? nil : $0 }
    }
}
