import Numbering
import Registry

/// The page of an allocated number, limited to what the visitor may see.
struct NumberDisplay {
    let request: PageRequest
    let entry: Versioned<NumberRecord>
    /// The error from a form on the page.
    let problem: Explanation?

    private var record: NumberRecord { entry.record }
    private var locks: NumberLocks { record.locks(shownTo: request.caller) }
    private var site: Site { request.site }
    private var sealed: [String] { record.sealedFields(for: request.caller) }
    private var lacksKey: Bool { site.records.refusalOfPrivateData(of: record.ocn) != nil }
    private var state: NumberState { record.effectiveState(at: request.now) }

    var display: Display {
        var display: Display = [
            "state": site.stateDisplay(state, until: record.stateUntil),
            "version": "\(entry.version)",
            "updated": site.timeDisplay(record.updatedAt),
            "isOwn": request.caller?.isServed(with: record) ?? false,
            "facts": facts, "internals": rows(of: [.originalOCN, .gusi, .id]),
            "locks": lockDisplays,
            "hasLocks": !locks.isEmpty,
            "isPublic": request.caller == nil,
            "canChangeCustomer": request.caller?.carrier != nil && record.customer != nil,
            "hasAddress": !record.reachability.isEmpty,
        ]
        if let carrier = site.carrierDisplay(record.ocn) { display["carrier"] = carrier }
        display["isSealed"] = !sealed.isEmpty || lacksKey && record.shows(.audited, to: request.caller)
        if let customer { display["ownCustomer"] = PortDetailsDisplay.customer(customer) }
        display["showsCustomer"] = request.caller?.isCarrier(record.ocn) ?? false
        display["noCustomer"] = record.customer == nil ? "None" : "Not readable at this node"
        let route = site.routes.route(of: record)
        if route.ocn != nil, let carrier = route.carrier {
            let isShown: Bool = NumberField.reachability.isVisible(to: request.caller, in: record)
            let addresses: [String] = isShown ? SIPAddresses.inOrder(record.servedReachability) : []
            let source: String =
                switch route.lrnSource {
                case .number: "set for this number"
                case .block: "set for its block"
                case .carrier: "the carrier's default"
                case .port: "the carrier's default at the time of the port"
                case nil: ""
                }
            display["route"] =
                [
                    "addresses": addresses.joined(separator: ", then to "), "source": source,
                    "to": site.carrier(carrier), "fails": site.routes.lacksRoute(record),
                    "lrn": site.lrn(of: route),
                ] as Display
        }
        let zone = site.ports.calendar(of: record.number).zone
        if let heldSince { display["since"] = ["date": zone.day(heldSince, showsYear: true)] as Display }
        if let from = site.carrierDisplay(record.portedFrom) { display["portedFrom"] = from }
        if let block = site.records.tables.block(of: record.number), request.may(.listHoldings, record.resource) {
            display["block"] = BlockPages.link(block)
        }
        let actions = actions
        display["actions"] = actions
        let canInvite = request.allows(.invite, on: entry)
        display["canInvite"] = canInvite
        display["hasActions"] = canInvite || !actions.isEmpty
        if request.allows(.update, on: entry) { display["form"] = form }
        if let porting = PortingDisplay(request: request, entry: entry, problem: problem).display {
            display["porting"] = porting
        }
        if let contact = ContactDisplay(request: request, record: record).display { display["contact"] = contact }
        if let state = portingState { display["portingState"] = state }
        if let certificate = record.certificate {
            display["certificate"] =
                [
                    "status": certificate.status(at: request.now).rawValue, "fingerprint": certificate.fingerprintText,
                    "address": site.certificates.address(of: certificate, record.number) ?? "",
                    "serial": certificate.serialNumber, "until": site.timeDisplay(certificate.notAfter),
                ] as Display
        }
        return display
    }

    /// When the current carrier got the number, or `nil` if a later port request has replaced that port in the record.
    private var heldSince: Timestamp? {
        guard record.portedFrom != nil, let port = record.port else { return record.createdAt }
        return port.state == .completed ? port.dueAt : nil
    }

    /// The badge next to the state while a port is pending, for visitors who may see the port.
    private var portingState: Display? {
        guard record.showsPort(to: request.caller), let port = record.port, port.isOpen else { return nil }
        return ["name": "pending", "text": "port pending"]
    }

