import Formats
import Hummingbird
import Numbering
import Registry

/// `/area-codes`: the status, location and aging periods of area codes.
struct AreaCodePages: Sendable {
    let areaCodes: AreaCodes

    private static let table = SortedList<Versioned<AreaCodeRecord>>(
        path: "/area-codes",
        noun: "area code",
        natural: "code",
        pageSize: 100,
        columns: [
            .init(key: "code", title: "Code") { $0.record.areaCode.written },
            .init(key: "location", title: "Location") { $0.record.place ?? "" },
            .init(key: "country", title: "Country", style: "phone-column") { $0.record.country ?? "" },
            .init(key: "type", title: "Type", style: "phone-column") { $0.record.kind.rawValue },
            .init(key: "overlay", title: "Overlay") { $0.record.overlay ?? "" },
            .init(key: "status", title: "Status") { $0.record.status == .open ? "open" : "closed" },
        ]
    )

    var handlers: [PageHandler] {
        [
            PageHandler(.get, "/area-codes", .anybody) { request in try list(request) },
            PageHandler(.post, "/area-codes", .operation(.manageAreaCodes), failingOn: list, handle: add),
            PageHandler(.get, "/area-codes/{code}", .anybody) { request in try await show(request) },
            PageHandler(.post, "/area-codes/{code}", .operation(.manageAreaCodes), handle: change),
        ]
    }

    private func list(_ request: PageRequest, problem: Explanation? = nil) throws -> Response {
        let text = (request.query["q"] ?? "").lowercased()
        let found = request.records.tables.areaCodes.filter { entry in
            text.isEmpty || entry.record.areaCode.digits.hasPrefix(text)
                || entry.record.areaCode.written.hasPrefix(text)
                || (entry.record.place ?? "").lowercased().contains(text)
        }
        if Self.table.isDownload(request) { return Self.table.download(found, request) }
        let (shown, list) = Self.table.page(of: found, request)
        let display: Display = [
            "q": request.query["q"] ?? "", "canManage": request.may(.manageAreaCodes, .common),
            "isEmpty": found.isEmpty,
            "code": request.form["code"] ?? "", "place": request.form["place"] ?? "", "list": list,
            "rows": shown.map { entry -> Display in
                [
                    "code": entry.record.areaCode.written, "path": "/area-codes/\(entry.record.areaCode)",
                    "place": entry.record.place ?? "", "country": entry.record.country ?? "",
                    "kind": entry.record.kind.rawValue, "isOpen": entry.record.status == .open,
                    "overlay": entry.record.overlay?.replacing("/", with: ", ") ?? "",
                ]
            },
        ]
        return request.page("area-codes", title: "Area codes", display, problem: problem)
    }

    private func add(_ request: PageRequest) async throws -> Response {
        let code = try request.areaCode(request.form, "code")
        guard let code else { throw Explanation.field("code", "is required") }
        var draft = AreaCodeDraft()
        draft.status = .open
        draft.kind = .geographic
        draft.place = .some(request.form["place"])
        var command = try request.command()
        command.expectedVersion = command.expectedVersion ?? 0
        let start = ContinuousClock.now
        let entry = try await request.adding("This area code") { try await areaCodes.put(code, draft, command) }
        return request.redirect(
            "/area-codes/\(code)",
            notice: "Area code \(code.written) was added.",
            decided: entry.version,
            since: start
        )
    }

    private func code(_ request: PageRequest) throws -> AreaCode {
        try request.parameter("code") { AreaCode($0) }
    }

    private func show(_ request: PageRequest, problem: Explanation? = nil) async throws -> Response {
        let code = try code(request)
        guard let entry = await request.records.areaCode(code) else { throw Explanation.notFound }
        let record = entry.record
        request.country.follow(code.countryCode)
        let aging = request.country.plan.aging ?? record.agingPolicy
        let edit = EditForm(
            request,
            [
                ("place", record.place ?? ""), ("timeZone", record.timeZone ?? ""), ("overlay", record.overlay ?? ""),
                ("residentialDays", "\(record.agingPolicy.residentialDays)"),
                ("businessDays", "\(record.agingPolicy.businessDays)"),
            ]
        )
        var display: Display = [
            "code": code.written, "path": "/area-codes/\(code)", "isOpen": record.status == .open,
            "isDeactivating": record.deactivation != nil, "kind": record.kind.rawValue, "place": record.place ?? "",
            "country": record.country ?? "", "timeZone": record.timeZone ?? "", "overlay": record.overlay ?? "",
            "residential": "\(aging.residentialDays)", "business": "\(aging.businessDays)", "linked": code.linked,
            "hasPlanAging": request.country.plan.aging != nil,
            "version": "\(entry.version)", "updated": request.site.timeDisplay(record.updatedAt),
            "canManage": request.may(.manageAreaCodes, .common), "isSearched": record.kind == .geographic,
            "formPlace": edit["place"], "formZone": edit["timeZone"], "formOverlay": edit["overlay"],
            "formResidential": edit["residentialDays"], "formBusiness": edit["businessDays"], "edit": edit.display,
        ]
        if let caller = request.caller, request.may(.manageAreaCodes, .common),
            let history = try? await request.site.log.history(of: .areaCode(code), caller: caller)
        {
            display["history"] = HistoryDisplay.make(history, request.site, limit: 12)
            display["chain"] = HistoryDisplay.chain(history)
        }
        return request.page("area-code", title: "Area code \(code.written)", display, problem: problem)
    }

    private func change(_ request: PageRequest) async throws -> Response {
        let code = try code(request)
        return try await request.failing(on: show) {
            var draft = AreaCodeDraft()
            switch request.form["standing"] {
            case "open": draft.status = .open
            case "close": draft.status = .closed
            default:
                if request.form.isEdited("place") { draft.place = .some(request.form["place"]) }
                if request.form.isEdited("timeZone") { draft.timeZone = .some(request.form["timeZone"]) }
                if request.form.isEdited("overlay") { draft.overlay = .some(request.form["overlay"]) }
                guard request.form.isEdited("residentialDays") || request.form.isEdited("businessDays") else { break }
                let residential = request.form["residentialDays"].flatMap { Int($0) } ?? 0
                let business = request.form["businessDays"].flatMap { Int($0) } ?? 0
                guard let policy = AgingPolicy(residentialDays: residential, businessDays: business) else {
                    throw Explanation.field("residentialDays", "must be 45 to 90 days (45 to 365 for business)")
                }
                draft.agingPolicy = policy
            }
            let start = ContinuousClock.now
            let entry = try await areaCodes.put(code, draft, mustExist: true, request.command())
            let text =
                entry.record.deactivation == nil
                ? "Your changes were saved." : "The area code closes as soon as every node has confirmed."
            return request.redirect("/area-codes/\(code)", notice: text, decided: entry.version, since: start)
        }
    }
}
