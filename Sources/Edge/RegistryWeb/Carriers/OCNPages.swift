import Formats
import Hummingbird
import Numbering
import Registry

/// `/ocns`: the carriers. The list is public, and system administrators can edit the list.
struct OCNPages: Sendable {
    let ocns: OCNs
    let blocks: Blocks
    let certificates: Certificates
    let identityProviders: IdentityProviders

    private static var table: SortedList<Versioned<OCNRecord>> {
        SortedList<Versioned<OCNRecord>>(
            path: "/ocns",
            noun: "carrier",
            natural: "ocn",
            pageSize: 100,
            columns: [
                .init(key: "ocn", title: FieldWords.label("ocn")) { $0.record.ocn.description },
                .init(key: "company", title: "Company") { $0.record.company },
                .init(key: "state", title: "State", style: "phone-column") { $0.record.state ?? "" },
                .init(key: "type", title: "Type", style: "phone-column") { $0.record.companyType.rawValue },
                .init(key: "status", title: "Status") { $0.record.isActive ? "active" : "inactive" },
                .init(key: "updated", title: "Updated", style: "phone-column") { $0.record.updatedAt.description },
            ].filter { PageCountry.current.plan.has(.americanTerms) || !["state", "type"].contains($0.key) }
        )
    }

    var handlers: [PageHandler] {
        [
            PageHandler(.get, "/ocns", .anybody) { request in try list(request) },
            PageHandler(.post, "/ocns", .operation(.manageOCNs), failingOn: list, handle: put),
            PageHandler(.get, "/ocns/{ocn}", .anybody) { request in try await show(request) },
            PageHandler(.post, "/ocns/{ocn}", .operation(.manageOCNs), handle: edit),
            PageHandler(.post, "/ocns/{ocn}/routing", .operation(.setRouting), handle: setRouting),
            PageHandler(.post, "/ocns/{ocn}/contacts", .operation(.manageAccounts), handle: setContacts),
        ]
    }

    private func list(_ request: PageRequest, problem: Explanation? = nil) throws -> Response {
        let text = (request.query["q"] ?? "").lowercased()
        let found = request.records.tables.ocns.filter { entry in
            text.isEmpty || entry.record.company.lowercased().contains(text)
                || entry.record.ocn.description.lowercased().hasPrefix(text)
                || entry.record.listedAs.contains { $0.lowercased().contains(text) }
        }
        if Self.table.isDownload(request) { return Self.table.download(found, request) }
        let (shown, list) = Self.table.page(of: found, request)
        let display: Display = [
            "q": request.query["q"] ?? "", "canManage": request.may(.manageOCNs, .common), "isEmpty": found.isEmpty,
            "formOCN": request.form["ocn"] ?? "", "company": request.form["company"] ?? "",
            "state": request.form["state"] ?? "",
            "types": Choices.display(CompanyType.self, chosen: request.form["companyType"] ?? "UNKNOWN"),
            "list": list,
            "rows": shown.map { entry -> Display in
                [
                    "ocn": entry.record.ocn.description, "company": entry.record.company,
                    "state": entry.record.state ?? "", "type": entry.record.companyType.rawValue,
                    "isActive": entry.record.isActive, "updated": request.site.timeDisplay(entry.record.updatedAt),
                ]
            },
        ]
        return request.page("ocns", title: "Carriers", display, problem: problem)
    }

    private func put(_ request: PageRequest) async throws -> Response {
        let code = try request.form.read("ocn", "must be four digits or letters") { OCN(written: $0) }
        var draft = try draft(request)
        let ocn = try code ?? generatedOCN(for: draft, request)
        draft.isActive = true
        let start = ContinuousClock.now
        var command = try request.command()
        // The form that adds a carrier must not overwrite an existing one.
        command.expectedVersion = command.expectedVersion ?? 0
        let entry = try await request.adding("\(FieldWords.label("ocn")) \(ocn)") {
            try await ocns.put(ocn, draft, command)
        }
        return request.redirect("/ocns/\(ocn)", notice: "The carrier was added.", decided: entry.version, since: start)
    }

    /// Returns the OCN that an import would give a carrier that has none, or the one that it already has.
    private func generatedOCN(for draft: OCNDraft, _ request: PageRequest) throws -> OCN {
        let (tables, home) = (request.records.tables, request.country.home)
        let implied = home.has(.issuedOCNs) ? nil : draft.company.map { "\(home.country):\($0)" }
        guard let listing = draft.listedAs?.first ?? implied else { throw Explanation.field("ocn", "is required") }
        let known = tables.ocns.first { $0.record.listedAs.includes(listing: listing) }
        let candidate = CarrierNames.candidates(for: listing).first {
            tables.ocn($0) == nil || tables.company(of: $0) == draft.company
        }
        guard let ocn = known?.record.ocn ?? candidate else { throw Explanation.field("ocn", "is required") }
        return ocn
    }

    private func draft(_ request: PageRequest) throws -> OCNDraft {
        var draft = OCNDraft()
        if request.form.isEdited("company") { draft.company = request.form["company"] ?? "" }
        if request.form.isEdited("state") { draft.state = .some(request.form["state"]?.uppercased()) }
        if request.form.isEdited("companyType") { draft.companyType = try request.form.choice("companyType") }
        if request.form.isEdited("listedAs") {
            draft.listedAs = (request.form["listedAs"] ?? "").split(whereSeparator: \.isNewline).map {
                FormValues.trimmed(String($0))
            }.filter { !$0.isEmpty }
        }
        return draft
    }

    func ocn(_ request: PageRequest) throws -> OCN {
        try request.parameter("ocn") { OCN(written: $0) }
    }

