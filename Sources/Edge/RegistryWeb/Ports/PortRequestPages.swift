import HTTPTypes
import Hummingbird
import Numbering
import NumberingLists
import Registry
import RegistryHTTP

/// `/ports/request`: requests ports with or without PINs. Each number gets its own result.
struct PortRequestPages: Sendable {
    /// The maximum length of a line in the list.
    private static let lineLimit = 120

    var routes: [PageRoute] {
        [
            PageRoute(.get, "/ports/request", .operation(.requestPort)) { request in form(request) },
            PageRoute(.post, "/ports/request", .operation(.requestPort), handle: request),
        ]
    }

    private func form(_ request: PageRequest, problem: Explanation? = nil, results: [PortBatch.Result]? = nil)
        -> Response
    {
        let form = request.form
        // The first result is that of the number field. A number whose port was filed is not offered again.
        let isFiled = form["number"] != nil && results?.first?.port != nil
        request.country.follow(number: request.query["number"].flatMap { TelephoneNumber(e164: $0) })
        // Never echo a PIN, even to the user who entered it.
        var model: Model = [
            "numberText": isFiled ? "" : form["number"] ?? request.query["number"] ?? "", "ocn": form["ocn"] ?? "",
            "needsOCN": request.caller?.carrier == nil,
            "isSubscriber": request.caller?.role == .subscriber, "isServed": request.caller?.role.isServed ?? false,
            "isComplex": form.flag("complex"), "limit": "\(PortBatch.maximumCount)",
            "isListOpen": problem?.field == "list", "hadPIN": !isFiled && form.expectsSecret("pin"),
        ]
        model.merge(PortDetailsModel.fields(form)) { _, new in new }
        if request.caller?.role == .subscriber { model["own"] = request.caller?.number?.description ?? "" }
        if let routing = PortRoutingForm(request: request).model(form) { model["routingForm"] = routing }
        if let problem { model["problem"] = AlertModel.make(problem) }
        if let results { model["results"] = self.model(results, request) }
        model["isFinished"] = results?.allSatisfy { $0.port != nil } ?? false
        return request.page("port-request", title: "Port numbers", model, status: problem?.status ?? .ok)
    }

    private func request(_ request: PageRequest) async throws -> Response {
        do {
            let routing = try await Self.routing(request)
            let items = try Self.items(request).map { PortBatch.Item(number: $0.number, pin: $0.pin, routing: routing) }
            request.country.reading = NationalReading(items.map(\.number), request)
            let ocn = try request.ocn("ocn")
            let order = PortBatch(ports: request.site.ports, configuration: request.site.configuration.api)
            let results = await order.run(
                items,
                to: ocn,
                isSimple: !request.form.flag("complex"),
                details: try request.portDetails(),
                try request.command()
            )
            request.site.portQueue.noteChange(by: try request.person())
            guard results.count == 1, request.form["number"] != nil else { return form(request, results: results) }
            guard let port = results[0].port, let number = TelephoneNumber(e164: results[0].number) else {
                return form(request, problem: results[0].explanation(request))
            }
            let notice =
                [PortWords.result(of: port, number, request.site), results[0].warning?.detail].compactMap(\.self)
                + Self.doubts(request)
            return request.redirect("/numbers/\(number)", notice: notice.joined(separator: " "))
        } catch let explanation as Explanation {
            return form(request, problem: explanation)
        }
    }

    /// The question before numbers are ported that may have been meant for another country.
    static func doubts(_ request: PageRequest) -> [String] {
        let reading = NationalReading(((try? items(request)) ?? []).map(\.number), request)
        return reading.flatMap { $0.isDoubtful ? [$0.sentence] : nil } ?? []
    }

    private static func routing(_ request: PageRequest) async throws -> PortRouting.Changes {
        let first = (try? items(request))?.first?.number
        request.country.follow(number: first.flatMap { try? request.site.configuration.api.number($0) })
        return try await PortRoutingForm(request: request).changes(
            in: first.flatMap(request.site.configuration.api.reader.plan)
        )
    }

    /// Says whom a subscriber is about to move to, and which numbers would have no route.
    static func forecast(_ request: PageRequest) async -> [String] {
        guard let gaining = (try? request.ocn("ocn")) ?? request.caller?.carrier,
            request.records.tables.ocn(gaining) != nil,
            let changes = try? await Self.routing(request)
        else { return [] }
        let site = request.site
        let numbers = ((try? items(request)) ?? []).compactMap { try? site.configuration.api.number($0.number) }
        let unrouted = site.routes.unrouted(numbers, portedTo: gaining, with: .init(common: changes.applied(to: .none)))
        let carrier = request.caller?.role.isServed == true ? "The new carrier is \(site.carrier(gaining))." : nil
        return [carrier, PortWarning.noRoute(unrouted, at: site.carrier(gaining), terms: PageCountry.terms)?.detail]
            .compactMap(\.self)
    }

