import Formats
import Numbering
import Registry

/// Performs each operation through the API, as the people who have a right to. A refused request ends the operation.
extension Stage {
    func perform(_ operation: OwnershipOperation, on node: Node) async throws {
        guard let record = ledger.record else { return }
        let administrator = cast.administrator
        let holder = record.ocn ?? Cast.carriers[0]
        let staff = cast.managers[holder]
        let others = [1, 2].map { Cast.carriers[((Cast.carriers.firstIndex(of: holder) ?? 0) + $0) % 3] }
        let rival = others.first { !ledger.isMergedAway($0) } ?? others[0]

        var routing: Fields = [:]
        if [.routedPort, .routedRequest, .routedOrder].contains(operation) {
            routing = ["routingNumber": Cast.area + "90000", "cnam": unique("name")]
            routing["customer"] = customers(of: rival).first?.description
        }

        switch operation {
        case .port, .failedPort, .request, .routedPort, .routedRequest:
            let body: Fields = ["ocn": "\(rival)", "simple": false, "name": unique("detail"), "routing": routing]
            guard try await post("port", body, as: cast.managers[rival], to: node).isSuccess else { return }
            if operation == .port || operation == .routedPort {
                try await post("port/approve", ["dueAt": "\(ledger.now)"], as: staff, to: node)
            }
            if operation == .failedPort {
                try await post("port/reject", ["cause": "not-authorised"], as: staff, to: node)
            }
        case .resubmit: try await resubmit(on: node)
        case .order, .openOrder, .routedOrder:
            let due = ledger.now.adding(milliseconds: Time.hour)
            let body: Fields = [
                "ocn": "\(rival)", "numbers": ["\(Cast.number)"], "dueAt": "\(due)", "name": unique("detail"),
                "routing": routing,
            ]
            let order = try await send(Request("POST /v1/port-ins", body: body), as: cast.managers[rival], to: node)
            guard let id = order.order else { return }
            try await send(Request("POST /v1/port-orders/{id}/approve", id, body: [:]), as: staff, to: node)
            if operation == .order { await pass(seconds: 3_700) }
        case .reversal, .askBack, .offerBack: try await reverse(operation, on: node)
        case .merger: try await merge(holder, into: others[1], on: node)
        case .partialMerger: try await merge(holder, into: others[1], blocks: [Cast.block], on: node)
        case .restMerger:
            guard let scope = ledger.mergers.last?.record.scope, !scope.blocks.isEmpty else { return }
            try await merge(scope.source, into: scope.target, on: node)
        case .stop:
            guard let merger = ledger.mergers.first(where: { $0.record.state == .running })?.record else { return }
            try await send(Request("POST /v1/mergers/{id}/stop", merger.id.uuid), as: administrator, to: node)
        case .buyout: try await merge(holder, into: others[0], on: node)
        case .rivalMerger:
            guard let port = record.port else { return try await merge(others[1], into: holder, on: node) }
            let index = port.gaining == others[0] || port.losing == others[0] ? 0 : 1
            try await merge(others[index], into: others[1 - index], on: node)
        case .customer, .customerLeaves:
            if operation == .customer || record.customer == nil {
                guard let next = customers(of: holder).first(where: { $0 != record.customer }) else { return }
                try await update(fields(forCustomer: "\(next)"), as: staff, on: node)
            }
            if operation == .customerLeaves { try await update(["customer": JSONValue.null], as: staff, on: node) }
        case .rename:
            // A customer that a partial merger has split is managed by the carrier that has its users.
            guard let id = ledger.users.values.first(where: { $0.code == cast.firstCustomer }) else { return }
            let request = Request("PATCH /v1/customers/{id}", "\(id)", body: ["name": unique("company")])
            try await send(request, as: cast.managers[id.ocn], to: node)
        case .subscriber:
            guard let subscriber = try await invite(on: node) else { return }
            try await update(["cnam": unique("name")], as: subscriber, on: node)
        case .contact:
            guard let subscriber = try await subscriber(on: node),
                try await post("contact", ["mail": unique("contact") + "@example.net"], as: subscriber, to: node)
                    .isSuccess
            else { return }
            try await post("contact/verify", ["code": lastCode(on: node)], as: subscriber, to: node)
        case .release: try await post("release", as: record.state == .quarantined ? administrator : staff, to: node)
        case .quarantine:
            try await post(record.state == .quarantined ? "resume" : "quarantine", as: administrator, to: node)
        case .hold:
            try await post(
                ledger.isHeld ? "unlock" : "lock",
                ["locks": [Cast.holdLock]],
                as: administrator,
                to: node
            )
        case .erasure: try await erase(on: node)
        case .retention:
            guard try await setPolicy(["erasure.afterDays": "1"], on: node) else { return }
            try await work(on: node)
            // Retention waits while a released number's port is pending or can be tried again.
            let port = ledger.isVacant ? ledger.record?.port : nil
            let isWaiting =
                port.map { $0.isOpen || $0.state != .completed && ledger.now < $0.changedAt.adding(days: 30) } ?? false
            if !ledger.isTroubled, !isWaiting { ledger.checkErasure() }
            try await setPolicy(["erasure.afterDays": "none"], on: node)
        case .policy:
            guard ledger.silenceApproves,
                try await setPolicy(["porting.silence": "refuses", "porting.reversalDays": "1"], on: node)
            else { return }
            (ledger.silenceApproves, ledger.reversalDays) = (false, 1)
        case .wait: try await work(on: node)
        case .allocate: try await allocate(on: node)
        }
    }

