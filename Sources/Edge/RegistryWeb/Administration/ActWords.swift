import Numbering
import Registry

extension AdministrativeAct {
    var author: String { provenance.map { HistoryModel.name(ofActor: $0.actor) } ?? "not recorded" }

    /// What was done, such as `Carrier deactivated`.
    var headline: String {
        let entry = entries[0]
        return switch (entry.subject, effect) {
        case (_, .erased): "Personal data erased"
        case (_, .erasedUnderHold): "Personal data erased despite a legal hold"
        case (.members(let summary), _): summary.capitalizedFirst
        case (.companies, _): entry.changes.map(Self.sentence).joined(separator: "; ")
        case (.merger, _): "Started a merger"
        case _ where provenance?.operation == .resolveFork: Operation.resolveFork.eventName
        case (.policy, _): "Policy changed"
        case (.fields, _): "Custom fields changed"
        case (.reversal, _): effect == .added ? "Port reversal started" : "Port reversal answered"
        case (.number, .rerouted): "Number rerouted"
        case (.number, _) where provenance?.operation == .handOverNumber: "Number transferred"
        case (.number, _) where provenance?.operation == .requestPort && carriers.count == 2: "Number ported"
        case (.number, _), (.portOrder, _): provenance?.operation.eventName ?? ""
        case (.block, .transferred):
            carriers.count == 2 ? "Block transferred" : carriers.isEmpty ? "Block granted" : "Block taken back"
        case (.block, _): "Block \(effect.rawValue)"
        case (.carrier, _): "Carrier \(effect.rawValue)"
        case (.areaCode, _): "Area code \(effect.rawValue)"
        case (.plan, _): "Numbering plan \(effect.rawValue)"
        case (.hook, _): "Webhook \(effect.rawValue)"
        case (.certificate, _): "Certificate \(effect.rawValue)"
        case (.identityProvider, _): "Single sign-on \(effect.rawValue)"
        case (.apiKey, .removed): "API key revoked"
        case (.apiKey, _): "API key \(effect.rawValue)"
        case (.account, _): "Account \(effect.rawValue)"
        case (.customer, _): "Customer \(effect.rawValue)"
        }
    }

    private static func sentence(about company: TableChange) -> String {
        guard let carriers = company.new else { return "Removed the company \(company.field)" }
        return (company.old == nil ? "Added the company" : "Changed the carriers of")
            + " \(company.field) (\(carriers))"
    }
}

extension AdministrativeAct.Entry {
    func link(_ request: PageRequest) -> (text: String, path: String) {
        switch subject {
        case .members: return ("Cluster", "/cluster")
        case .companies: return ("Member companies", "/companies")
        case .policy: return ("Policy", "/policy")
        case .plan(let code): return ("+\(code)", "/countries/\(code)")
        case .fields:
            return ("Custom fields", request.may(.importNumbers, .init(ocn: request.caller?.ocn)) ? "/fields" : "")
        case .portOrder(let id): return ("Port order", "/port-orders/" + id.uuid)
        case .reversal(let id): return ("Reversal", "/port-reversals/" + id.uuid)
        case .carrier(let ocn), .merger(let ocn), .certificate(let ocn), .identityProvider(let ocn), .customer(let ocn),
            .apiKey(let ocn), .account(let ocn):
            return (request.site.carrier(ocn), "/ocns/\(ocn)")
        // A removed webhook has no page.
        case .hook(let id): return ("Webhook \(id)", "/hooks")
        case .areaCode(let code): return (request.country.written(code), "/area-codes/\(code)")
        case .block(let block): return (block.written, "/blocks/\(block)")
        case .number(let number):
            let model = request.site.numberModel(number)
            return (model["national"] as? String ?? "", model["path"] as? String ?? "")
        }
    }

    /// The values before and after, as a history shows them.
    func changeModels(_ request: PageRequest) -> [Model] {
        switch subject {
        case .number: HistoryModel.rows(ofNumber: changes, LossWords(request: request), request.site)
        case .companies: HistoryModel.rows(changes.filter { $0.old != nil }, request.site)
        case .policy:
            HistoryModel.rows(
                changes.compactMap { change in
                    guard let setting = try? PolicySetting.named(change.field) else { return nil }
                    return TableChange(
                        field: change.field,
                        old: change.old.map { setting.words($0) },
                        new: setting.words(change.new ?? "")
                    )
                },
                request.site
            )
        default: HistoryModel.rows(changes, request.site)
        }
    }

    /// The same for a download, or `nil` if no value is shown.
    func changeText(_ request: PageRequest) -> String? {
        let lines = changeModels(request).map { model in
            let texts = ["label", "old", "new"].map { model[$0] as? String ?? "" }
            return "\(texts[0]): " + (texts[1].isEmpty ? "" : "\(texts[1]) → ")
                + (texts[2].isEmpty ? "removed" : texts[2])
        }
        return lines.isEmpty ? nil : "\(link(request).text) (\(lines.joined(separator: "; ")))"
    }
}
