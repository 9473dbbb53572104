import Numbering
import RegistryHTTP

/// Says which country a form's numbers were read in, if any of them had no country code.
struct NationalReading {
    let sentence: String
    /// Whether a mistake is likely enough to mention it.
    let isDoubtful: Bool

    var warning: String { isDoubtful ? sentence : "" }

    init?(_ texts: some Sequence<String>, in plan: NumberingPlan? = nil, _ request: PageRequest) {
        let configuration = request.site.configuration
        let api = configuration.api.reading(in: plan)
        for text in texts where !text.hasPrefix("+") {
            guard let written = NumberText(anywhere: text), !written.hasCountryCode,
                let number = try? api.number(text), let country = request.country.policy.plan(of: number),
                !written.digits.hasSuffix(number.digits)
            else { continue }
            let place = configuration.placeName(number).map { " (\($0))" } ?? ""
            sentence =
                "Numbers without a country code are read as \(country.title): "
                + "\(text) is \(configuration.international(number))\(place)."
            let groups = text.split { !$0.isNumber }.map(\.count)
            isDoubtful = request.country.hasSeveral || groups.count > 1 && groups[0] != 3
            return
        }
        return nil
    }
}
