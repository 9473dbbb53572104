import Numbering
import Registry
import RegistryHTTP
import Synchronization

/// The country whose words and features a page has: the home country, until the page turns out to be about another.
final class PageCountry: Sendable {
    /// The country of the request that is being handled, for texts that are built without the request at hand.
    @TaskLocal static var current = PageCountry(NumberingPolicy())

    let policy: NumberingPolicy
    private let state: Mutex<(code: UInt16?, number: TelephoneNumber?, reading: NationalReading?)> = Mutex(
        (nil, nil, nil)
    )

    init(_ policy: NumberingPolicy) { self.policy = policy }

    static var pin: String { current.pin }

    /// Returns one of the console's own texts in the terms of the page's country.
    static func terms(_ text: String) -> String {
        current.plan.has(.americanTerms) ? text : NeutralTerms.applied(to: text)
    }

    var home: NumberingPlan { policy.customs(of: policy.homePlan?.code) }
    private var code: UInt16 { state.withLock { $0.code } ?? home.code }
    var plan: NumberingPlan { policy.customs(of: code) }
    var number: TelephoneNumber? { state.withLock { $0.number?.callingCode == $0.code ? $0.number : nil } }
    private var pin: String { plan.pinWord(of: number) }
    var hasSeveral: Bool { policy.plans.count > 1 }

    /// How the form's numbers without a country code were read, if it had any.
    var reading: NationalReading? {
        get { state.withLock { $0.reading } }
        set { state.withLock { $0.reading = newValue } }
    }

    /// Whether a number is written in the home country's one notation, which needs no library.
    func hasFixedNotation(_ number: TelephoneNumber) -> Bool {
        home.has(.fixedNotation) && number.callingCode == home.code
    }

    /// Makes the page one about a country.
    func follow(_ code: UInt16?) {
        guard let code else { return }
        state.withLock { $0.code = code }
    }

    /// Makes the page one about a number's country and kind.
    func follow(number: TelephoneNumber?) {
        guard let number else { return }
        state.withLock { ($0.code, $0.number) = (number.callingCode, number) }
    }

    /// Whether the country has a use for a field.
    func uses(_ field: NumberField) -> Bool {
        plan.has(.americanTerms) || field != .altSPID && field.plain?.isAmerican != true
    }

    /// Rewords one of the console's own texts. It must not contain anything that a user entered.
    func reworded(_ text: String) -> String {
        let plan = plan
        let reworded = Self.terms(text).replacing("PIN", with: pin).replacing("ZIP code", with: plan.postalCodeWord)
        return text.first?.isUppercase == true ? reworded.capitalizedFirst : reworded
    }

    /// The values that templates have under `local`.
    func display(porting: PortingPolicy, chosen: String?) -> Display {
        let plan = plan
        let porting = porting.following(plan, for: number)
        let days = { (count: Int) in (1...5).contains(count) ? Self.counts[count - 1] : "\(count)" }
        let period = { (count: Int) in days(count) + (count == 1 ? " business day" : " business days") }
        let countries = policy.plans.map { ($0.country, $0.title) }
        return [
            "pin": pin, "hasAmericanTerms": plan.has(.americanTerms), "postalCode": plan.postalCodeWord,
            "code": "\(code)",
            "hint": PageHints.hints(code: code, plan: plan), "hasPlaces": plan.has(.places),
            "hasCOCodes": plan.has(.coCodes), "hasFCCRules": plan.has(.fccRules), "hasPool": plan.hasOpenPool,
            "hasSeveral": hasSeveral, "homeHasPlaces": home.has(.places), "hasMask": home.has(.fixedNotation),
            "reading": reading?.warning ?? "",
            "countries": Choices.display(countries, chosen: plan.country),
            "filter": Choices.display([("", "All countries")] + countries, chosen: chosen),
            "responsePeriod": period(porting.responseDays), "otherPeriod": period(porting.otherDays),
            "simpleDays": days(porting.simpleDays), "simplePeriod": period(porting.simpleDays),
        ]
    }

    private static let counts = ["one", "two", "three", "four", "five"]
}

extension PageRequest {
    /// Reads the `country` field, and makes the page one about that country.
    @discardableResult
    func chooseCountry(_ values: FormValues) throws(Explanation) -> NumberingPlan? {
        let plan = try values.read("country", "must be selected from the list", country.policy.plans.named)
        country.follow(plan?.code)
        return plan
    }

    func areaCode(_ values: FormValues, _ name: String = "areaCode") throws -> AreaCode? {
        let rule =
            country.hasSeveral
            ? "must have a country code and a hyphen, such as 44-20 or 1-212" : "must be three digits, such as 212"
        let areaCode = try values.read(name, rule) { country.areaCode($0) }
        try country.policy.requireNoTrunkPrefix(in: areaCode, field: name)
        return areaCode
    }
}

extension AreaCode {
    /// The area code for a link, which must not depend on the country of the page that it leads to.
    var linked: String { PageCountry.current.hasSeveral ? description : written }
}

extension Role {
    var label: String { self == .ocnManager && !PageCountry.current.plan.has(.americanTerms) ? "manager" : words }
}
