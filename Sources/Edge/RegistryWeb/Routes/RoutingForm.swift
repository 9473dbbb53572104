import Numbering
import Registry
import RegistryHTTP

/// A carrier's routing as lines in a form, such as `917 +19175550000`.
enum RoutingForm {
    static func text(_ routing: CarrierRouting) -> String {
        routing.areas.map { "\($0.areaCode.linked) \($0.routingNumber)" }
            .joined(separator: "\n")
    }

    /// Parses the form. Area codes that are not listed use the default LRN.
    static func draft(_ request: PageRequest, after current: CarrierRouting) throws -> OCNDraft {
        var draft = OCNDraft()
        if request.form.isEdited("routingNumber") { draft.routingNumber = .some(try routingNumber(request)) }
        guard request.form.isEdited("routing") else { return draft }
        for area in current.areas { draft.areaRouting[area.areaCode] = .some(nil) }
        // This node may not have all of the lines that the form started with.
        for line in (request.form.raw("old.routing") ?? "").split(whereSeparator: \.isNewline) {
            if let areaCode = AreaCode(line.prefix { !$0.isWhitespace }) { draft.areaRouting[areaCode] = .some(nil) }
        }
        for line in (request.form.raw("routing") ?? "").split(whereSeparator: \.isNewline) {
            let parts = line.split(maxSplits: 1, whereSeparator: \.isWhitespace)
            guard let first = parts.first else { continue }
            let code = request.country.plan.code
            // Digits alone must not be read as an area code of another country than the page's.
            guard parts.count == 2, AreaCode(first)?.countryCode == code || first.contains("-") || first.hasPrefix("+"),
                (try? draft.route(String(first), to: String(parts[1]), under: request.country.policy)) != nil
            else {
                let example = request.country.hasSeveral ? "44-20 +447612 or 1-917 +19175550000" : "917 +19175550000"
                throw Explanation.field("routing", "must have lines like \(example), not \(line.prefix(40))")
            }
        }
        return draft
    }

    /// The LRN entered in the form, or `nil` if the field is empty.
    static func routingNumber(_ request: PageRequest) throws -> TelephoneNumber? {
        do throws(Problem) {
            return try request.site.configuration.api.reading(in: request.country.plan).lrn(
                request.form["routingNumber"]
            )
        } catch {
            throw Explanation(error)
        }
    }
}
