import ArgumentParser
import RegistryClient

/// `e164 number`.
struct NumberCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "number",
        abstract: "Find, allocate, update and release phone numbers.",
        subcommands: [
            NumberShow.self, NumberRoute.self, NumberLookUp.self,
            NumberFind.self, NumberList.self, NumberAllocate.self,
            NumberUpdate.self, NumberReserve.self, NumberRelease.self, NumberReclaim.self, NumberSuspend.self,
            NumberResume.self,
            NumberLock.self, NumberUnlock.self, NumberIntermediate.self, NumberAdministrative.self,
            NumberQuarantine.self, NumberHistory.self, NumberImportCommand.self, NumberMigrate.self,
            NumberExport.self,
        ]
    )

    /// The columns of number lists.
    static let columns = ["number", "state", "ocn", "assignee", "cnam", "type", "version", "updated_at", "customer"]
}