    // MARK: - Actions

    private struct Action {
        let offer: Numbers.Offer
        let verb: String
        let text: String
        let icon: String
        /// The confirmation text, or an empty string if the action needs no confirmation.
        let question: String
    }

    private static let all: [Action] = [
        Action(offer: .allocate, verb: "allocate", text: "Allocate number", icon: "play", question: ""),
        Action(
            offer: .suspend,
            verb: "suspend",
            text: "Suspend number",
            icon: "pause-circle",
            question: "The number goes out of service until you resume it."
        ),
        Action(offer: .resume, verb: "resume", text: "Resume service", icon: "play", question: ""),
        Action(
            offer: .reclaim,
            verb: "reclaim",
            text: "Reclaim number",
            icon: "arrow-repeat",
            question:
                "The number gets its route, customer, fields and locks back, but not its credentials or erased data."
        ),
        Action(
            offer: .markIntermediate,
            verb: "intermediate",
            text: "Mark as intermediate",
            icon: "arrow-left-right",
            question: "The number is reported as made available to another carrier or a reseller."
        ),
        Action(
            offer: .quarantine,
            verb: "quarantine",
            text: "Quarantine number",
            icon: "slash-circle",
            question: "The number can't be used until the registry lifts the quarantine."
        ),
        Action(
            offer: .release,
            verb: "release",
            text: "Release number",
            icon: "trash",
            question:
                "The number is disconnected and starts aging. "
                + "The number's certificate, PIN, password and reachability entries are removed."
        ),
    ]

    private var actions: [Display] {
        Self.all.filter { request.allows($0.offer, on: entry) }.map { action -> Display in
            [
                "verb": action.verb, "text": action.text, "icon": action.icon,
                "question": request.country.reworded(action.question),
                "isRare": action.offer == .markIntermediate,
                "isDangerous": action.offer == .release || action.offer == .quarantine,
                "path": "/numbers/\(record.number)/\(action.verb)", "version": "\(entry.version)",
                "token": request.formToken, "request": request.records.identifiers.requestID().text,
                "assets": site.assets.base,
            ]
        }
    }

    private var lockDisplays: [Display] {
        NumberLocks.named.filter { locks.contains($0.lock) }.map { named in
            ["name": named.name, "text": LockWords.text(named.lock)]
        }
    }

    // MARK: - Details

    /// The fields in the order of the table and the form.
    private static let fields: [NumberField] =
        [.cnam] + PlainField.fields(in: .line) + [
            .location, .locationZIP, .routingNumber, .businessClass, .reachability,
        ]
        + [.customer, .tags] + PlainField.fields(in: .notes) + PlainField.fields(in: .billing) + [.altSPID]

    /// The number's customer, if the visitor manages it.
    private var customer: CustomerRecord? {
        guard let id = record.customer, let caller = request.caller, caller.isCarrier(id.ocn) else { return nil }
        return site.customers.known(id, caller: caller)
    }

    /// The one table of fields. The customer is above it instead, and its ID alone would tell a reader nothing.
    private var facts: [Display] {
        let name: [Display] =
            record.shows(.cnam, to: request.caller) ? [row(.cnam, record.deliveredCNAM ?? "not set")] : []
        let custom = record.custom(shownTo: request.caller).map { value -> Display in
            ["label": FieldWords.label(value.key), "value": value.text, "isBuiltIn": false]
        }
        return name + rows(of: Self.fields.filter { $0 != .cnam && $0 != .customer }) + custom
    }

    private func rows(of fields: [NumberField]) -> [Display] {
        fields.filter { $0.isVisible(to: request.caller, in: record) }.compactMap { field in
            let text = LossWords(request: request).shown(text(of: field), in: field.name)
            return text.isEmpty ? nil : row(field, text)
        }
    }

    private func row(_ field: NumberField, _ text: String) -> Display {
        [
            "name": field.name, "label": FieldWords.label(field.name), "value": text,
            "help": FieldWords.help(field.name), "isBuiltIn": true,
        ]
    }

    private func text(of field: NumberField) -> String {
        if field == .customer, let id = record.customer, let caller = request.caller,
            let customer = site.customers.known(id, caller: caller)
        {
            return customer.choice
        }
        return field == .routingNumber
            ? request.country.written(lrn: record.routingNumber) : record.text(of: field)?.unlessSealed ?? ""
    }

