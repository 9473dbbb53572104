/// How people in one country dial and write numbers.
struct DialingRules: Sendable {
    static let keys = ["exitCodes", "rewrites", "usual", "withoutTrunkPrefix"]

    /// All of the rules, as a plan states them.
    let document: PlanValue
    let trunkPrefix: String?
    private let exitCodes: [DialPattern]
    private let rewrites: [DialPattern]
    private let usual: [DialPattern]
    private let withoutTrunkPrefix: [DialPattern]

    /// Reads a plan's rules, and takes those that it leaves out from `defaults`.
    init(_ stated: PlanReader?, defaults: @autoclosure () -> PlanValue, trunkPrefix: String?) throws(PlanError) {
        try stated?.limited(to: Self.keys)
        let lists = Self.keys.map { stated?[$0] ?? PlanReader(value: defaults()[$0] ?? []) }
        document = .map(zip(Self.keys, lists).map { PlanValue.Member($0, $1.value) })
        self.trunkPrefix = trunkPrefix
        exitCodes = try lists[0].all(#"must be digits, such as "00" or "001[14]""#) { DialPattern("(\($0))*") }
        rewrites = try lists[1].all(DialPattern.rule, DialPattern.init)
        usual = try lists[2].all(DialPattern.rule, DialPattern.init)
        withoutTrunkPrefix = try lists[3].all(DialPattern.rule, DialPattern.init)
    }

    /// Returns what follows each exit code that the digits start with.
    func afterExitCodes(_ digits: String) -> [String] {
        let found = exitCodes.compactMap { $0.rewriting(digits) }
        // Most of the world writes 00, so it is understood wherever it means nothing else.
        return found.isEmpty && digits.hasPrefix("00") ? [String(digits.dropFirst(2))] : found
    }

    func afterTrunkPrefix(_ digits: String) -> String? {
        trunkPrefix.flatMap { digits.hasPrefix($0) ? String(digits.dropFirst($0.count)) : nil }
    }

    func rewritten(_ digits: String) -> [String] { rewrites.compactMap { $0.rewriting(digits) } }

    /// Whether numbers like this one are known to be in use, which decides between two readings of a text.
    func isUsual(_ digits: String) -> Bool { usual.isEmpty || usual.contains { $0.matches(digits) } }

    /// Whether any numbers with this start and length are known to be in use.
    func isUsual(_ start: String, length: Int) -> Bool { usual.contains { $0.matches(start, length: length) } }

    /// Whether people put the trunk prefix before this number.
    func needsTrunkPrefix(_ digits: String) -> Bool {
        trunkPrefix != nil && !withoutTrunkPrefix.contains { $0.matches(digits) }
    }
}
