import ArgumentParser
import Commands
import Node
import Registry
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
                bar.show(count: Int(count), countHere: Int(count), fraction: Double(count) / Double(atMost))
            }
        } catch {
            Terminal.complain("\(error)")
            throw ExitStatus.refused.code
        }
        let report = backup.report
        try show(
            Model {
                $0.job.node = backup.node
                $0.job.state = .done
                $0.job.atMost = Int(report.registers)
                $0.file = report.file
                $0.records = Int(report.registers)
                $0.versions = Int(report.versions)
                $0.missingVersions = Int(report.missingVersions)
                $0.bytes = Int(report.bytes)
                $0.digest = report.digest
                $0.problem = nil
            }
        )
        warn(about: backup)
    }

    private func warn(about backup: SurvivorBackup) {
        Terminal.say(
            """
            The node last stored a change at \(backup.lastChange), going by its files' times. Anything that the other nodes \
            decided later is missing, and so may be what they decided without it shortly before.
            """
        )
        if backup.unread > 0 {
            let count = ProgressText.grouped(Int(backup.unread))
            Terminal.say("Changes at a peer that it had yet to compare, and may lack: \(count).")
        }
        if backup.hasLostWrites {
            Terminal.say("This store had lost writes, so older changes may be missing too. Prefer another node's.")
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
