import ArgumentParser
import RegistryContract

/// Selects an order's numbers from a carrier's inventory. `--area-code`, `--block` and `--ocn` also narrow the
/// selection.
struct HeldNumbersOptions: ParsableArguments {
    @Flag(help: "Select all of the carrier's numbers.")
    var all = false

    @Option(help: ArgumentHelp("Select numbers in this state, such as assigned.", valueName: "state"))
    var state: String?

    @Option(help: ArgumentHelp("Select numbers of this type, such as mobile.", valueName: "type"))
    var type: String?

    @Option(help: ArgumentHelp("Select numbers that match this search text.", valueName: "text"))
    var text: String?

    @Option(help: ArgumentHelp("Select numbers with this carrier-assigned reference.", valueName: "id"))
    var reference: String?

    @Option(help: ArgumentHelp("Select the numbers of the customer with this ID or reference.", valueName: "customer"))
    var customer: String?

    @Option(help: ArgumentHelp("Select numbers that have exactly this tag.", valueName: "tag"))
    var tag: String?

    @Option(help: ArgumentHelp("Select the numbers that the order with this ID released.", valueName: "id"))
    var releasedBy: String?

    @OptionGroup var custom: CustomFilterOption

    var isGiven: Bool { all || filters != Model() }

    var filters: Model<API.NumberFilters> {
        Model {
            $0[text: \.state] = state
            $0[text: \.type] = type
            $0.text = text
            $0.reference = reference
            $0.customer = customer
            $0.tag = tag
            $0.releasedBy = releasedBy
            $0.custom = custom.text
        }
    }
}
