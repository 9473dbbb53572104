/// The names that commands had in earlier releases, which scripts still use.
///
/// The names are replaced before parsing, because the parser's own aliases would appear in the help.
enum FormerCommands {
    private static let presentNames: [[String]: [String]] = [
        ["account", "edit"]: ["account", "update"],
        ["account", "forget-identity"]: ["account", "remove-identity"],
        ["area", "edit"]: ["area", "update"],
        ["block", "add"]: ["block", "grant"],
        ["block", "edit"]: ["block", "transfer"],
        ["block", "refuse"]: ["block", "request", "reject"],
        ["contact", "set"]: ["contact", "update"],
        ["customer", "edit"]: ["customer", "update"],
        ["hook", "edit"]: ["hook", "update"],
        ["key", "edit"]: ["key", "update"],
        ["number", "look-up"]: ["number", "lookup"],
        ["number", "take-over"]: ["number", "migrate"],
        ["ocn", "edit"]: ["ocn", "update"],
        ["ocn", "identity-provider", "set"]: ["ocn", "identity-provider", "update"],
        ["policy", "set"]: ["policy", "update"],
        ["port", "hand-over"]: ["port", "transfer"],
        ["port", "order", "move"]: ["port", "order", "reschedule"],
        ["port", "reversal", "decline"]: ["port", "reversal", "reject"],
        ["port", "reversal", "withdraw"]: ["port", "reversal", "cancel"],
        ["report", "utilisation"]: ["report", "utilization"],
    ]

    /// Returns the command line with a former command name replaced by the present one.
    static func renaming(_ words: [String]) -> [String] {
        if words.first == "help" { return ["help"] + renaming(Array(words.dropFirst())) }
        guard let (former, present) = presentNames.first(where: { words.starts(with: $0.key) }) else { return words }
        return present + words.dropFirst(former.count)
    }
}