    func show(_ request: PageRequest, problem: Explanation? = nil) async throws -> Response {
        let ocn = try ocn(request)
        guard let entry = await request.records.ocn(ocn) else { throw Explanation.notFound }
        let record = entry.record
        let blocks = await blocks.list(BlockQuery(ocn: ocn, limit: 12))
        let edit = EditForm(
            request,
            [
                ("company", record.company), ("state", record.state ?? ""),
                ("companyType", record.companyType.rawValue), ("listedAs", record.listedAs.joined(separator: "\n")),
            ]
        )
        let routing = EditForm(
            request,
            [
                ("routingNumber", request.country.written(lrn: record.routing.standard)),
                ("routing", RoutingForm.text(record.routing)),
            ]
        )
        var display: Display = [
            "ocn": ocn.description, "company": record.company, "state": record.state ?? "",
            "type": record.companyType.rawValue, "isActive": record.isActive,
            "isDeactivating": record.deactivation != nil,
            "version": "\(entry.version)", "updated": request.site.timeDisplay(record.updatedAt),
            "canManage": request.may(.manageOCNs, .common), "canList": request.may(.listHoldings, .init(ocn: ocn)),
            "rarePages": request.caller?.carrier == ocn ? Navigation.rarePages(for: request) : [],
            "types": Choices.display(CompanyType.self, chosen: edit["companyType"]),
            "formCompany": edit["company"], "formState": edit["state"], "edit": edit.display,
            "formListedAs": edit["listedAs"], "listedAs": record.listedAs.joined(separator: ", "),
            "blocks": blocks.items.map { block -> Display in
                BlockPages.link(block.record.prefix)
            },
            "routingNumber": routing["routingNumber"], "routing": routing["routing"], "routingEdit": routing.display,
            "canRoute": request.may(.setRouting, .init(ocn: ocn)),
            "hasBlocks": !blocks.items.isEmpty, "hasMoreBlocks": blocks.next != nil,
        ]
        display["canEdit"] = request.may(.manageOCNs, .init(ocn: ocn))
        display["isOfNoMember"] =
            request.may(.setRouting, .init(ocn: ocn))
            && request.records.knownCharter.map { $0.company(of: ocn) == nil } == true
        display["mergerNews"] = await MergerNews.all(of: ocn, request)
        let signing = certificates.list(of: ocn)
        display["hasCertificates"] = !signing.isEmpty
        display["certificates"] = signing.map { CertificateDisplay.make($0.record, request.site) }
        display["canSign"] = request.may(.manageCertificates, .init(ocn: ocn))
        if request.may(.manageIdentityProvider, .init(ocn: ocn)) {
            display["provider"] = IdentityProviderDisplay.make(identityProviders, ocn, request)
        }
        if record.showsContacts(to: request.caller) {
            display["desk"] = CarrierContactsForm.display(record, request)
        }
        if let caller = request.caller, request.may(.readHistory, .init(ocn: ocn)),
            let history = try? await request.site.log.history(of: .carrier(ocn), caller: caller)
        {
            display["history"] = HistoryDisplay.make(history, request.site, limit: 12)
            display["chain"] = HistoryDisplay.chain(history)
        }
        return request.page("ocn", title: record.company, display, problem: problem)
    }

    /// Changes a record that belongs to the carrier, and returns to the carrier's page.
    func change<Record>(
        _ request: PageRequest,
        _ notice: String,
        _ change: (OCN, RegistryRequest) async throws -> Versioned<Record>
    ) async throws -> Response {
        let ocn = try ocn(request)
        return try await request.failing(on: show) {
            let start = ContinuousClock.now
            let entry = try await change(ocn, request.command())
            return request.redirect("/ocns/\(ocn)", notice: notice, decided: entry.version, since: start)
        }
    }

    /// Replaces the carrier's routing.
    private func setRouting(_ request: PageRequest) async throws -> Response {
        let ocn = try ocn(request)
        return try await request.failing(on: show) {
            let start = ContinuousClock.now
            let draft = try RoutingForm.draft(request, after: request.records.tables.ocn(ocn)?.record.routing ?? .none)
            let entry = try await ocns.put(ocn, draft, mustExist: true, request.command())
            return request.redirect(
                "/ocns/\(ocn)",
                notice: "Routing updated.",
                decided: entry.version,
                since: start,
                warnings: request.site.routes.warnings(about: draft, of: ocn).map { request.site.readable($0) }
            )
        }
    }

    /// Replaces the carrier's contacts with the rows of the form.
    private func setContacts(_ request: PageRequest) async throws -> Response {
        let ocn = try ocn(request)
        return try await request.failing(on: show) {
            var draft = OCNDraft()
            draft.contacts = try CarrierContactsForm.contacts(request)
            if request.form.isEdited(CarrierContactsForm.declines) {
                draft.acceptsSubscriberPorts = request.form[CarrierContactsForm.declines] == "no"
            }
            _ = try await ocns.put(ocn, draft, mustExist: true, request.command())
            return request.redirect("/ocns/\(ocn)", notice: "The contacts are saved.")
        }
    }

    private func edit(_ request: PageRequest) async throws -> Response {
        let ocn = try ocn(request)
        return try await request.failing(on: show) {
            var draft = OCNDraft()
            switch request.form["standing"] {
            case "activate": draft.isActive = true
            case "deactivate": draft.isActive = false
            default: draft = try self.draft(request)
            }
            let start = ContinuousClock.now
            let entry = try await ocns.put(ocn, draft, mustExist: true, request.command())
            let text =
                entry.record.deactivation == nil
                ? "Your changes were saved." : "Deactivation is waiting for every node to confirm."
            return request.redirect("/ocns/\(ocn)", notice: text, decided: entry.version, since: start)
        }
    }
}
