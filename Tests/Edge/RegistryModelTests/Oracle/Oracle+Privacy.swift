import Formats
import Foundation
import HTTPTypes

/// What makes a request a retry of another.
struct Attempt: Hashable {
    let party: Party
    let idempotencyKey: String
    let route: String
    let arguments: [String]
    let payload: String?
}

extension Attempt {
    init?(_ request: Request, by party: Party) {
        guard let key = request.idempotencyKey, party != .stranger else { return nil }
        (self.party, idempotencyKey) = (party, key)
        (route, arguments, payload) = (request.route, request.arguments, request.payload)
    }
}

/// The version and the marked values that a write returned when it took effect.
struct FirstAnswer {
    let version: String?
    /// A port order has its version only here.
    let eTag: String?
    let values: Set<String>
}

extension Reply {
    /// The gaining and the losing carrier, if the request reads one port or order.
    func sidesOfPort(readBy request: Request) -> [String]? {
        guard ["GET /v1/numbers/{number}/port", "GET /v1/port-orders/{id}"].contains(request.route) else { return nil }
        let port = json?["number"]?["port"] ?? json
        return ["gaining", "losing"].compactMap { port?[$0]?.string }
    }
}

/// Who may see which value.
extension Oracle {
    func makeMark(_ kind: Mark.Kind) -> String {
        let serial = 1_000 + marks.count
        let text = kind == .contactTelephone ? "\(447_700_000_000 + serial)" : "\(kind.rawValue)-\(serial)"
        marks[text] = Mark(kind: kind)
        return kind == .contactTelephone ? "+" + text : text
    }

    /// The marks in a text, in a fixed order.
    func marks(in words: Set<String>) -> [(text: String, mark: Mark)] {
        words.compactMap { word in marks[word].map { (word, $0) } }.sorted { $0.text < $1.text }
    }

    /// Notes where the request's marked values were stored.
    func placeMarks(_ exchange: Exchange) {
        let (request, reply) = (exchange.request, exchange.reply)
        if ["POST /v1/hooks", "POST /v1/api-keys", "POST /v1/block-requests"].contains(request.route),
            exchange.party == .administrator, let carrier = reply["ocn"]
        {
            for (text, _) in marks(in: Mark.candidates(in: exchange.client.login ?? "")) {
                marks[text]?.places.insert(.creator(for: carrier), at: 0)
            }
        }
        for (text, mark) in marks(in: Mark.candidates(in: request.payload ?? "")) {
            let places: [Mark.Place]
            switch mark.kind {
            case .callerName where request.route == "POST /v1/port-ins",
                .portDetail where request.route == "POST /v1/port-ins":
                places = reply.groups.map {
                    .port(of: $0.numbers, gaining: reply["gaining"] ?? "", losing: $0.losing, order: $0.order)
                }
            case .callerName where request.route.contains("/port"), .portDetail:
                let port = reply.json?["number"]?["port"] ?? reply.json
                let order = reply["id"] ?? (mark.kind == .callerName ? port?["order"]?.string : nil)
                let ported = order.flatMap { portOrders[$0]?.numbers } ?? [exchange.subject]
                let (gaining, losing) = (port?["gaining"]?.string ?? "", port?["losing"]?.string ?? "")
                // A port that completes at once stores its routing only as the number's fields.
                let isKept = mark.kind == .portDetail || port?["state"]?.string != "completed"
                places = isKept ? [.port(of: ported, gaining: gaining, losing: losing, order: order)] : []
            case .callerName, .location, .note, .reference, .contact, .contactTelephone:
                places = exchange.effects.numbers.map {
                    .number($0.number, period: numbers[$0.number]?.past.count ?? 0)
                }
            case .customer:
                places = reply["id"].map { [.customer($0)] } ?? exchange.importedCustomers.map { .customer($0.id) }
            case .account: places = reply["mail"].map { [.account($0)] } ?? []
            case .carrierContact, .integration, .blockPurpose: places = reply["ocn"].map { [.carrier($0)] } ?? []
            case .password, .secret: places = []
            }
            marks[text]?.places += places
            // An idempotency key that has expired lets an old request store its values again.
            if !places.isEmpty { marks[text]?.isErased = false }
        }
    }

