extension String {
    /// Describes a tab or no-break space, which looks like a space but is not one in YAML.
    package var falseSpaceInYAML: String? {
        for (index, line) in split(omittingEmptySubsequences: false, whereSeparator: \.isNewline).enumerated() {
            if line.drop(while: { $0 == " " }).first == "\t" {
                return "line \(index + 1) begins with a tab: indent it with spaces"
            }
            if line.prefix(while: { $0 != "#" }).contains("\u{A0}") {
                return "line \(index + 1) has a no-break space: replace it with a regular space"
            }
        }
        return nil
    }
}
