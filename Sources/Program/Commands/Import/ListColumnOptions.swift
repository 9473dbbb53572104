import ArgumentParser
import NumberingLists

/// The option that maps the columns of a list of blocks, area codes or carriers.
struct ListColumnOptions: ParsableArguments, Sendable {
    @Option(
        help: ArgumentHelp(
            "Read a column as one that the list should have, as in 'Usage=status', or skip it with 'Name=ignore'. Can be repeated.",
            valueName: "name=field"
        )
    )
    var column: [String] = []

    func mapping() throws -> ColumnMapping { try MappingOptions.mapping(columns: column, states: []) }

    func validate() throws { _ = try mapping() }
}
