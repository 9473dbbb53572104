import ArgumentParser
import NumberingLists

/// The options that say how to read a list of blocks, area codes or carriers.
struct ListColumnOptions: ParsableArguments, Sendable {
    @Option(
        help: ArgumentHelp(
            "Read a column as one that the list should have, as in 'Usage=status', or skip it with 'Name=ignore'. Can be repeated.",
            valueName: "name=field"
        )
    )
    var column: [String] = []

    @OptionGroup var encoding: EncodingOptions

    func validate() throws { _ = try MappingOptions.mapping(columns: column, encoding) }
}
