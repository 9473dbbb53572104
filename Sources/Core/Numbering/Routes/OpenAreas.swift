/// The prefixes of numbers in open area codes. This type remains only because its name was released.
@available(*, deprecated, message: "Numbers in closed area codes can be in use too.")
public struct OpenAreas: Sendable {
    /// The open area codes, each preceded by its country code.
    private var codes: Set<UInt64> = []
    /// All shorter prefixes of the values in `codes`.
    private var beginnings: Set<UInt64> = []

    public init(_ openCodes: [AreaCode]) {
        for code in openCodes {
            guard var value = UInt64("\(code.countryCode)" + code.digits) else { continue }
            codes.insert(value)
            while value >= 10 {
                value /= 10
                beginnings.insert(value)
            }
        }
    }

    /// Whether the digits are a prefix of an open area code, or start with an open area code.
    public func contains(_ digits: TelephoneNumber) -> Bool {
        guard !beginnings.contains(digits.value) else { return true }
        var value = digits.value
        while value > 0 {
            if codes.contains(value) { return true }
            value /= 10
        }
        return false
    }
}
