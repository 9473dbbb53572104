import ArgumentParser
import Commands

/// `e164 cluster`.
struct ClusterCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "cluster",
        abstract: "Create and manage a cluster.",
        subcommands: [
            ClusterCreate.self, ClusterStatus.self, ClusterAdd.self, ClusterReplace.self, ClusterPromote.self,
            ClusterRemove.self, ClusterJoin.self, ClusterAdmit.self, ClusterVerify.self, ClusterFork.self,
            ClusterBackup.self, ClusterRestore.self,
            ClusterCertificateCommand.self, ClusterRecoverAccess.self,
        ]
    )
}
