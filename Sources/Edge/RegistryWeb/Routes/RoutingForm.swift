import Numbering
import Registry
import RegistryHTTP

/// A carrier's routing as lines in a form, such as `917 +19175550000`.
enum RoutingForm {
    static func text(_ routing: CarrierRouting) -> String {
        routing.areas.map { "\($0.areaCode.linked) \(PageCountry.current.written(lrn: $0.routingNumber))" }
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
            let area = first.hasPrefix("+") ? nil : request.country.areaCode(String(first))
            guard parts.count == 2, area != nil || first.hasPrefix("+"),
                (try? draft.route(
                    area?.description ?? String(first),
                    to: String(parts[1]),
                    under: request.country.policy
                )) != nil
            else {
                let example = request.country.hasSeveral ? "44-7 7612 or 1-917 +19175550000" : "917 +19175550000"
                throw Explanation.field("routing", "must have lines like \(example), not \(line.prefix(40))")
            }
            if let area, let lrn = draft.areaRouting[area] ?? nil, !current.areas.contains(.init(area, lrn)) {
                try refuseUseless(lrn, in: area, request.country.policy)
            }
        }
        return draft
    }

    /// Refuses a prefix that is only for other kinds of number than those of the area code.
    private static func refuseUseless(_ lrn: TelephoneNumber, in area: AreaCode, _ policy: NumberingPolicy) throws {
        guard let plan = policy.plan(code: area.countryCode) else { return }
        let samples = (0...9).flatMap { digit in
            (1...12).compactMap { TelephoneNumber(digits: area.prefix + String(repeating: "\(digit)", count: $0)) }
        }.filter { plan.kind(of: $0) != nil }
        guard let kind = samples.first.flatMap(plan.kind), !samples.contains(where: { plan.allows(lrn: lrn, for: $0) })
        else { return }
        throw Explanation.field("routing", "must give \(area) a prefix in the form \(plan.formNames(for: kind))")
    }

    /// The LRN entered in the form, or `nil` if the field is empty.
    static func routingNumber(_ request: PageRequest) throws -> TelephoneNumber? {
        try request.site.configuration.api.reading(in: request.country.plan).lrn(
            request.form["routingNumber"]
        )
    }
}
