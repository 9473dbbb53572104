import ArgumentParser
import Formats
import RegistryClient
import RegistryContract

/// `e164 block grant`.
struct BlockGrant: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "grant",
        abstract: "Assign an unassigned block to a carrier.",
        discussion: """
            If other carriers already hold numbers in the block, they keep those numbers, and the command lists them.

            Examples:
              e164 block grant 212-736-1 --ocn 9104
              e164 block grant 212-736-1 --request 7K4M2XQD1A
            """
    )

    @Argument(help: BlockCommand.help)
    var block: String

    @Option(help: ArgumentHelp("The carrier that receives the block.", valueName: "ocn"))
    var ocn: String?

    @Option(
        name: .customLong("request"),
        help: ArgumentHelp("The block request to fulfill. Use this option instead of --ocn.", valueName: "id")
    )
    var answered: String?

    @Option(help: ArgumentHelp("With --request, the block's rate center, such as \"SEATTLE, WA\".", valueName: "name"))
    var rateCenter: String?

    @OptionGroup var options: ChangeOptions

    func validate() throws {
        guard rateCenter == nil || answered != nil else { throw ValidationError("--rate-center requires --request.") }
        guard (ocn == nil) != (answered == nil) else { throw ValidationError("Specify either --ocn or --request.") }
        guard answered == nil || !options.dryRun.isOn else {
            throw ValidationError(
                """
                --dry-run requires --ocn, because fulfilling a block request takes two separate changes, which a dry \
                run can't preview.
                """
            )
        }
    }

    func run() async throws {
        try await options.run { client in
            guard let ocn else {
                let record = try await client.v1.blockRequests.grant(answered ?? "", id: options.request.id) {
                    $0[text: \.block] = block
                    $0.rateCenter = rateCenter
                }
                return RecordPrinter("id", columns: BlockRequestCommand.columns, options.output).show(record)
            }
            let record = try await options.send(client.v1.blocks.grant, ()) {
                $0[text: \.block] = block
                $0[text: \.ocn] = ocn
            }
            RecordPrinter("block", columns: BlockCommand.columns, options.output)
                .show(options.output.format == .table ? Self.shortened(record, block) : record)
        }
    }

    /// Shortens the list of a block's contaminated (already in use) numbers to fit one table row. The full list can
    /// have 1,000 entries. The row shows the count, the first few numbers, and the command that lists them all.
    private static func shortened(_ record: Model<API.Block>, _ block: String) -> Model<API.Block> {
        guard let numbers = record.contaminated, numbers.count > 3 else { return record }
        let count = ProgressText.grouped(numbers.count) + (record.isContaminatedTruncated == true ? " or more" : "")
        let first = numbers.prefix(3).map { "\($0)" }.joined(separator: ", ")
        var shortened = record
        shortened[text: \.contaminated] = "\(count), including \(first): see e164 number list --block \(block)"
        return shortened
    }
}
