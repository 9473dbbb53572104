import ArgumentParser

/// The commands that ask a cluster over HTTP, in the groups that `e164 help` shows them in.
package enum ClientCommands {
    package static let groups: [CommandGroup] = [
        CommandGroup(
            name: "Numbers",
            subcommands: [
                NumberCommand.self, PortCommand.self, ContactCommand.self, CustomerCommand.self, OrderCommand.self,
                BlockCommand.self,
            ]
        ),
        CommandGroup(name: "Look back", subcommands: [ReportCommand.self, ChangesCommand.self]),
        CommandGroup(
            name: "Administration",
            subcommands: [
                OCNCommand.self, AreaCommand.self, AccountCommand.self, KeyCommand.self, HookCommand.self,
                MessageCommand.self, EraseCommand.self,
            ]
        ),
        CommandGroup(
            name: "Who you are",
            subcommands: [LoginCommand.self, LogoutCommand.self, WhoAmICommand.self]
        ),
    ]
}
