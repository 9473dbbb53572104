import ArgumentParser
import Formats
import Numbering
import NumberingLists
import RegistryContract

/// The fields that a number gets at the instant of its port.
struct PortRoutingOptions: ParsableArguments {
    static let title = "Routing from the instant of the port"
    private static let names = PortRouting.Changes.fields.map(\.name).joined(separator: ", ")

    @Option(help: ArgumentHelp("The LRN of the serving switch, if it isn't your default.", valueName: "number"))
    var lrn: String?

    @Option(
        name: .customLong("set"),
        help: ArgumentHelp(
            "Set a field, such as reachability=sip:sbc.example.net or cnam=\"JANE DOE\". Can be repeated. "
                + "The fields are \(PortRoutingOptions.names).",
            valueName: "field=value"
        )
    )
    var assignments: [String] = []

    @Option(help: ArgumentHelp("Remove a value that was given earlier. Can be repeated.", valueName: "field"))
    var clear: [String] = []

    var isEmpty: Bool { lrn == nil && assignments.isEmpty && clear.isEmpty }

    /// Checks the values here, so that a typo is reported before the user is asked for a PIN.
    func validate() throws {
        var values = Dictionary(uniqueKeysWithValues: try values().map { ($0.key.name, $0.value) })
        // Only the number's plan can tell whether these digits are a routing prefix or a national number.
        if values[NumberField.routingNumber.name]?.wholeMatch(of: /(\+\d+ ?)?[A-Fa-f]?[\d ().\-]{3,}/) != nil {
            values[NumberField.routingNumber.name] = nil
        }
        do throws(FieldError) {
            _ = try PortRouting.Changes(try NumberChanges(anywhere: values))
        } catch {
            throw ValidationError(error.sentence + ".")
        }
    }

    /// Returns `nil` if no option was given.
    func model() throws -> Model<API.PortRoutingDraft>? { isEmpty ? nil : Model(routing: try values()) }

    private func values() throws -> [NumberField: String] {
        var pairs = try assignments.map({ try FieldOptions.sides($0) }) + clear.map { (name: $0, value: "") }
        if let lrn { pairs.append((name: NumberField.routingNumber.name, value: lrn)) }
        var values: [NumberField: String] = [:]
        for (name, value) in pairs {
            guard let field = name == "lrn" ? NumberField.routingNumber : NumberField(anySpelling: name),
                PortRouting.Changes.fields.contains(field)
            else { throw ValidationError("A port can't set '\(name)'. The fields are \(Self.names).") }
            guard values.updateValue(value, forKey: field) == nil else {
                throw ValidationError("Specify \(field.name) only once.")
            }
        }
        return values
    }
}

extension Model<API.PortRoutingDraft> {
    /// An empty text clears its field.
    init(routing values: [NumberField: String]) {
        let members = PortRouting.Changes.fields.compactMap { field in
            values[field].map { JSONValue.Member(field.name, $0.isEmpty ? .null : .string($0)) }
        }
        self.init(unchecked: .object(members))
    }
}

extension Model<API.PlannedRouting> {
    /// The fields that are set, written as options and files take them.
    var texts: [JSONValue.Member] {
        let addresses = self.reachability?.map { "\($0.order) \($0.preference) \($0.service) \($0.uri)" }
        let texts: [String?] = [
            self[text: \.routingNumber], addresses?.joined(separator: " | "), self.cnam, self.customer,
        ]
        return zip(PortRouting.Changes.fields, texts).compactMap { field, text in
            text.map { JSONValue.Member(field.name, .string($0)) }
        }
    }

    /// The same, named for a record that has other fields too.
    var flattened: [JSONValue.Member] { texts.map { JSONValue.Member("routing." + $0.name, $0.value) } }
}
