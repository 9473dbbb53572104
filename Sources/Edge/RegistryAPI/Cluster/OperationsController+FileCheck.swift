import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// `/v1/cluster/file-check`: verifies the checksums in this node's files.
extension OperationsController {
    func fileCheck(_ call: APIRequest) throws -> Reply<API.FileCheck> { try fileCheck(starts: false, call) }

    func startFileCheck(_ call: APIRequest) throws -> Reply<API.FileCheck> {
        try fileCheck(starts: true, call)
    }

    private func fileCheck(starts: Bool, _ call: APIRequest) throws -> Reply<API.FileCheck> {
        let (report, damage) = try cluster.fileCheck(starts: starts, caller: try call.identifiedCaller())
        let state: API.ClusterJobState? = report.map { $0.isRunning ? .running : $0.problem == nil ? .done : .failed }
        return Reply {
            $0.node = Int(records.node)
            $0.state = state ?? .notStarted
            $0.files = report?.files ?? 0
            $0.checked = report?.checked ?? 0
            $0.damage = damage
            $0.problem = report?.problem
        }
    }
}
