import Mustache
import Numbering
import Registry

/// Converts records to template models.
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

    func carrierModel(_ ocn: OCN?) -> Model? {
        guard let ocn else { return nil }
        return ["ocn": ocn.description, "company": records.tables.company(of: ocn) ?? "not in the table"]
    }

    func numberModel(_ number: TelephoneNumber) -> Model {
        [
            "e164": number.description,
            "national": configuration.national(number),
            "international": configuration.international(number),
            "path": "/numbers/" + number.description,
        ]
    }

    func stateModel(_ state: NumberState, until: Timestamp? = nil) -> Model {
        var model: Model = ["name": state.rawValue, "text": state.rawValue]
        if let until, state == .aging || state == .reserved {
            model["text"] = "\(state.rawValue) until \(TimeWords.date(until, pageZone))"
        }
        return model
    }

    func timeModel(_ time: Timestamp) -> Model {
        let zone = pageZone
        return [
            "iso": time.description, "ago": TimeWords.distance(time, now: records.now),
            "exact": clock(time, zone), "date": TimeWords.date(time, zone),
            "left": TimeWords.left(time, now: records.now),
        ]
    }

    /// The most recent changes, with the phone numbers masked.
    func latestModels(_ pulse: Pulse) -> [Model] {
        pulse.latest.map { decision in
            [
                "number": decision.beginning + " ••••", "state": stateModel(decision.state),
                "node": "n\(decision.node)", "time": timeModel(decision.time),
            ]
        }
    }

    /// A row of a list of numbers.
    func rowModel(_ entry: Versioned<NumberRecord>, now: Timestamp, caller: Caller?) -> Model {
        let record = entry.record
        var model: Model = [
            "number": numberModel(record.number),
            "state": stateModel(record.effectiveState(at: now), until: record.stateUntil),
            "cnam": record.deliveredCNAM(for: caller) ?? "",
            "type": record.type?.rawValue ?? "",
            "updated": timeModel(record.updatedAt),
            "version": "\(entry.version)",
            // Always set `customer`. If `customer` were missing, Mustache would fall back to the `customer` value of
            // the page's filter.
            "customer": "",
        ]
        if NumberField.location.isVisible(to: caller, in: record) {
            model["place"] = record.location?.orPlaceholder ?? ""
        }
        if let carrier = carrierModel(record.ocn) { model["carrier"] = carrier }
        model["reference"] = numbers.cell(of: .reference, entry, for: caller, now: now)
        if let caller, let id = record.customer, NumberField.customer.isVisible(to: caller, in: record) {
            let name = customers.known(id, caller: caller)?.name ?? "\(id)"
            model["customer"] = ["path": "/customers/\(id)", "name": name] as Model
        }
        model["isPorting"] = record.showsPort(to: caller) && record.settled(at: now).port?.isOpen ?? false
        return model
    }
}

/// A field's options, with the selected one marked.
enum Choices {
    static func model(_ values: [(value: String, text: String)], chosen: String?) -> [Model] {
        values.map { ["value": $0.value, "text": $0.text, "selected": $0.value == chosen] }
    }

    static func model<Value: CaseIterable & RawRepresentable>(
        _ type: Value.Type,
        chosen: String?
    ) -> [Model] where Value.RawValue == String {
        model(Value.allCases.map { ($0.rawValue, $0.rawValue) }, chosen: chosen)
    }
}

/// A replacement for the empty string. Templates treat this value as false.
struct Blank: MustacheCustomRenderable {
    var renderText: String { "" }
    /// It is stored, so that a template can tell this value from a missing one.
    let isNull = true

    /// Replaces every empty string in the model, because Mustache treats an empty string as true.
    static func replacing(_ model: Model) -> Model {
        model.mapValues(replacing)
    }

    private static func replacing(_ value: Any) -> Any {
        switch value {
        case let text as String: text.isEmpty ? Blank() : text
        case let model as Model: replacing(model)
        case let models as [Model]: models.map { replacing($0) }
        default: value
        }
    }
}
