import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// The options of an import, which both its first page and its preview have.
enum ImportForm {
    static func title(_ kind: ImportKind) -> String {
        kind == .migration ? "Migrate an inventory" : "Import " + kind.noun
    }

    /// Reads the settings of a preview. Those of an `earlier` one say which file it is about.
    static func settings(_ form: FormValues, after earlier: ImportSettings? = nil, _ request: PageRequest) throws
        -> ImportSettings
    {
        let kind: ImportKind =
            try form.read("kind", "must be selected from the list") { ImportKind(rawValue: $0) } ?? .numbers
        let pairs = { (name: String) -> String? in
            let all: [String] = form.all(name).filter { !$0.isEmpty }
            return all.isEmpty ? nil : all.joined(separator: ",")
        }
        var query = Model<API.ImportQuery>()
        (query.kind, query.dryRun, query.country) = (kind, true, try request.chooseCountry(form)?.country)
        query.name = (form["name"].map { String($0.prefix(255)) }) ?? earlier?.query.name
        query.sheet = form.raw("sheet").flatMap { $0.isEmpty ? nil : $0 } ?? earlier?.query.sheet
        // The menus show the kept mapping, so they have all of it. Another kind of file has other columns.
        if form.flag("isMapped"), kind == earlier?.kind {
            (query.columns, query.statuses, query.lineTypes) = (pairs("column"), pairs("status"), pairs("lineType"))
            query.forgetMapping = true
        }
        if kind.isPrivate { query.ocn = try request.ocn("ocn") }
        switch kind {
        case .numbers:
            (query.addCustomers, query.blankCells) = (
                form.flag("addCustomers"), form.flag("keepBlank") ? .keep : .clear
            )
            (query.keepReachability, query.correctCustomer) = (
                form.flag("keepReachability"), form.flag("correctCustomer")
            )
        case .migration: query.ported = form.flag("ported")
        case .blocks:
            (query.unknownOCNs, query.moveInService) = (
                form.flag("addCarriers") ? .add : .reject, form.flag("moveInService")
            )
            (query.rename, query.freeOmitted) = (form["rename"], form["freeOmitted"])
        case .areaCodes, .carriers: query.replace = form.flag("replace")
        }
        var settings = ImportSettings(query, encoding: form["encoding"])
        settings.isSketched = true
        return settings
    }

    /// The options as they were entered, even if one is invalid.
    static func display(_ form: FormValues, _ request: PageRequest) -> Display {
        var display: Display = kinds(choosing: form["kind"].flatMap { ImportKind(rawValue: $0) }, request)
        for name in ["ocn", "rename", "freeOmitted"] { display[name] = form[name] ?? "" }
        display["source"] = form["name"] ?? ""
        for name in [
            "ported", "replace", "addCustomers", "keepBlank", "keepReachability", "correctCustomer", "addCarriers",
            "moveInService",
        ] { display[name] = form.flag(name) }
        return display
    }

    static func display(_ settings: ImportSettings?, _ request: PageRequest) -> Display {
        let query: Model<API.ImportQuery> = settings?.query ?? .init { $0.kind = .numbers }
        let options: Display = [
            "ocn": query.ocn?.description ?? "", "ported": query.ported == true, "replace": query.replace == true,
            "addCustomers": query.addCustomers == true, "keepBlank": query.blankCells == .keep,
            "keepReachability": query.keepReachability == true, "correctCustomer": query.correctCustomer == true,
            "addCarriers": query.unknownOCNs == .add, "moveInService": query.moveInService == true,
            "source": query.name ?? "", "rename": query.rename ?? "", "freeOmitted": query.freeOmitted ?? "",
        ]
        return options.merging(kinds(choosing: query.kind, request)) { $1 }
    }

    private static func kinds(choosing chosen: ImportKind?, _ request: PageRequest) -> Display {
        let kinds: [ImportKind] = ImportKind.allCases.filter {
            PageHandler.admits(request.caller, .operation($0.operation))
        }
        return [
            "hasKinds": kinds.count > 1,
            "kinds": kinds.map {
                ["value": $0.rawValue, "text": title($0), "isChosen": $0 == chosen ?? .numbers] as Display
            },
        ]
    }
}
