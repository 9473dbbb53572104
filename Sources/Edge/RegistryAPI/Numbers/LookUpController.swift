import Formats
import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// `/v1/numbers/lookup`: looks up numbers in bulk.
struct LookUpController: Controller {
    let registry: Registry
    let configuration: APIConfiguration

    var routes: [Route] { [Route(API.v1.numbers.lookUp, lookUp)] }

    private func lookUp(_ call: APIRequest, _ body: Model<API.LookUp>) async throws -> Reply<API.LookUpReport> {
        let asOf = records.now
        let rows = try await LookUp.rows(
            body.expandRanges ? try configuration.expanded(body.numbers, limit: API.LookUp.maximumCount) : body.numbers,
            since: body.since,
            caller: try call.identifiedCaller(),
            numbers: numbers,
            configuration: configuration
        )
        return Reply {
            $0.items = rows.map(model)
            $0.asOf = asOf
        }
    }

    private func model(_ row: LookUp.Row) -> Model<API.LookUpRow> {
        Model {
            switch row.result {
            case .failure(let problem):
                $0.number = FieldError(field: "", value: row.text, rule: "").value
                $0.code = problem.code.rawValue
                $0.detail = problem.detail
            case .success(let finding):
                $0.number = finding.number.description
                $0.state = finding.state
                $0.ocn = finding.ocn
                $0.assignee = finding.ocn.flatMap(records.tables.company)
                $0.type = finding.type
                $0.obstacles = finding.obstacles.map { Problem(refused: $0).code.rawValue }
                $0.isDisconnected = finding.disconnected?.isDisconnected
                $0.disconnected = finding.disconnected
                guard let problem = finding.refusal.map({ Problem(refused: $0) }) else { return }
                $0.code = problem.code.rawValue
                $0.detail = problem.detail
                $0 = Model(unchecked: .object(($0.json.members ?? []) + problem.members))
            }
        }
    }
}
