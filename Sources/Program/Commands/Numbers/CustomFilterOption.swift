import ArgumentParser

/// The option `--custom`. Keeping only the last of several would select more numbers than the user means.
struct CustomFilterOption: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "Include only numbers with this value in a custom field. A name alone means any value, and NAME:none means no value.",
            valueName: "field=value"
        )
    )
    private var custom: [String] = []

    var text: String? { custom.first }

    func validate() throws {
        guard custom.count <= 1 else { throw ValidationError("--custom can be given only once.") }
    }
}
