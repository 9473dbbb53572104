import Numbering
import Paxos
import Registry
import RegistryContract
import RegistryHTTP
import Replication

/// `/v1/cluster/backup`: writes the committed records to a file on this node and reports progress.
///
/// The API does not serve the file. A backup contains the hashes of all secrets, so reading one requires access to the
/// machine.
extension OperationsController {
    func startBackup(_ call: APIRequest) throws -> Reply<API.Backup> {
        reply(try cluster.startBackup(caller: try call.identifiedCaller()))
    }

    func backup(_ call: APIRequest) throws -> Reply<API.Backup> {
        reply(try cluster.backupReport(caller: try call.identifiedCaller()))
    }

    private func reply(_ report: BackupReport?) -> Reply<API.Backup> {
        let status = records.status
        return Reply {
            $0.job.node = Int(status.node.rawValue)
            $0.job.state = report.flatMap { API.ClusterJobState(rawValue: $0.state.rawValue) } ?? .notStarted
            $0.file = report?.file
            $0.records = Int(report?.registers ?? 0)
            $0.job.atMost = Int(max(report?.registers ?? 0, status.feedPosition))
            $0.versions = Int(report?.versions ?? 0)
            $0.missingVersions = Int(report?.missingVersions ?? 0)
            $0.bytes = Int(report?.bytes ?? 0)
            $0.digest = report?.digest
            $0.problem = report?.problem
        }
    }
}
