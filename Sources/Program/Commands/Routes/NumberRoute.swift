import Algorithms
import ArgumentParser
import Numbering
import RegistryClient
import RegistryContract

/// `e164 number route`.
struct NumberRoute: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "route",
        abstract: "Show where calls to a number go.",
        discussion: """
            The route is read from a single node, and is the one that a switch gets: first the number's SIP addresses, \
            which need the scope readRoutes, and then its LRN. `lrnSource` says whether that is the number's own, \
            or else its block's, or else the carrier's default. If the registry does not list a number as in use, `ocn` \
            is empty and calls are routed by its thousands-block or CO code.

            Examples:
              e164 number route +12125550123
              e164 number route +12125550123 +12125550124 --format csv
            """
    )

    @Argument(help: ArgumentHelp(NumberArguments.help))
    var numbers: [String]

    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    /// Scripts rely on the columns of a CSV file.
    private var columns: [String] {
        ["number", "ocn", "isPorted", "routingNumber", "routedBy", "blockHolder"]
            + (output.format == .csv ? ["lrn"] : ["sipAddresses", "lrnSource", "lrn"])
    }

    func run() async throws {
        let numbers = try NumberArguments.expanded(numbers)
        try await client.run { client in
            let printer = RecordPrinter("number", columns: columns, output)
            var isOld = false
            defer {
                if isOld {
                    Terminal.say("Warning: This node's routes may be old. Ask another node, or run e164 doctor.")
                }
            }
            if numbers.count == 1 {
                var route = try await client.v1.routes.show(numbers[0])
                isOld = route.isCurrent == false
                if output.format != .json { route.isCurrent = nil }
                if output.format == .csv { (route.sipAddresses, route.lrnSource) = (nil, nil) }
                return printer.show(route)
            }
            try await printer.list { body in
                for texts in numbers.chunks(ofCount: Numbering.NumberRoute.listSize) {
                    let routes = try await client.v1.routes.lookUp { $0.numbers = Array(texts) }
                    if routes.isCurrent == false { isOld = true }
                    try body(routes.items.map(\.json))
                }
            }
        }
    }
}