    // MARK: - The form

    private var form: Display {
        let role = request.caller?.role ?? .subscriber
        // At the owner's node, a value whose key is lost has an empty field, which is saved only if it is filled in.
        let fields = Self.fields.filter { $0.editors.include(role) && !(lacksKey && NumberField.sealable.contains($0)) }
            .filter { $0.isVisible(to: request.caller, in: record) || sealed.contains($0.name) }
            .filter { request.country.uses($0) || !text(of: $0).isEmpty }
        let custom =
            role.isServed
            ? []
            : request.customFields.filter { !$0.isRemoved || !record.text(of: $0, shownTo: request.caller).isEmpty }
                .filter { !lacksKey || !$0.handling.isSealable }
        let edit = EditForm(
            request,
            fields.map { ($0.name, text(of: $0)) }
                + custom.map { ($0.key, record.text(of: $0, shownTo: request.caller)) }
        )
        let isRare = { (input: Display) in
            !role.isServed && (input["name"] as? String).flatMap(NumberField.init(rawValue:))?.plain?.group == .billing
        }
        let inputs =
            fields.map { input($0.name, $0.plain?.type, help: FieldWords.help($0.name), edit) }
            + custom.map { input($0.key, $0.type, help: $0.help, edit) }
        return [
            "path": "/numbers/\(record.number)/update", "version": "\(entry.version)",
            "fields": inputs.filter { !isRare($0) }, "rareFields": inputs.filter(isRare),
            "hasRareFields": inputs.contains(where: isRare), "edit": edit.display, "isCarrier": !role.isServed,
            "isOpen": edit.wasSubmitted || request.query.flag("edit"), "token": request.formToken,
            "request": request.records.identifiers.requestID().text,
        ]
    }

    private func input(_ name: String, _ type: FieldType?, help: String, _ edit: EditForm) -> Display {
        let (field, value) = (NumberField(rawValue: name), edit[name])
        var display: Display = [
            "name": name, "label": FieldWords.label(name), "help": help, "isBuiltIn": field != nil,
            "value": value, "problem": problem?.field == name ? problem?.sentence ?? "" : "",
            "isInvalid": problem?.field == name,
            "picksCustomer": field == .customer, "picksCarrier": field == .altSPID,
            "isChecked": field != .customer && field != .altSPID,
        ]
        let type = field == .businessClass ? .choice(BusinessClass.allCases.map(\.rawValue)) : type
        if var choices = type?.choices, !choices.isEmpty {
            // Saving another field must not clear a choice that is no longer offered.
            if !value.isEmpty, !choices.contains(value) { choices.append(value) }
            display["choices"] = Choices.display([("", "Not specified")] + choices.map { ($0, $0) }, chosen: value)
        } else if case .lines = type {
            display["isLong"] = true
        } else {
            display[field == .reachability ? "isLong" : "isShort"] = true
        }
        if display["choices"] != nil { display["isChoice"] = true }
        return display
    }
}

extension PageRequest {
    /// Whether the rules would accept an action on a number from this visitor.
    func allows(_ offer: Numbers.Offer, on entry: Versioned<NumberRecord>) -> Bool {
        caller.map { site.numbers.allows(offer, on: entry, caller: $0) } ?? false
    }

    /// Whether the rules would let this visitor allocate an available number.
    func allowsAllocating(_ number: TelephoneNumber) -> Bool {
        caller.map { site.numbers.allowsAllocating(number, caller: $0) } ?? false
    }
}

/// Display text for locks.
enum LockWords {
    static func texts(_ locks: NumberLocks) -> [String] {
        NumberLocks.named.filter { locks.contains($0.lock) }.map { text($0.lock) }
    }

    static func text(_ lock: NumberLocks) -> String {
        switch lock {
        case .subscriberPort: "Port lock set by the subscriber"
        case .carrierPort: "Port lock set by the carrier"
        case .registryPort: "Port lock set by the registry"
        case .registryUpdate: "Update lock set by the registry"
        case .registryRelease: "Release lock set by the registry"
        case .legalHold: "Legal hold set by the registry"
        default: "Locked"
        }
    }
}
