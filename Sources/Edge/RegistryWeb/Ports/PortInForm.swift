import Crypto
import Formats
import Numbering
import NumberingLists
import Registry
import RegistryHTTP

/// The values of the port-in form.
struct PortInForm {
    private(set) var portIn: PortIn
    let list: ListedNumbers
    let unusedColumns: String
    /// Empty for a single number, which the preview shows anyway.
    let readings: [ReadingExamples.Example]
    private(set) var zone = CivilZone.utc

    /// Followed by a losing carrier's OCN, the name of the field for the account number there.
    static let accountPrefix = "account."

    init(_ request: PageRequest, _ pins: PortInPINs) async throws {
        let (form, api) = (request.form, request.site.configuration.api)
        guard pins.common != "" else { throw Explanation.field("pin", "must be entered again") }
        if let problem = pins.list.problem { throw PageRequest.explanation(of: problem) }
        let routed = try request.routedNumbers(
            in: pins.list.text,
            for: .portIn(due: form["due"]),
            limit: PortRecord.maximumCount
        )
        unusedColumns = PortRoutingForm.unusedColumns(of: routed)
        readings = routed.texts.count > 1 ? routed.examples : []
        do {
            let listed = zip(routed.texts, try pins.list.pins(of: routed)).compactMap { text, pin in
                pin.map { (text, $0) }
            }
            list = try ListedNumbers(routed.texts, api)
            guard
                !list.numbers.isEmpty
                    || pins.common != nil && form["csv"] == nil && request.caller?.role.isServed == false
            else {
                throw Explanation.field("csv", "must contain a telephone number")
            }
            request.country.follow(number: list.numbers.first)
            var draft = PortOrderDraft(
                ocn: try request.ocn("ocn"),
                numbers: list.numbers.isEmpty ? nil : list.numbers,
                pin: try pins.common.map { try PINText($0) },
                dueAt: nil,
                reference: try PortDetails.text(form["reference"], "reference", atMost: 64),
                details: try request.portDetails(),
                remarks: try PortDetails.text(form["remarks"], "remarks", atMost: PortDetails.remarksLength),
                leavesOut: form["run"] == "rest"
            )
            draft.routing = try await PortRoutingForm(request: request).orderChanges(with: routed)
            portIn = PortIn(draft)
            (portIn.pins, portIn.isSimple) = (try list.values("PINs", listed, api), !form.flag("complex"))
            let rows = routed.portRows.flatMap { numbers, row in numbers.map { ($0, row) } }
            portIn.rows = try list.values("accounts or dates", rows, api)
            try portIn.readCustomer(
                isNew: form.flag("addCustomer"),
                reference: form.flag("addCustomer") ? form["customerReference"] : nil
            )
        } catch let problem as NumberTexts.Problem {
            throw Explanation.field("csv", "can't be read: " + request.country.reworded("\(problem)"))
        }
        portIn.accounts = Self.accounts(form)
        guard form["due"] != nil else { return }
        zone = list.numbers.min().map { request.site.ports.calendar(of: $0).zone } ?? request.site.pageZone
        let dueAt: Timestamp = try request.dueAt(in: zone)
        (portIn.draft.dueAt, portIn.localDue) = (list.numbers.isEmpty ? nil : dueAt, form["due"])
    }

    static func accounts(_ form: FormValues) -> [OCN: String?] {
        let names = form.pairs.map(\.name).filter { $0.hasPrefix(accountPrefix) }
        return Dictionary(
            names.compactMap { name in OCN(name.dropFirst(accountPrefix.count)).map { ($0, form[name]) } }
        ) { $1 }
    }

    /// Summarizes what the preview depends on, so that its button submits nothing else. The summary is keyed with the session token,
    /// so it reveals nothing about the PINs.
    func fingerprint(_ request: PageRequest) -> String {
        var code = HMAC<SHA256>(key: SymmetricKey(data: Array((request.sessionToken ?? "").utf8)))
        func add(_ texts: [String?], _ routing: PortRouting.Changes?) {
            for text in texts + (routing?.changes.edits ?? []).map({ "\($0.field.name) \($0.text)" }) {
                code.update(data: Array((text ?? "").utf8) + [0])
            }
        }
        let draft = portIn.draft
        add(
            [
                draft.ocn?.description, draft.pin?.secret, portIn.localDue, draft.reference, draft.remarks,
                portIn.newCustomer?.label, "\(portIn.isSimple) \(list.unread.count)",
            ],
            draft.routing.common
        )
        for number in list.numbers {
            let row = portIn.rows[number]
            add([number.digits, portIn.pins[number]?.secret, row?.account, row?.due], draft.routing.numbers[number])
        }
        return code.finalize().prefix(12).map { String($0, radix: 16) }.joined(separator: "-")
    }

    /// The display of the `port-in-form` partial, without the list and the PINs.
    static func display(_ form: FormValues, _ request: PageRequest) -> Display {
        var display = PortDetailsDisplay.fields(form)
        for name in ["due", "ocn", "reference", "remarks", "customerReference"] {
            display[name] = form.raw(name) ?? ""
        }
        display["hasOptions"] = ["reference", "remarks", "complex"].contains { form[$0] != nil }
        (display["isComplex"], display["addCustomer"]) = (form.flag("complex"), form.flag("addCustomer"))
        (display["needsOCN"], display["isServed"]) = (request.caller?.carrier == nil, request.caller?.role.isServed)
        display["limit"] = ProgressText.grouped(PortRecord.maximumCount)
        display["draftOwner"] = request.caller?.actor ?? ""
        display["checked"] = ""
        return display
    }
}