    /// Sends a request to one of the number's routes.
    @discardableResult
    private func post(_ path: String, _ body: Fields = [:], as client: Client?, to node: Node) async throws -> Reply {
        try await send(Request("POST /v1/numbers/{number}/" + path, "\(Cast.number)", body: body), as: client, to: node)
    }

    func fields(forCustomer id: String) -> Fields {
        [
            "customer": id, "cnam": unique("name"), "notes": unique("notes"), "tags": [unique("tag")],
            "reference": unique("line"),
        ]
    }

    private func update(_ fields: Fields, as client: Client?, on node: Node) async throws {
        try await send(Request("PATCH /v1/numbers/{number}", "\(Cast.number)", body: fields), as: client, to: node)
    }

    @discardableResult
    private func setPolicy(_ settings: Fields, on node: Node) async throws -> Bool {
        let request = Request("PATCH /v1/policy", body: ["settings": settings])
        let isSet = try await send(request, as: cast.administrator, to: node).isSuccess
        if !isSet, !ledger.isTroubled { ledger.report(.rightsCanBeUsed, "the policy could not be changed") }
        return isSet
    }

    private func customers(of carrier: OCN) -> [CustomerID] {
        ledger.customers.values.filter { $0.id.ocn == carrier && !$0.isRemoved }.map(\.id).sorted { $0.code < $1.code }
    }

    private func allocate(on node: Node) async throws {
        let carrier = Cast.carriers[0]
        let fields: Fields = ["customer": "\(carrier)-\(cast.firstCustomer)"]
        var request = Request(
            "POST /v1/numbers/{number}/allocate",
            Cast.area + "60\(100 + ledger.numbers.count)",
            body: fields
        )
        request.idempotencyKey = unique("key")
        guard try await send(request, as: cast.managers[carrier], to: node).isSuccess else { return }
        situation.lastAllocation = (request, ledger.now)
    }

    private func merge(_ source: OCN, into target: OCN, blocks: [String] = [], on node: Node) async throws {
        var body: Fields = ["from": "\(source)", "to": "\(target)"]
        if !blocks.isEmpty { body["blocks"] = blocks }
        guard try await send(Request("POST /v1/mergers", body: body), as: cast.administrator, to: node).isSuccess else {
            return
        }
        try await work(on: node)
    }

