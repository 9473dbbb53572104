import Numbering
import RegistryHTTP

/// What a visitor has done that no record shows. A cookie holds it, so every visitor has a checklist of their own.
struct DemoProgress: Equatable, Sendable {
    /// The number that the visitor picked.
    var number: TelephoneNumber?
    /// The number's LRN before the port.
    var firstLRN: TelephoneNumber?
    /// The steps that the node saw the visitor take.
    var seen: Set<DemoStory.Step> = []

    /// Whether the visitor has closed the bar that leads through the steps.
    var isClosed = false

    static let cookie = "e164_demo"
    /// The cookie's lifetime in seconds.
    static let lifetime = 30 * 86_400

    init(number: TelephoneNumber? = nil, firstLRN: TelephoneNumber? = nil) {
        self.number = number
        self.firstLRN = firstLRN
    }

    /// Reads the cookie. Browsers send it to every port of a host, so one from another cluster is ignored.
    init(_ request: PageRequest) {
        let values = FormValues(request.cookies[Self.cookie] ?? "") ?? FormValues()
        guard values["cluster"] ?? "" == request.site.configuration.api.cluster else { return }
        number = values["number"].flatMap { TelephoneNumber(e164: $0) }
        firstLRN = values["lrn"].flatMap { TelephoneNumber(e164: $0) }
        isClosed = values.flag("closed")
        seen = Set(values.all("seen").compactMap { DemoStory.Step(rawValue: $0) })
    }

    /// The cookie's value.
    func text(_ site: Site) -> String {
        let pairs: [(String, String?)] =
            [("cluster", site.configuration.api.cluster), ("number", number?.description)]
            + [("lrn", firstLRN?.description), ("closed", isClosed ? "1" : nil)]
            + seen.map(\.rawValue).sorted().map { ("seen", $0) }
        return pairs.compactMap { name, value in value.map { name + "=" + $0.percentEncoded } }.joined(separator: "&")
    }
}
