import ArgumentParser
import Commands
import Formats
import Node
import RegistryClient
import RegistryContract

/// `e164 cluster backup --from`.
extension ClusterBackup {
    private static let namedRecords = 100

    func rescue(_ directory: String, to file: String) throws {
        let backup: SurvivorBackup
        do {
            var bar = ProgressBar(noun: "records")
            defer { bar.end() }
            backup = try SurvivorBackup(of: directory, to: file) { count, atMost in
                bar.show(count: Int(count), fraction: Double(count) / Double(atMost))
            }
        } catch {
            throw ExitStatus.refused.error("\(error)")
        }
        let report = backup.report
        try show(
            Model {
                $0.job.node = backup.node
                $0.job.state = .done
                $0.job.atMost = report.registers
                $0.file = backup.file
                $0.records = report.registers
                $0.versions = report.versions
                $0.missingVersions = report.missingVersions
                $0.bytes = report.bytes
                $0.digest = report.digest
                $0.problem = nil
            }
        )
        warn(about: backup)
    }

    private func warn(about backup: SurvivorBackup) {
        Terminal.say(
            """
            The node stored its last change at \(backup.lastChange), or earlier if its files were copied. Any later \
            change is missing. Earlier ones may also be missing if the node was behind or cut off.
            """
        )
        if backup.unread > 0 {
            let count = ProgressText.grouped(Int(backup.unread))
            Terminal.say(
                "The node had yet to compare \(count) of a peer's changes with its own. They may be missing, "
                    + "so check recent port orders and mergers."
            )
        }
        if backup.isIncomplete {
            Terminal.say(
                "The node had lost writes or was not a voter, so much more may be missing. Prefer another node's disk."
            )
        }
        guard !backup.undecided.isEmpty else { return }
        Terminal.say(
            "The node didn't know whether these records' last changes were committed. The backup includes them:"
        )
        for name in backup.undecided.prefix(Self.namedRecords) { Terminal.say("  " + name) }
        if backup.undecided.count > Self.namedRecords {
            Terminal.say("  and \(backup.undecided.count - Self.namedRecords) more")
        }
    }
}
