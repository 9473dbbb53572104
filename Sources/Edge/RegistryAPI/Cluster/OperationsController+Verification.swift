import Numbering
import Paxos
import Registry
import RegistryContract
import RegistryHTTP
import Replication

/// `/v1/cluster/verification`: compares the nodes' replicas and reports progress.
extension OperationsController {
    /// The maximum number of findings listed in a response. The totals also count the findings that are not listed.
    private static let namedFindings = 100

    func startVerification(_ call: APIRequest) throws -> Reply<API.Verification> {
        reply(try cluster.startAudit(caller: try call.identifiedCaller()))
    }

    func verification(_ call: APIRequest) throws -> Reply<API.Verification> {
        reply(try cluster.auditReport(caller: try call.identifiedCaller()))
    }

    private func reply(_ report: AuditReport?) -> Reply<API.Verification> {
        let (status, findings) = (records.status, report?.findings ?? [])
        return Reply {
            $0.job.node = Int(status.node.rawValue)
            $0.job.state = report == nil ? .notStarted : report?.isRunning == true ? .running : .done
            $0.checked = Int(report?.checked ?? 0)
            $0.job.atMost = Int(max(report?.checked ?? 0, status.feedPosition))
            $0.compared = (report?.compared ?? []).map { Int($0.rawValue) }
            $0.missing = (report?.missing ?? []).map { Int($0.rawValue) }
            $0.differences = findings.count
            $0.repaired = findings.count(where: \.isRepaired)
            $0.conflicts = findings.count { $0.difference.kind == .conflict && !$0.isRepaired }
            $0.findings = findings.prefix(Self.namedFindings).map(Self.model)
        }
    }

    private static func model(_ finding: AuditReport.Finding) -> Model<API.VerificationFinding> {
        Model {
            $0.key = finding.difference.key.text
            $0.peer = Int(finding.peer.rawValue)
            $0.kind = API.DifferenceKind(rawValue: finding.difference.kind.rawValue)
            $0.here = finding.difference.here.map { "\($0.ballot)" }
            $0.there = finding.difference.there.map { "\($0.ballot)" }
            $0.isRepaired = finding.isRepaired
        }
    }
}
