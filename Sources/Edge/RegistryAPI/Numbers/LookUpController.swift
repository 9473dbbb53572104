import Formats
import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// `/v1/numbers/lookup`: looks up numbers in bulk.
struct LookUpController: Controller {
    let registry: Registry
    let configuration: APIConfiguration

    var handlers: [Handler] { [Handler(API.v1.numbers.lookUp, lookUp)] }

    private func lookUp(_ call: APIRequest, _ body: Model<API.LookUp>) async throws -> Reply<API.LookUpReport> {
        let asOf = records.now
        let rows = try await LookUp.rows(
            body.expandRanges ? try configuration.expanded(body.numbers, limit: API.LookUp.maximumCount) : body.numbers,
            since: body.since,
            caller: try call.identifiedCaller(),
            numbers: numbers,
            configuration: configuration
        )
        guard !body.csv else { return table(rows, hasDate: body.since != nil) }
        return .written { writer in
            writer.beginObject()
            writer.name("items")
            writer.beginArray()
            for row in rows { write(row, to: &writer) }
            writer.endArray()
            writer.member("asOf", asOf)
            writer.endObject()
        }
    }

    private func table(_ rows: [LookUp.Row], hasDate: Bool) -> Reply<API.LookUpReport> {
        var csv = CSVWriter(capacity: 64 * rows.count)
        csv.write(API.LookUp.columns(hasDate: hasDate))
        for row in rows { csv.write(row.cells(hasDate: hasDate, records.tables)) }
        return Reply(csv, count: rows.count { (try? $0.result.get())?.state != nil })
    }

    /// Writes an `API.LookUpRow`. A model would take longer than the lookup itself.
    private func write(_ row: LookUp.Row, to writer: inout JSONWriter) {
        writer.beginObject()
        switch row.result {
        case .failure(let problem):
            writer.member("number", FieldError(field: "", value: row.text, rule: "").value)
            writer.member("code", problem.code.rawValue)
            writer.member("detail", problem.detail)
        case .success(let finding):
            writer.member("number", finding.number.description)
            writer.member("state", finding.state?.rawValue)
            writer.member("ocn", finding.ocn?.description)
            writer.member("assignee", finding.ocn.flatMap(records.tables.company))
            writer.member("type", finding.type?.rawValue)
            writer.member("obstacles", finding.obstacles.map { Problem(refused: $0).code.rawValue })
            if let answer = finding.disconnected {
                if let isDisconnected = answer.isDisconnected { writer.member("isDisconnected", isDisconnected) }
                writer.member("disconnected", answer.rawValue)
            }
            if let problem = finding.refusal.map({ Problem(refused: $0) }) {
                writer.member("code", problem.code.rawValue)
                writer.member("detail", problem.detail)
                problem.writeMembers(to: &writer)
            }
        }
        writer.endObject()
    }
}
