import Mustache
import Numbering
import Registry

/// Converts records to template displays.
extension Site {
    /// A carrier's name and OCN, such as `Telnyx LLC (073H)`.
    func carrier(_ ocn: OCN) -> String {
        records.tables.company(of: ocn).map { "\($0) (\(ocn))" } ?? "\(FieldWords.label("ocn")) \(ocn)"
    }

    /// A carrier's name alone, for sentences.
    func company(_ ocn: OCN) -> String { records.tables.company(of: ocn) ?? "\(FieldWords.label("ocn")) \(ocn)" }

    /// Rewords a sentence that was written for the API, with national numbers, carriers' names and local times.
    func readable(_ text: String, _ zone: CivilZone? = nil) -> String {
        // The console has forms in place of commands.
        let plain = text.replacing(/\s\(`e164 [^`]*`\)/, with: "")
        // An example or a URI shows what to type.
        let national = plain.replacing(/(such as |:)?(\+\d{7,})/) { match -> String in
            guard match.1 == nil, let number = TelephoneNumber(e164: String(match.2)) else { return String(match.0) }
            return configuration.national(number)
        }
        // Only the words before a code tell it from a year or a count.
        let codes = /(?:[Cc]arrier |(belongs to |customer of |not include ))([0-9A-Z]{4})(?!\w|-)/
        let named = national.replacing(codes) { match -> String in
            guard let ocn = OCN(String(match.2)), records.tables.company(of: ocn) != nil else { return String(match.0) }
            return String(match.1 ?? "") + carrier(ocn)
        }
        return replacingTimestamps(in: named, zone ?? pageZone)
    }

    /// What a switch routes on: a routing prefix or an LRN. It is empty if the route has neither.
    func lrn(of route: NumberRoute) -> String {
        route.routingPrefix?.text ?? route.lrn.map(configuration.national) ?? ""
    }

    func carrierDisplay(_ ocn: OCN?) -> Display? {
        guard let ocn else { return nil }
        return ["ocn": ocn.description, "company": records.tables.company(of: ocn) ?? "not in the table"]
    }

    func numberDisplay(_ number: TelephoneNumber) -> Display {
        [
            "e164": number.description,
            "national": configuration.national(number),
            "international": configuration.international(number),
            "path": "/numbers/" + number.description,
        ]
    }

    func stateDisplay(_ state: NumberState, until: Timestamp? = nil) -> Display {
        var display: Display = ["name": state.rawValue, "text": state.rawValue]
        if let until, state == .aging || state == .reserved {
            display["text"] = "\(state.rawValue) until \(TimeWords.date(until, pageZone))"
        }
        return display
    }

    func timeDisplay(_ time: Timestamp) -> Display {
        let zone = pageZone
        return [
            "iso": time.description, "ago": TimeWords.distance(time, now: records.now),
            "exact": clock(time, zone), "date": TimeWords.date(time, zone),
            "left": TimeWords.left(time, now: records.now),
        ]
    }

    /// The most recent changes, with the phone numbers masked.
    func latestDisplays(_ pulse: Pulse) -> [Display] {
        pulse.latest.map { decision in
            [
                "number": decision.beginning + " ••••", "state": stateDisplay(decision.state),
                "node": "n\(decision.node)", "time": timeDisplay(decision.time),
            ]
        }
    }

    /// A row of a list of numbers.
    func rowDisplay(_ entry: Versioned<NumberRecord>, now: Timestamp, caller: Caller?) -> Display {
        let record = entry.record
        var display: Display = [
            "number": numberDisplay(record.number),
            "state": stateDisplay(record.effectiveState(at: now), until: record.stateUntil),
            "cnam": record.deliveredCNAM(for: caller) ?? "",
            "type": record.type?.rawValue ?? "",
            "updated": timeDisplay(record.updatedAt),
            "version": "\(entry.version)",
            // Always set `customer`. If `customer` were missing, Mustache would fall back to the `customer` value of
            // the page's filter.
            "customer": "",
        ]
        if NumberField.location.isVisible(to: caller, in: record) {
            display["place"] = record.location?.orPlaceholder ?? ""
        }
        if let carrier = carrierDisplay(record.ocn) { display["carrier"] = carrier }
        display["reference"] = numbers.cell(of: .reference, entry, for: caller, now: now)
        if let caller, let id = record.customer, NumberField.customer.isVisible(to: caller, in: record) {
            let name = customers.known(id, caller: caller)?.name ?? "\(id)"
            display["customer"] = ["path": "/customers/\(id)", "name": name] as Display
        }
        display["isPorting"] = record.showsPort(to: caller) && record.settled(at: now).port?.isOpen ?? false
        return display
    }
}

/// A field's options, with the selected one marked.
enum Choices {
    static func display(_ values: [(value: String, text: String)], chosen: String?) -> [Display] {
        values.map { ["value": $0.value, "text": $0.text, "selected": $0.value == chosen] }
    }

    static func display<Value: CaseIterable & RawRepresentable>(
        _ type: Value.Type,
        chosen: String?
    ) -> [Display] where Value.RawValue == String {
        display(Value.allCases.map { ($0.rawValue, $0.rawValue) }, chosen: chosen)
    }
}

/// A replacement for the empty string. Templates treat this value as false.
struct Blank: MustacheCustomRenderable {
    var renderText: String { "" }
    /// It is stored, so that a template can tell this value from a missing one.
    let isNull = true

    /// Replaces every empty string in the display, because Mustache treats an empty string as true.
    static func replacing(_ display: Display) -> Display {
        display.mapValues(replacing)
    }

    private static func replacing(_ value: Any) -> Any {
        switch value {
        case let text as String: text.isEmpty ? Blank() : text
        case let display as Display: replacing(display)
        case let displays as [Display]: displays.map { replacing($0) }
        default: value
        }
    }
}
