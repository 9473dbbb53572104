import ArgumentParser
import Formats
import Numbering
import RegistryClient

/// Values for the fields of a number.
struct FieldOptions: ParsableArguments {
    @Option(
        name: .customLong("set"),
        help: ArgumentHelp(
            "Set a field, such as cnam=\"JANE DOE\". Can be repeated. The fields are "
                + FieldOptions.names.joined(separator: ", ") + " and those in `e164 field list`.",
            valueName: "field=value"
        )
    )
    var assignments: [String] = []

    /// The fields that `--set` accepts. The certificate is excluded because it is read from a file.
    private static let names = NumberField.settableNames.filter { $0 != NumberField.certificate.name }

    /// Parses the assignments into JSON members.
    func members() throws -> [JSONValue.Member] {
        try assignments.map { try Self.sides($0) }.map { JSONValue.Member($0.name, .string($0.value)) }
    }

    /// Splits the value of an option such as `--set`. `form` describes it in the error.
    static func sides(_ text: String, form: String = "field=value") throws -> (name: String, value: String) {
        let parts = text.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
        guard parts.count == 2, !parts[0].isEmpty else {
            throw ValidationError("'\(text)' is not in the form \(form).")
        }
        return (String(parts[0]), String(parts[1]))
    }

    func validate() throws {
        _ = try members()
    }
}
