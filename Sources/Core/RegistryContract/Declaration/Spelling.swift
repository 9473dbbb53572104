/// Requests accept the American spelling of every name, value and path that was released in a British one.
package enum Spelling {
    /// The American spellings by the released ones. `SpellingTests` fails if a request has one that is not listed.
    package static let american: [String: String] = [
        "authorisedOn": "authorizedOn", "rateCentre": "rateCenter",
        "not-authorised": "not-authorized", "/v1/reports/utilisation": "/v1/reports/utilization",
    ]

    /// Returns the case that a request names in either spelling.
    static func choice<Choice: RawRepresentable<String>>(named text: String) -> Choice? {
        Choice(rawValue: text) ?? american.first { $0.value == text }.flatMap { Choice(rawValue: $0.key) }
    }
}
