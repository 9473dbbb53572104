import ArgumentParser
import RegistryClient

/// `e164 number`.
struct NumberCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "number",
        abstract: "Find, allocate, update and release phone numbers.",
        subcommands: [
            NumberShow.self, NumberRoute.self, NumberLookUp.self, Former<Word.LookUp, NumberLookUp>.self,
            NumberFind.self, NumberList.self, NumberAllocate.self,
            NumberUpdate.self, NumberReserve.self, NumberRelease.self, NumberReclaim.self, NumberSuspend.self,
            NumberResume.self,
            NumberLock.self, NumberUnlock.self, NumberIntermediate.self, NumberAdministrative.self,
            NumberQuarantine.self, NumberHistory.self, NumberImportCommand.self, NumberMigrate.self,
            Former<Word.Migration, NumberMigrate>.self, NumberExport.self,
        ]
    )

    /// The columns of number lists.
    static let columns = ["number", "state", "ocn", "assignee", "cnam", "type", "version", "updated_at", "customer"]

    /// Parses the value of `--fields`.
    @Sendable static func fields(named text: String) throws -> [String] {
        let names = text.split(separator: ",").map(String.init)
        let unknown = names.filter { !NumberTable.columns.contains($0) }
        guard unknown.isEmpty else {
            throw ValidationError(
                "Unknown field in --fields: \(unknown.joined(separator: ", ")). "
                    + "The fields are \(NumberTable.columns.joined(separator: ", "))."
            )
        }
        return names
    }
}
