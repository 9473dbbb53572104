import ArgumentParser

/// The commands that call a cluster's HTTP API, grouped as in `e164 help`.
package enum ClientCommands {
    /// The program supplies `company`, because one of its subcommands writes a node's files.
    package static func groups(company: any ParsableCommand.Type) -> [CommandGroup] {
        [
            CommandGroup(
                name: "Numbers",
                subcommands: [
                    NumberCommand.self, PortCommand.self, ContactCommand.self, CustomerCommand.self, OrderCommand.self,
                    BlockCommand.self, FieldCommand.self,
                ]
            ),
            CommandGroup(
                name: "History and reports",
                subcommands: [LogCommand.self, ReportCommand.self, ChangesCommand.self]
            ),
            CommandGroup(
                name: "Administration",
                subcommands: [
                    OCNCommand.self, MergerCommand.self, CountryCommand.self, AreaCommand.self, AccountCommand.self,
                    KeyCommand.self,
                    HookCommand.self,
                    MessageCommand.self, EraseCommand.self, PolicyCommand.self, company, ProposalCommand.self,
                ]
            ),
            CommandGroup(
                name: "Authentication",
                subcommands: [LoginCommand.self, LogoutCommand.self, WhoAmICommand.self]
            ),
        ]
    }
}
