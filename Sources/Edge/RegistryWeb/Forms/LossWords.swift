import Numbering
import Registry

/// Puts a preview's changes into the console's words.
struct LossWords {
    let request: PageRequest

    /// The most records whose losses a question lists one by one.
    private static let listedRecords = 3

    /// One line for each loss of a few records, or one for each field of many. No lines if nothing is lost.
    func lines(_ entries: [ChangePreview.Entry]) -> [String] {
        let entries = entries.filter { !$0.losses.isEmpty }
        guard entries.count <= Self.listedRecords else {
            return entries.lossCounts.map {
                "\(FieldWords.label($0.field)): removed or replaced on \($0.count) records"
            }
        }
        return entries.flatMap { entry in
            entry.losses.map { loss -> String in
                let label =
                    (entries.count > 1 ? entry.record.capitalizedFirst + ", " : "") + FieldWords.label(loss.field)
                let (old, new) = values(of: loss)
                if let sentence = sentence(aboutPort: loss) { return sentence }
                guard loss.old != nil else { return "\(label): \(new.isEmpty ? "removed" : "replaced")" }
                return new.isEmpty ? "\(label): “\(old)” is removed" : "\(label): “\(old)” becomes “\(new)”"
            }
        }
    }

    /// What a port or a port order loses. The usual words would suggest that the numbers themselves are removed.
    private func sentence(aboutPort loss: ChangePreview.Change) -> String? {
        let site = request.site
        if loss.field == "numbers", let numbers = loss.old {
            // A long list is cut off in the middle of a number.
            let national = numbers.replacing(/\+?\d*…/, with: "…").replacing(/\+\d+/) { match in
                TelephoneNumber(e164: String(match.output)).map(site.configuration.national) ?? String(match.output)
            }
            return "These numbers stay where they are: " + national
        }
        if loss.field == "dueAt", let old = loss.old, let new = loss.new {
            return site.replacingTimestamps(in: "The numbers port on \(new) instead of \(old)", site.pageZone)
        }
        guard loss.field == "port", let state = loss.new.flatMap(PortState.init(rawValue:)) else { return nil }
        return "The port will be \(PortWords.state(state).lowercased())"
    }

    /// A change's old and new value, which are empty if there is none.
    func values(of change: ChangePreview.Change) -> (old: String, new: String) {
        let old = change.old.map { shown($0, in: change.field) } ?? (change.isLoss ? "hidden" : "")
        return (old, change.new.map { shown($0, in: change.field) } ?? "")
    }

    func shown(_ text: String, in field: String) -> String {
        if [NumberField.ocn, .altSPID, .portedFrom, .originalOCN].map(\.name).contains(field), let ocn = OCN(text) {
            return request.site.carrier(ocn)
        }
        if field == NumberField.stateUntil.name {
            return request.site.replacingTimestamps(in: text, request.site.pageZone)
        }
        if field == NumberField.reachability.name { return text.replacing("100 10 sip ", with: "") }
        if field == NumberField.lock.name { return text.replacing("_", with: " ") }
        guard field == NumberField.customer.name, let id = CustomerID(text), let caller = request.caller else {
            return text
        }
        return request.site.customers.known(id, caller: caller)?.name ?? text
    }
}
