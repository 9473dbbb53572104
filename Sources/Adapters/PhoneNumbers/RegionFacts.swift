import CPhoneNumber

/// What libphonenumber knows about a country's numbers as a whole.
public struct RegionFacts: Hashable, Sendable {
    public let name: String
    public let code: Int
    public let trunkPrefix: String?
    /// The counts of digits that can follow the country code, in ascending order.
    public let lengths: [Int]

    /// Returns `nil` unless `region` is an ISO 3166 code that libphonenumber knows, such as `ES`.
    public init?(_ region: String) {
        code = Int(cphone_country_code(region))
        var text = [UInt8](repeating: 0, count: cphone_result_capacity)
        guard code != 0, cphone_describe_region(region, &text, text.count) == cphone_status_ok else { return nil }
        let lines = String(decoding: text.prefix { $0 != 0 }, as: UTF8.self).split(separator: "\n").map(String.init)
        (name, trunkPrefix) = (lines.first ?? region, lines.dropFirst().first)
        let bits = cphone_lengths(Int32(code))
        lengths = (4...15 - "\(code)".count).filter { bits >> UInt32($0) & 1 == 1 }
    }
}