    // MARK: - Ports

    private func resubmit(on node: Node) async throws {
        guard let (gaining, time) = ledger.rejected, let record = ledger.record else { return }
        let isAllowed =
            !ledger.isTroubled && record.state == .assigned && gaining != record.ocn
            && ledger.now < time.adding(days: 29)
        if try await post("port/resubmit", as: cast.managers[gaining], to: node).isSuccess {
            await pass(seconds: 8 * 86_400)
        } else if isAllowed {
            ledger.report(.rightsCanBeUsed, "a rejected port could not be resubmitted")
        }
    }

    private func reverse(_ operation: OwnershipOperation, on node: Node) async throws {
        guard let port = ledger.port, let record = ledger.record, let holder = record.ocn else { return }
        let request =
            port.order.map { Request("POST /v1/port-orders/{id}/reverse", $0.uuid, body: [:]) }
            ?? Request("POST /v1/numbers/{number}/port/reverse", "\(Cast.number)", body: [:])
        let isTimely = ledger.isReversible
        let isAllowed = isTimely && !port.hasMergerFollowed && record.state == .assigned && record.port?.isOpen != true

        // After such a merger, the carriers that made the port may be gone.
        let asker =
            port.hasMergerFollowed ? cast.administrator : cast.managers[operation == .askBack ? port.losing : holder]
        var reply = try await send(request, as: asker, to: node)
        if !ledger.isTroubled, !isTimely, reply.status == 201 {
            ledger.report(.policyApplies, "a late reversal was accepted")
        }
        if operation == .reversal, reply["state"] == "requested", let id = reply["id"] {
            reply = try await send(
                Request("POST /v1/port-reversals/{id}/approve", id),
                as: cast.managers[port.losing],
                to: node
            )
        }
        if !ledger.isTroubled, isAllowed, !reply.isSuccess { ledger.report(.rightsCanBeUsed, "a reversal was refused") }
    }

    // MARK: - Subscribers

    func lastCode(on node: Node) -> String { node.outbox.entries.first?.event?.code ?? "" }

    /// The subscriber's session. If the number has no subscriber account, its carrier invites one.
    func subscriber(on node: Node) async throws -> Client? {
        if ledger.record?.password == nil { return try await invite(on: node) }
        return cast.subscribers.last { $0.epoch == ledger.sessionEpoch }?.client
    }

    private func invite(on node: Node) async throws -> Client? {
        let (number, password) = ("\(Cast.number)", unique("correct horse battery"))
        guard let holder = ledger.record?.ocn, try await post("invite", as: cast.managers[holder], to: node).isSuccess,
            try await post("reset", ["code": lastCode(on: node), "password": password], as: nil, to: node).isSuccess
        else { return nil }
        let login = Request("POST /v1/session", body: ["number": number, "password": password])
        let (name, epoch) = (unique("subscriber"), ledger.sessionEpoch)
        guard let token = try await logIn(name, with: login, on: node) else { return nil }
        let client = Client(name: name, token: token, party: .subscriber(of: number, owner: ledger.tenure))
        situation.cast.subscribers.append((client, epoch))
        return client
    }

    // MARK: - Erasure

    func eraseAsCarriers(on node: Node) async throws {
        for carrier in Cast.carriers { try await post("erase", as: cast.managers[carrier], to: node) }
    }

    private func erase(on node: Node) async throws {
        for order in ledger.orders.values.sorted(by: { $0.placedAt < $1.placedAt }) {
            try await send(
                Request("POST /v1/port-orders/{id}/erase", order.id.uuid),
                as: cast.managers[order.gaining],
                to: node
            )
        }
        try await eraseAsCarriers(on: node)

        let reply = try await post("erase", as: cast.administrator, to: node)
        if !ledger.isTroubled, reply.json?["remainingVersions"]?.integer == 0 { ledger.checkErasure() }
    }
}
