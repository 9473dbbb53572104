import ArgumentParser
import Numbering
import NumberingLists
import RegistryContract

/// Options that name the encoding of another system's file, and map its columns, status values and line types.
struct MappingOptions: ParsableArguments, Sendable {
    @Option(
        help: ArgumentHelp(
            "Read a column as a field, such as 'Line Usage=state', or skip it with 'Name=ignore'. Can be repeated.",
            valueName: "name=field"
        )
    )
    var column: [String] = []

    @Option(
        help: ArgumentHelp(
            "Read a status value as a state, such as 'W=assigned', or skip its rows with 'D=skip'. Can be repeated.",
            valueName: "value=state"
        )
    )
    var status: [String] = []

    @Option(
        help: ArgumentHelp(
            "Read a value as a line type, such as 'Centrex=landline', or as blank with 'Other=none'. Can be repeated.",
            valueName: "value=type"
        )
    )
    var lineType: [String] = []

    @OptionGroup var encoding: EncodingOptions

    /// Returns an import with these options.
    func run(_ kind: ImportKind, path: String, _ options: ImportRunOptions) -> ImportRun {
        var run = ImportRun(kind, path: path, options, columns: column, encoding)
        (run.query.statuses, run.query.lineTypes) = (ImportRun.list(status), ImportRun.list(lineType))
        return run
    }

    static func mapping(columns: [String], states: [String] = [], lineTypes: [String] = [], _ encoding: EncodingOptions)
        throws -> ColumnMapping
    {
        do {
            var mapping = try ColumnMapping(columns: columns, states: states, lineTypes: lineTypes)
            mapping.encoding = encoding.name
            return mapping
        } catch {
            throw ValidationError("--\(error.sentence)")
        }
    }

    func validate() throws { _ = try Self.mapping(columns: column, states: status, lineTypes: lineType, encoding) }
}
