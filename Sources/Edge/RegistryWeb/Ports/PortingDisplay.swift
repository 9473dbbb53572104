import Numbering
import Registry

/// The porting section of a number's page: the port, the PIN, the lock, and the options for switching carriers.
struct PortingDisplay {
    let request: PageRequest
    let entry: Versioned<NumberRecord>
    /// The error from a form on the page.
    let problem: Explanation?

    private var site: Site { request.site }
    private var record: NumberRecord { entry.record }

    /// How long an ended port stays on the number's page, in days.
    private static let shownDays = 30

    /// The template display, or `nil` if the visitor may not see any of the porting section.
    var display: Display? {
        guard let caller = request.caller else { return nil }
        let path = "/numbers/\(record.number)"
        var display: Display = [
            "base": path, "version": "\(entry.version)", "token": request.formToken,
            "request": request.records.identifiers.requestID().text,
        ]
        if let view = PortDisplay(request, ShownPort(entry, for: caller, at: request.now), entry),
            view.port.state.isOpen || view.port.changedAt.adding(days: Self.shownDays) > request.now
        {
            display["port"] = view.card(of: record)
        }
        if let pin = pin(caller) { display["pin"] = pin }
        if let lock = lock(caller) { display["lock"] = lock }
        let resource = AuthorizationTable.Resource(ocn: caller.ocn, number: record.number, customer: record.customer)
        let isPortable = record.obstaclesToPorting(to: nil, nil, at: request.now).isEmpty
        let isRivals = caller.isBarred(from: record.ocn)
        let isForeign = !caller.role.isServed && caller.ocn != record.ocn
        display["canRequest"] =
            record.obstaclesToPorting(to: nil, nil, at: request.now, requestedUnder: request.country.plan).isEmpty
            && isForeign && request.may(.requestPort, resource)
        display["canMove"] = isPortable && caller.isServed(with: record) && request.may(.requestPort, resource)
        // To a clerk, this would look like the way to let a customer leave, which is a PIN.
        display["canHandOver"] =
            isPortable && caller.role == .systemAdministrator
            && request.may(.handOverNumber, isRivals ? .common : record.resource)
        display["isRivals"] = isRivals
        // Everybody can see that a number was ported, even without seeing the port.
        if isRivals, !record.showsPort(to: caller) {
            display["refereePath"] = PortReversalDisplay.requestPath(
                CompletedPort(record.port),
                of: .number(record.number),
                request
            )
        }
        display["handOverOCN"] = request.form["ocn"] ?? ""
        let shown = ["port", "pin", "lock"].contains { display[$0] != nil }
        return shown || display["canRequest"] as? Bool == true ? display : nil
    }

    private func pin(_ caller: Caller) -> Display? {
        guard let status = request.site.ports.pinStatus(in: record, caller: caller) else { return nil }
        let locks = record.locks.intersection(NumberRecord.portLocks)
        let canGet = request.allows(.setPIN, on: entry)
        var display: Display = [
            "isSet": status.setAt != nil, "isChosen": status.kind == .chosen,
            "canGet": canGet, "isLocked": !locks.isEmpty, "isPortOpen": record.port?.isOpen ?? false,
            "mayChoose": status.mayChoose && canGet, "isChoiceOpen": problem?.field == "pin",
            "minimum": "\(PINText.chosenLength.lowerBound)", "maximum": "\(PINText.chosenLength.upperBound)",
            "coolingHours": "\(request.site.ports.policy.carefulCooling / 3_600_000)",
            "pinDays": "\(request.site.ports.policy(of: record.number).pinDays)",
        ]
        if status.failedAttempts > 0 {
            display["failures"] =
                status.failedAttempts == 1
                ? "One wrong \(PageCountry.pin) was tried."
                : "\(status.failedAttempts) wrong \(PageCountry.pin)s were tried."
        }
        if let end = status.expiresAt { display["expires"] = site.timeDisplay(end) }
        if let end = status.lockedUntil { display["lockedUntil"] = site.timeDisplay(end) }
        return display
    }

    private func lock(_ caller: Caller) -> Display? {
        let own = NumberLocks.own(of: caller.role)
        let isOn = record.locks.contains(own)
        guard request.allows(isOn ? .unlock : .lock, on: entry) else { return nil }
        var consequences: [String] = []
        if !caller.isBarred(from: record.ocn), record.pin?.isUsable(at: request.now) ?? false {
            consequences.append("The current \(PageCountry.pin) will stop working.")
        }
        if record.showsPort(to: caller), record.port?.isOpen ?? false {
            consequences.append("The pending port will be canceled.")
        }
        return [
            "isOn": isOn, "question": isOn ? "" : consequences.joined(separator: " "),
            "others": LockWords.texts(record.locks.intersection(NumberRecord.portLocks).subtracting(own)).map {
                ["text": $0] as Display
            },
        ]
    }
}
