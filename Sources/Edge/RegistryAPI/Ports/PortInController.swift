import HTTPTypes
import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// `/v1/port-ins`: ports a list of numbers from any carriers.
struct PortInController: Controller {
    let registry: Registry
    let configuration: APIConfiguration

    var handlers: [Handler] { [Handler(API.v1.ports.portIn, create)] }

    private func create(_ call: APIRequest, _ body: Model<API.PortInRequest>) async throws -> Reply<API.PortInReport> {
        let (command, list) = (
            try call.command(),
            try ListedNumbers(configuration.expanded(body.numbers ?? [], limit: PortRecord.maximumCount), configuration)
        )
        var plan = try await portOrders.portIns.check(try portIn(body, list), command)
        for ocn in (body.accounts ?? []).map(\.losing) where !plan.groups.contains(where: { $0.losing == ocn }) {
            guard !plan.obstacles.isEmpty, records.tables.ocn(ocn) != nil else {
                throw Problem.field(
                    "accounts",
                    "names \(ocn), which has no numbers in the list",
                    value: ocn.description
                )
            }
        }
        if !body.dryRun, plan.canBePlaced, body.leaveOut || list.unread.isEmpty && plan.obstacles.isEmpty {
            plan = try await portOrders.portIns.place(plan, command)
        }
        let isPlaced = plan.groups.contains(where: \.isPlaced)
        let groups = try plan.groups.map { group -> Model<API.PortInGroup> in
            switch group.outcome {
            case .success(let stage): return model(group, stage)
            case .failure(.rejected(let refusal)):
                var refused = model(group, .planned)
                (refused.state, refused.problem) = ("refused", Problem(refused: refusal).obstacle)
                return refused
            case .failure(let failure):
                // A retry places the remaining groups.
                throw isPlaced || !body.dryRun ? RequestFailure.unknown : failure
            }
        }
        let obstructed =
            list.unread.map { ($0.text, [$0.problem]) }
            + plan.obstacles.sorted { $0.key < $1.key }.map { ($0.description, $1.map { Problem(refused: $0) }) }
        let warnings = plan.groups.flatMap(PortWarning.all)
        let report = Model<API.PortInReport> {
            ($0.gaining, $0.groups) = (plan.gaining, groups)
            $0.notPortable = obstructed.map { Model<API.PortOrderNumber>($0, "obstructed", $1) }
            $0.newCustomer = plan.newCustomer.map { Model($0) }
            $0.warnings = warnings.isEmpty ? nil : warnings.map(\.model)
        }
        return Reply(report, status: isPlaced ? .created : .ok, isReplay: plan.isReplay)
    }

    private func draft(_ body: Model<API.PortInRequest>, _ list: ListedNumbers) throws(Problem) -> PortOrderDraft {
        var draft = PortOrderDraft(
            ocn: body.ocn,
            numbers: list.numbers.isEmpty ? nil : list.numbers,
            pin: try body.pin.map(PINText.init(asked:)),
            dueAt: body.dueAt,
            details: try PortDetails(body.details),
            leavesOut: body.leaveOut
        )
        do throws(FieldError) {
            draft.reference = try PortDetails.text(
                body.reference,
                "reference",
                atMost: API.PortInRequest.referenceLength
            )
            draft.remarks = try PortDetails.text(body.remarks, "remarks", atMost: PortDetails.remarksLength)
        } catch { throw Problem(error) }
        guard draft.numbers != nil || draft.pin != nil else {
            throw .field("numbers", "is required unless a PIN is given")
        }
        let numbering = configuration.numbering()
        let plan: NumberingPlan? = list.numbers.first.flatMap(numbering.plan(of:)) ?? numbering.homePlan
        draft.routing = try .init(.init(unchecked: body.json), in: plan, skipping: list.invalidTexts, configuration)
        if let listed = draft.numbers, let stranger = Set(draft.routing.numbers.keys).subtracting(listed).min() {
            throw .field("numberRouting", "must name only numbers of the list", value: stranger.description)
        }
        return draft
    }

    private func portIn(_ body: Model<API.PortInRequest>, _ list: ListedNumbers) throws(Problem) -> PortIn {
        var portIn = PortIn(try draft(body, list))
        var pins: [(text: String, pin: PINText)] = []
        for entry in body.pins ?? [] {
            let pin = try PINText(asked: entry.pin)
            pins += try configuration.expanded(entry.numbers, limit: PortRecord.maximumCount - pins.count).map {
                ($0, pin)
            }
        }
        (portIn.pins, portIn.isSimple) = (try list.values("PINs", pins, configuration), body.simple)
        var rows: [(String, PortRow)] = []
        for entry in body.numberDetails ?? [] {
            let (details, limit) = (try PortDetails(entry.details), PortRecord.maximumCount - rows.count)
            let row: PortRow
            do throws(FieldError) { row = try PortRow(details: details, due: entry.dueAt) } catch {
                throw Problem(error)
            }
            rows += try configuration.expanded(entry.numbers, limit: limit).map { ($0, row) }
        }
        portIn.rows = try list.values("accounts or dates", rows, configuration)
        for account in body.accounts ?? [] { portIn.accounts[account.losing] = account.accountNumber }
        try portIn.readCustomer(isNew: body.addCustomer, reference: body.customerReference)
        return portIn
    }

    private func model(_ group: PortInPlan.Group, _ stage: PortInPlan.Stage) -> Model<API.PortInGroup> {
        Model {
            ($0.losing, $0.company) = (group.losing, group.losing.flatMap(records.tables.company))
            $0.kind = group.isOrder ? "order" : "port"
            switch stage {
            case .planned: ($0.state, $0.order) = ("not-placed", nil)
            case .placed(let port):
                ($0.state, $0.order) =
                    port.isInNumber ? (port.status.rawValue, nil) : (port.state.rawValue, port.id.uuid)
            }
            ($0.numbers, $0.hasPIN, $0.accountNumber) = (
                group.numbers, group.draft.pin != nil, group.draft.details.accountNumber
            )
            ($0.name, $0.postalCode) = (group.draft.details.name, group.draft.details.postalCode)
            ($0.dueAt, $0.silence) = (group.dueAt, group.silence)
            $0.dueAtLocal = group.dueAt.map { ports.calendar(ofOrder: group.numbers).zone.clock($0) }
            ($0.routingNumbers, $0.routing) = (group.routingNumbers, Model<API.PlannedRouting>(group.routing.common))
        }
    }
}