    /// Secrets that the registry makes may appear once, in the answer or message that hands them out.
    func learnSecrets(_ exchange: Exchange) {
        guard exchange.request.isWrite else { return }
        let shown = ["pin", "token", "secret", "code"].compactMap { exchange.reply[$0] }
        for word in (shown + exchange.effects.messages.compactMap(\.code)).flatMap(Mark.candidates) {
            marks[word] = Mark(kind: .secret)
        }
    }

    // MARK: - The rules

    /// Whether somebody may see a value that is stored in this place.
    func maySee(_ kind: Mark.Kind, at place: Mark.Place, _ reader: Party, through output: String) -> Bool {
        let isRegistry = reader == .administrator || reader == .auditor
        switch place {
        case .number(let number, let index):
            guard let model = numbers[number] else { return false }
            let periods = model.periods[index...]
            let stored = periods[index]
            // A party that was entitled to a value while it applied may remember it.
            func served(_ period: NumberModel.Period) -> Bool {
                reader == period.carrier.map(Party.carrier) || isUser(reader, of: period.customer)
                    || reader == .subscriber(of: number, owner: period.owner)
            }
            let isCarrier: Bool = if case .carrier = reader { true } else { false }
            switch kind {
            case .callerName where isCarrier && model.present.isInService && model.present.holder == stored.holder:
                return true
            // A number in a carrier's own use has no subscriber to protect.
            case .callerName where isCarrier && model.facts.state == "administrative" && index == model.past.count:
                return true
            case .callerName, .location:
                return isRegistry || periods.contains { $0.holder == stored.holder && served($0) }
            case .contact, .contactTelephone:
                return reader == .administrator || periods.contains { $0.owner == stored.owner && served($0) }
            case .note: return isRegistry || reader == stored.carrier.map(Party.carrier)
            default: return reader == stored.carrier.map(Party.carrier)
            }
        case .port(_, let gaining, let losing, let order):
            // A failed order goes to its carrier's buyer, although none of its numbers changes.
            if order.flatMap({ portOrders[$0] })?.heirs.contains(reader) == true { return true }
            // The routing is not for the losing carrier.
            return [.administrator, .carrier(gaining)].contains(reader)
                || kind == .portDetail && reader == .carrier(losing)
        case .customer(let id):
            return reader == .customer(id) || reader == customerCarriers[id].map(Party.carrier)
        case .account(let mail):
            guard let account = accounts[mail] else { return false }
            if reader == account.party || reader == account.carrier.map(Party.carrier) { return true }
            guard case .customer = account.party else { return isRegistry }
            // Administrators manage the accounts of customers' users, but do not learn which numbers these have.
            return reader == .administrator
                && !["/v1/numbers", "/v1/port", "/v1/snapshots"].contains { output.contains($0) }
        case .carrier(let carrier):
            return reader == .administrator || reader == .carrier(carrier)
                || isRegistry && output.contains("/identity-provider")
        case .creator(let carrier):
            return reader == .carrier(carrier) && !output.contains("/v1/numbers") && !output.hasSuffix("/history")
        }
    }

    // MARK: - Checks

    func checkAnswer(_ exchange: Exchange) {
        let (request, reply) = (exchange.request, exchange.reply)
        // The development outbox exists to show an administrator every message.
        if request.route == "GET /v1/outbox", exchange.party == .administrator { return }
        // A key learns who it is, whatever its scopes.
        let reader = isPowerless(exchange.client) && request.route != "GET /v1/session" ? .stranger : exchange.party
        let viewer = exchange.newClient.flatMap { $0.login == nil ? nil : $0.party } ?? reader
        let sent = Mark.candidates(in: request.uri + " " + (request.payload ?? ""))
        let shown = marks(in: words(in: reply))
        let repeated = repeatedValues(among: shown, in: exchange, to: viewer)
        let owners = keyOwners(in: exchange)
        for (text, mark) in shown {
            // Repeating what the caller just sent reveals nothing, unless it is a secret.
            if sent.contains(text), mark.kind != .password, mark.kind != .secret { continue }
            if repeated.contains(text) || isOtherDesk(mark, in: exchange, for: viewer) { continue }
            let output = owners.contains(text) ? "GET /v1/api-keys/{id}" : request.route
            check(text, mark, shownTo: viewer, through: output, in: reply.text)
        }
        if Data(reply.bytes).range(of: Data("$scrypt$".utf8)) != nil {
            report(.leak("hash", to: reader.role), "")
        }
        checkOrderNumbers(exchange, sent: request.payload ?? "")
    }

