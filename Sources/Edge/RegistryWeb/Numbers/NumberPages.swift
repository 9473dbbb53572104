import Formats
import Hummingbird
import Numbering
import Paxos
import Registry
import RegistryHTTP
import Replication

/// `/numbers/{number}`: a number's page. Its content depends on the visitor's role.
struct NumberPages: Sendable {
    let numbers: Numbers

    var handlers: [PageHandler] {
        [
            PageHandler(.get, "/numbers/{number}", .anybody) { request in try await show(request) },
            PageHandler(.post, "/numbers/{number}/update", .operation(.updateNumber), handle: update),
            PageHandler(.get, "/numbers/{number}/history", .operation(.readHistory), handle: history),
        ]
    }

    /// Renders the page. If `problem` is set, the page shows the error and keeps the form's values.
    func show(_ request: PageRequest, problem: Explanation? = nil) async throws -> Response {
        let number = try request.number()
        var display: Display = ["number": request.site.numberDisplay(number)]
        request.country.reading = NationalReading(
            [request.query["typed"], try request.parameter("number")].compactMap(\.self).filter {
                (try? request.site.configuration.api.number($0)) == number
            },
            request
        )
        display["issued"] = request.site.configuration.placeName(number) ?? ""
        let title = request.site.configuration.national(number)
        let consistency: Consistency = request.records.status.isQuorumReachable ? .linearizable : .local
        if let caller = request.caller, numbers.unregistered(number, for: caller) != nil {
            display["portable"] = number.digits
        }
        let found: NumberStatus
        do throws(RequestFailure) {
            found = try await numbers.show(
                number,
                consistency: consistency,
                caller: request.caller,
                from: request.origin
            )
        } catch {
            guard let refusal = error.refusal else { throw error }
            if case .rateLimited = refusal { throw error }
            let explanation = Explanation(refusal, site: request.site)
            display["rule"] = ["title": explanation.title, "detail": explanation.detail] as Display
            return request.page("number-available", title: title, display, problem: problem)
        }
        switch found {
        case .available(let available):
            display.merge(Self.available(available, request)) { _, new in new }
            if let caller = request.caller { display["hasHistory"] = await numbers.hasHistory(number, for: caller) }
            return request.page("number-available", title: title, display, problem: problem)
        case .held(let entry):
            display.merge(NumberDisplay(request: request, entry: entry, problem: problem).display) { _, new in new }
            if entry.record.reachability.isEmpty, request.allows(.update, on: entry) {
                display["offer"] = await request.addressOffer(for: [number], of: entry.record.customer.map { .id($0) })
            }
            display["openReversal"] = await PortReversalDisplay.openRequest(for: entry.record, request)
            let boundary = request.caller?.role == .systemAdministrator ? request.caller?.enforcedBoundary : nil
            display["otherMember"] = boundary?.otherCompany(of: entry.record.ocn) ?? ""
            if request.may(.readHistory, entry.record.resource), let caller = request.caller,
                let history = try? await numbers.history(of: number, caller: caller)
            {
                display["history"] = HistoryDisplay.make(ofNumber: history, request, limit: 12)
                display["hasMoreHistory"] = history.entries.count > 12
                display["chain"] = HistoryDisplay.chain(history)
            }
            return request.page("number", title: title, display, problem: problem)
        }
    }

    /// Renders the page with a form's error, which suggests similar numbers if this one is taken.
    func showRefusal(_ request: PageRequest, problem: Explanation) async throws -> Response {
        var problem = problem
        if problem.code == "taken" { problem.takenNumber = try request.number() }
        return try await show(request, problem: problem)
    }

    private static func available(_ available: AvailableNumber, _ request: PageRequest) -> Display {
        let holder = available.blockHolder
        let caller = request.caller
        var display: Display = [
            "isAvailable": true, "state": request.site.stateDisplay(.available), "version": "\(available.version)",
            "canTake": request.allowsAllocating(available.number),
            "isAdministrator": caller?.role == .systemAdministrator,
            "ocn": request.form["ocn"] ?? holder?.description ?? "", "cnam": request.form["cnam"] ?? "",
            "zip": request.form["location_zip"] ?? "", "isPublic": caller == nil,
            "types": Choices.display(LineType.self, chosen: request.form["type"]),
            "mail": request.form["mail"] ?? "",
            "canSubscribe": caller == nil
                && request.site.configuration.registrar.map { holder == nil || holder == $0 } ?? false,
        ]
        if let registrar = request.site.configuration.registrar {
            display["registrar"] = request.site.carrierDisplay(registrar)
        }
        if let holder { display["blockHolder"] = request.site.carrierDisplay(holder) }
        return display
    }

    // MARK: - Editing

    private func update(_ request: PageRequest) async throws -> Response {
        let number = try request.number()
        let start = ContinuousClock.now
        return try await request.failing(on: show) {
            var values: [String: String] = [:]
            let builtIn = NumberField.settableNames.filter { $0 != NumberField.certificate.name }
            for (name, value) in request.form.pairs where builtIn.contains(name) || CustomField.name(inKey: name) != nil
            {
                if request.form.isEdited(name) { values[name] = value.withoutCarriageReturns }
            }
            let certificate = request.form["certificate"]?.withoutCarriageReturns
            guard !values.isEmpty || certificate != nil else {
                return request.redirect("/numbers/\(number)", notice: "No changes to save.")
            }
            var changes = try await request.numberChanges(values, plan: request.country.policy.plan(of: number))
            changes.keepsReachability = request.form.flag(NumberChanges.keepingName)
            changes.correctsCustomer = request.form.flag(NumberChanges.correctingName)
            let entry = try await numbers.update(
                number,
                changes: changes,
                certificate: certificate,
                request.command()
            )
            return request.redirect(
                "/numbers/\(number)",
                notice: "Your changes were saved.",
                decided: entry.version,
                since: start
            )
        }
    }

    private func history(_ request: PageRequest) async throws -> Response {
        let number = try request.number()
        let history = try await numbers.history(of: number, caller: request.person())
        return request.page(
            "history",
            title: "History of " + request.site.configuration.national(number),
            [
                "number": request.site.numberDisplay(number),
                "history": HistoryDisplay.make(ofNumber: history, request, limit: .max),
                "chain": HistoryDisplay.chain(history),
            ]
        )
    }
}

extension PageRequest {
    /// Redirects with details that are folded away under the notice: the version, the deciding node and the latency.
    func redirect(
        _ path: String,
        notice: String,
        decided version: UInt64,
        since start: ContinuousClock.Instant,
        warnings: [String] = []
    ) -> Response {
        let status = records.status
        let milliseconds: Double = (ContinuousClock.now - start) / .milliseconds(1)
        let shown = milliseconds < 10 ? "\((milliseconds * 10).rounded() / 10)" : "\(Int(milliseconds.rounded()))"
        let nodes = status.membership.quorum.voters.count
        let details =
            "version \(version), agreed by \(status.quorumSize) of \(nodes) nodes, "
            + "decided at n\(status.node.rawValue) in \(shown) ms"
        return redirect(path, notice: notice + "|" + details, warnings: warnings)
    }
}

extension String {
    /// Browsers submit line breaks in text areas as CRLF.
    var withoutCarriageReturns: String {
        String(decoding: utf8.filter { $0 != 0x0D }, as: UTF8.self)
    }

    func dropping(prefix: String) -> String {
        hasPrefix(prefix) ? String(dropFirst(prefix.count)) : self
    }
}