    private static func items(_ request: PageRequest) throws -> [PortBatch.Item] {
        var items: [PortBatch.Item] = []
        guard request.form["number"] != nil || request.form["pin"] == nil else {
            throw Explanation.field(
                "number",
                "is required with this \(PageCountry.pin). In a list, put each \(PageCountry.pin) after its number"
            )
        }
        if let number = request.form["number"] {
            try request.form.checkSecret("pin")
            guard number.unicodeScalars.count <= lineLimit else { throw Explanation.field("number", "is too long") }
            items.append(PortBatch.Item(number: number, pin: request.form["pin"]))
        }
        let lines = (request.form.raw("list") ?? "").split { $0.isNewline }
        for line in lines where line.contains(where: \.isNumber) {
            guard line.unicodeScalars.count <= lineLimit else {
                throw Explanation.field("list", "has a line of more than \(lineLimit) characters")
            }
            let item = item(line)
            do throws(NumberTexts.Problem) {
                let numbers = try NumberTexts.expand([item.number], limit: PortBatch.maximumCount)
                items += numbers.map { PortBatch.Item(number: $0, pin: item.pin) }
            } catch {
                throw Explanation.field("list", "can't be read: \(error)")
            }
        }
        guard !items.isEmpty else { throw Explanation.field("number", "is required") }
        guard items.count <= PortBatch.maximumCount else {
            throw Explanation.field("list", "has \(items.count) numbers, but the limit is \(PortBatch.maximumCount)")
        }
        return items
    }

    /// Parses a number or a range, optionally followed by a comma, semicolon or tab and then the number's PIN.
    private static func item(_ line: Substring) -> PortBatch.Item {
        let parts = line.split(maxSplits: 1) { ",;\t".contains($0) }.map { part in
            part.filter { $0 != "\"" }.trimmed
        }
        let pin = parts.count > 1 && !parts[1].isEmpty ? parts[1] : nil
        return PortBatch.Item(number: parts.first ?? "", pin: pin)
    }

    // MARK: - Results

    private func model(_ results: [PortBatch.Result], _ request: PageRequest) -> Model {
        let ports = results.compactMap(\.port)
        let ported = ports.count { $0.state == .completed }
        let unknown = results.count { $0.explanation(request)?.isUnknown ?? false }
        let parts = [
            (ported, "was ported", "were ported"), (ports.count - ported, "is waiting to port", "are waiting to port"),
            (unknown, "has no result yet", "have no result yet"),
            (results.count - ports.count - unknown, "could not be ported", "could not be ported"),
        ]
        let sentences = parts.filter { $0.0 > 0 }.map { "\(PortOrderModel.count($0)) \($0 == 1 ? $1 : $2)." }
        return ["rows": results.map { row($0, request) }, "summary": sentences.joined(separator: " ")]
    }

    private func row(_ result: PortBatch.Result, _ request: PageRequest) -> Model {
        var row: Model = [:]
        let number = TelephoneNumber(e164: result.number)
        if let number {
            row["number"] = request.site.numberModel(number)
        } else {
            row["text"] = FieldError(field: "", value: result.number, rule: "").value
        }
        if let port = result.port, let number {
            row["outcome"] = port.state == .completed ? "ported" : PortWords.state(port.state).lowercasedFirst
            row["class"] = PortWords.tag(port.state)
            row["detail"] =
                PortWords.result(of: port, number, request.site) + (result.warning.map { " " + $0.detail } ?? "")
            if result.warning != nil { row["class"] = "tag-warn" }
        } else if let explanation = result.explanation(request) {
            row["outcome"] = explanation.isUnknown ? "outcome unknown" : "not submitted"
            row["class"] = explanation.isUnknown ? "tag-warn" : "tag-bad"
            row["detail"] = explanation.isUnknown ? explanation.advice : explanation.sentence
        }
        return row
    }
}

extension PortBatch.Result {
    fileprivate var port: NumberPort? {
        if case .port(let port) = outcome { port } else { nil }
    }

    /// Why the port was not filed, or `nil` if it was.
    fileprivate func explanation(_ request: PageRequest) -> Explanation? {
        guard case .problem(let problem) = outcome else { return nil }
        var explanation =
            problem.refusal.map { Explanation($0, site: request.site, reader: request.caller) } ?? Explanation(problem)
        if explanation.isUnknown {
            explanation.advice = "Check the number's page in a moment, or submit the same form again."
        }
        return explanation
    }
}

extension StringProtocol {
    /// The text without surrounding spaces.
    fileprivate var trimmed: String {
        var text = Substring(self)
        while text.first?.isWhitespace ?? false { text.removeFirst() }
        while text.last?.isWhitespace ?? false { text.removeLast() }
        return String(text)
    }
}