    /// Whether the value is a contact of the other carrier of the viewer's own port.
    private func isOtherDesk(_ mark: Mark, in exchange: Exchange, for viewer: Party) -> Bool {
        guard mark.kind == .carrierContact, let sides = exchange.reply.sidesOfPort(readBy: exchange.request) else {
            return false
        }
        return zip(sides, sides.reversed()).contains { viewer == .carrier($0) && mark.places.contains(.carrier($1)) }
    }

    /// Returns the words that an API key's history has only in the field `owner`. That field is as visible there as on
    /// the key itself, while an administrator's name must not appear as the author of a version.
    private func keyOwners(in exchange: Exchange) -> Set<String> {
        guard exchange.request.route == "GET /v1/api-keys/{id}/history" else { return [] }
        let rest = exchange.reply.text.replacing(/\{"field":"owner","old":null,"new":"[^"]*"\}/, with: "")
        let others = Mark.candidates(in: rest).union(headerWords(in: exchange.reply))
        return words(in: exchange.reply).subtracting(others)
    }

    /// Returns the values that a replay may show even if the reader could no longer read them elsewhere: those that the
    /// same party got in the first answer to the same request, if the replay is of the same version. Secrets and erased
    /// values are never among them.
    private func repeatedValues(
        among shown: [(text: String, mark: Mark)],
        in exchange: Exchange,
        to viewer: Party
    ) -> Set<String> {
        let (request, reply) = (exchange.request, exchange.reply)
        guard let attempt = Attempt(request, by: viewer) else { return [] }
        let values = Set(
            shown.filter { !$0.mark.isErased && ![.password, .secret].contains($0.mark.kind) }.map(\.text)
        )
        guard reply.isReplay else {
            if exchange.tookEffect {
                firstAnswers[attempt] = FirstAnswer(version: reply.version, eTag: reply.headers[.eTag], values: values)
            }
            return []
        }
        guard let first = firstAnswers[attempt], first.version == reply.version else { return [] }
        return first.values.intersection(values)
    }

    func check(
        _ text: String,
        _ mark: Mark,
        shownTo reader: Party,
        through output: String,
        in content: @autoclosure () -> String
    ) {
        let rule: Rule
        if mark.isErased {
            rule = .erasedValue("\(mark.kind)", in: output)
        } else if mark.places.contains(where: { maySee(mark.kind, at: $0, reader, through: output) }) {
            return
        } else if output == "GET /v1/routes/feed", content().lowercased().contains("sip:\(text)@"),
            mark.places.contains(where: { isPlannedRoute(at: $0, for: reader) })
        {
            return
        } else {
            rule = .leak("\(mark.kind)", to: reader.role)
        }
        let content = content().lowercased()
        let excerpt = content.range(of: text).map { content[..<$0.upperBound].suffix(120) } ?? text[...]
        var number = text
        if case .number(let stored, _) = mark.places.last { number = stored }
        report(rule, "In \(output): \(excerpt)", about: text, number)
    }

    private func words(in reply: Reply) -> Set<String> {
        Mark.candidates(in: reply.bytes).union(headerWords(in: reply))
    }

    private func headerWords(in reply: Reply) -> Set<String> {
        Mark.candidates(in: reply.headers.map(\.value).joined(separator: " "))
    }

    /// Subscribers and customers see only their own numbers of a port order.
    private func checkOrderNumbers(_ exchange: Exchange, sent: String) {
        guard exchange.request.route.contains("/v1/port-orders/"), let order = portOrders[exchange.subject],
            ![.administrator, .auditor, .carrier(order.gaining), .carrier(order.losing)].contains(exchange.party),
            !order.heirs.contains(exchange.party)
        else { return }
        // A carrier whose place a merger has taken gets its first answer again, and no later version.
        if case .carrier = exchange.party, exchange.reply.isReplay, let eTag = exchange.reply.headers[.eTag],
            Attempt(exchange.request, by: exchange.party).flatMap({ firstAnswers[$0] })?.eTag == eTag
        {
            return
        }
        for number in order.numbers where !protects(exchange.party, number) && !sent.contains(number) {
            guard exchange.reply.text.contains(number) else { continue }
            let rule = Rule.leak("otherNumberOfOrder", to: exchange.party.role)
            report(rule, number, about: exchange.subject)
        }
    }

    func compare(dryRun: Exchange, with real: Exchange) {
        let route = real.request.route
        // The dry run of a port order counts a wrong PIN, which is the one way in which it can affect the real call.
        // The dry run of a bulk job stores the job, but no number.
        let isJob = route == "POST /v1/orders" && dryRun.reply.status == 202
        if dryRun.effects.wrote, !dryRun.request.hasPIN, !isJob {
            report(.dryRun("of \(route) changed a record"), "")
        }
        if !dryRun.effects.messages.isEmpty, !dryRun.request.hasPIN {
            report(.dryRun("of \(route) sent a message"), "")
        }
        if dryRun.reply.isSuccess, [401, 403, 404].contains(real.reply.status) {
            report(
                .dryRun("of \(route) succeeded where the real call was denied"),
                real.reply.text,
                about: real.subject
            )
        }
        // A preview exists to show values that the real call removes. `checkAnswer` judges who sees them.
        guard !dryRun.request.isPreview else { return }
        let sent = Mark.candidates(in: real.request.uri + " " + (real.request.payload ?? ""))
        let shown = words(in: dryRun.reply).subtracting(overwrittenValues(in: dryRun, by: real))
            .subtracting(nameReplacedByPort(in: real))
        if let extra = marks(in: shown.subtracting(words(in: real.reply)).subtracting(sent)).first {
            report(.dryRun("of \(route) revealed more than the real call"), extra.text, about: extra.text)
        }
    }

    /// The dry run of an approval must not show the port's caller name, so it shows the one that the port replaces.
    private func nameReplacedByPort(in real: Exchange) -> Set<String> {
        guard real.request.route == "POST /v1/numbers/{number}/port/approve", let ported = real.effects.numbers.last,
            ported.isPorted, let name = numbers[ported.number]?.beforePort?.facts.fields[0], name != ported.fields[0]
        else { return [] }
        return Mark.candidates(in: name)
    }

    /// Returns the values that an import's preview may show although the real import does not: each appears only as an
    /// old value of the number from which the real import then removed it. `checkAnswer` still judges who sees them.
    private func overwrittenValues(in dryRun: Exchange, by real: Exchange) -> Set<String> {
        guard real.request.route == "POST /v1/numbers/import", let json = dryRun.reply.json else { return [] }
        var removed: Set<String> = []
        var others = Mark.candidates(in: json.setting("overwrites", .null).bytes).union(headerWords(in: dryRun.reply))
        for row in json["overwrites"]?.elements ?? [] {
            let number = row["number"]?.string ?? ""
            let written = real.effects.numbers.count { $0.number == number }
            let versions = (numbers[number]?.versions.suffix(written + 1) ?? []).map { version in
                Mark.candidates(in: version.facts.values.joined(separator: " "))
            }
            let lost = (versions.first ?? []).subtracting(versions.last ?? [])
            others.formUnion(Mark.candidates(in: row.setting("changes", .null).bytes))
            for var change in row["changes"]?.elements ?? [] {
                // A user decides on a move between customers by their names.
                for side in ["oldName", "newName"] where change["field"] == "customer" {
                    removed.formUnion(Mark.candidates(in: change[side]?.string ?? ""))
                    change = change.setting(side, .null)
                }
                let old = Mark.candidates(in: change["old"]?.string ?? "")
                removed.formUnion(old.intersection(lost))
                others.formUnion(old.subtracting(lost).union(Mark.candidates(in: change.setting("old", .null).bytes)))
            }
        }
        return removed.subtracting(others)
    }
}
