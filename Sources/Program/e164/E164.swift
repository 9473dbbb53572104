import ArgumentParser
import Bench
import Commands
import Node
import Server

/// The program, which includes the node and all client and administration commands.
@main
struct E164: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "e164",
        abstract: "A decentralized telephone number registry.",
        discussion: """
            Commands print their results to standard output and all other messages to standard error.

            Exit status: 0 success; 1 rejected or not found; 2 outcome unknown (retry with the same --request-id); 64 \
            invalid usage; 69 no node available; 70 internal error; 77 permission denied.
            """,
        version: NodeService.version + (BuildKind.isOptimized ? "" : " (not optimized)"),
        groupedSubcommands: [CommandGroup(name: "Getting started", subcommands: [Demo.self, SimulateCommand.self])]
            + ClientCommands.groups(company: CompanyCommand.self)
            + [
                CommandGroup(
                    name: "Operations",
                    subcommands: [
                        NodeCommand.self, RouteServerCommand.self, ClusterCommand.self, DoctorCommand.self,
                        BenchCommand.self,
                    ]
                )
            ]
    )

    static func main() async {
        ThreadPolicy.acceptPriorities()
        Allocator.releaseInBackground()
        do {
            let words = try CommandWords.read()
            if let misspelled = MisspelledCommand.find(in: words, of: Self.self) {
                throw UsageProblem(misspelled.sentence)
            }
            await execute(words)
        } catch {
            Terminal.complain("\(error)")
            exit(withError: ExitStatus.usage.code)
        }
    }
}
