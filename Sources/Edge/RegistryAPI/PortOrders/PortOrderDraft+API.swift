import Numbering
import Registry
import RegistryContract
import RegistryHTTP

extension APIConfiguration {
    /// Reads the numbers and ranges of a port order or a port-in.
    func list(_ texts: [String]?) throws(Problem) -> ListedNumbers {
        try ListedNumbers(expanded(texts ?? [], limit: PortOrderRecord.maximumCount), self)
    }
}

extension PortOrderDraft {
    /// Validates a request for a port order, or the same members of a port-in.
    init(
        _ body: Model<API.PortOrderRequest>,
        _ list: ListedNumbers,
        dueAt: Timestamp?,
        _ configuration: APIConfiguration
    ) throws(Problem) {
        self.init(
            ocn: body.ocn,
            numbers: list.numbers.isEmpty ? nil : list.numbers,
            dueAt: dueAt,
            leavesOut: body.leaveOut
        )
        pin = try body.pin.map(PINText.init(asked:))
        reference = try Self.line(body.reference, "reference", atMost: API.PortOrderRequest.referenceLength)
        details = try PortDetails(body.details)
        remarks = try Self.line(body.remarks, "remarks", atMost: API.PortOrderStep.remarksLength)
        if let original = body.corrects {
            guard let id = Identifier(uuid: original) else { throw .field("corrects", "must be a port order's ID") }
            corrects = id
        }
        guard numbers != nil || pin != nil || corrects != nil else {
            throw .field("numbers", "is required unless a PIN is given")
        }
        let numbering = configuration.numbering()
        let plan = numbers?.first.flatMap(numbering.plan(of:)) ?? numbering.homePlan
        routing = try PortOrderRouting.Changes(
            .init(unchecked: body.json),
            in: plan,
            skipping: list.invalidTexts,
            configuration
        )
    }

    /// Validates a single line of text. Returns `nil` if the text is empty.
    static func line(_ value: String?, _ name: String, atMost count: Int) throws(Problem) -> String? {
        do throws(FieldError) {
            return try PortDetails.text(value, name, atMost: count)
        } catch {
            throw Problem(error)
        }
    }
}
