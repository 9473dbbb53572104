import Numbering

/// A policy setting as a field of a form. Only the kind of its value matters here, so a new setting needs no code.
///
/// The form carries each setting's original value as `was.NAME`. That tells a cleared checkbox from a field that the form
/// doesn't have, and keeps one administrator from undoing another's change to a setting that they left alone.
struct PolicyField {
    let setting: PolicySetting
    let form: FormValues

    /// The value that the setting had when the form was opened.
    private var original: String? { form.raw("was." + setting.name) }

    /// The value that the user entered, or `nil` if the user left the setting alone.
    var change: String? {
        let values = form.all(setting.name)
        var text = values.joined(separator: ", ")
        if values.isEmpty {
            // Browsers send nothing for a checkbox that is off.
            guard original != nil else { return nil }
            switch setting.kind {
            case .flag: text = "false"
            case .set: text = PolicySetting.unset
            case .number, .limit, .choice, .dates, .country: return nil
            }
        }
        let value = (try? setting.normalized(text)) ?? text
        return value == original ? nil : value
    }

    /// The field's display. `value` is the setting's current value.
    func display(value: String) -> Display {
        let entered = change ?? value
        var display: Display = [
            "name": setting.name, "label": setting.label, "summary": setting.summary, "was": value,
            "entered": entered == PolicySetting.unset ? "" : entered,
            "shown": setting.words(value), "default": setting.words(setting.defaultValue),
        ]
        if let original, original != value {
            display["conflict"] = ["old": setting.words(original), "isEdited": change != nil] as Display
        }
        func options(_ options: [PolicySetting.Option]) -> Display {
            let chosen = entered.items
            let displays = options.map { option -> Display in
                [
                    "value": option.value, "text": option.label.capitalizedFirst,
                    "isChosen": chosen.contains(option.value),
                ]
            }
            return ["options": displays]
        }
        func bounds(_ range: ClosedRange<Int>, _ unit: String, isOptional: Bool) -> Display {
            [
                "min": "\(range.lowerBound)", "max": "\(range.upperBound)", "unit": unit,
                "isOptional": isOptional,
            ]
        }
        switch setting.kind {
        case .flag: display["asSwitch"] = ["isOn": entered == "true"] as Display
        case .number(let range, let unit): display["asNumber"] = bounds(range, unit, isOptional: false)
        case .limit(let range, let unit): display["asNumber"] = bounds(range, unit, isOptional: true)
        case .choice(let all): display["asMenu"] = options(all)
        case .set(let all): display["asCheckboxes"] = options(all.map { ($0.value, PageCountry.terms($0.label)) })
        case .dates: display["asDates"] = true
        case .country: display["asMenu"] = options(PageCountry.current.policy.plans.map { ($0.country, $0.title) })
        }
        return display
    }
}

extension PolicySetting {
    /// A stored value in plain words, such as `On`, `7 days` or `No limit`.
    func words(_ value: String) -> String {
        switch kind {
        case .flag: return value == "true" ? "On" : "Off"
        case .number(_, let unit), .limit(_, let unit):
            return Int(value).map { CountWords.counted($0, String(unit.dropLast())) } ?? "No limit"
        case .choice(let options), .set(let options):
            let labels = options.filter { value.items.contains($0.value) }.map { PageCountry.terms($0.label) }
            return labels.isEmpty ? "None" : labels.joined(separator: ", ").capitalizedFirst
        case .dates: return value.capitalizedFirst
        case .country: return PageCountry.current.policy.plans.named(value)?.title ?? value
        }
    }
}

extension String {
    /// The items of a stored list.
    fileprivate var items: [String] { split { $0 == "," || $0 == " " }.map(String.init) }
}
