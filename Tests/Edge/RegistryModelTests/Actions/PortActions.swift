extension World {
    /// PINs, and ports of single numbers.
    static var portActions: [Action] {
        [
            Action(16) { try await $0.issuePIN() },
            Action(5) { try await $0.issueCustomerPIN() },
            Action(2) { try await $0.clearPIN() },
            Action(16) { try await $0.portWithPIN() },
            Action(8) { try await $0.portWithoutPIN() },
            Action(3) { try await $0.portSeveral() },
            Action(2) { try await $0.handOver() },
            Action(20) { try await $0.answerPort() },
            Action(5) { try await $0.protectCustomer() },
        ]
    }

    /// Ports of many numbers at one instant.
    static var portOrderActions: [Action] {
        [
            Action(9) { try await $0.placePortOrder() }, Action(6) { try await $0.portIn() },
            Action(16) { try await $0.answerPortOrder() },
        ]
    }

    // MARK: - PINs

    private func issuePIN() async throws {
        let number = number()
        try await send(Request("POST /v1/numbers/{number}/pin", number), as: ownerOrHolder(of: number))
    }

    private func issueCustomerPIN() async throws {
        let chosen = someNumbers()
        let carrier = oracle.carrier(of: chosen[0])
        let customer = oracle.numbers[chosen[0]]?.facts.customer ?? customer(of: carrier)
        try await send(
            Request("POST /v1/customers/{id}/pin", customer, body: chance(50) ? [:] : ["numbers": chosen]),
            as: chance(60) ? user(of: customer) : staff(of: carrier)
        )
    }

    private func clearPIN() async throws {
        let number = number()
        try await send(Request("DELETE /v1/numbers/{number}/pin", number), as: ownerOrHolder(of: number))
    }

    /// Usually a PIN that was once issued for the number, whether or not it should still work.
    private func pin(for number: String) -> String? {
        recent(chance(90) ? memory.pins.filter { $0.numbers.contains(number) } : memory.pins)?.pin
    }

    // MARK: - Single ports

    private func portDetails() -> Fields {
        ["name": mark(.portDetail), "accountNumber": mark(.portDetail), "postalCode": mark(.portDetail)]
    }

    private func portWithPIN() async throws {
        let number = number()
        guard let pin = pin(for: number) else { return }
        try await requestPort(of: number, ["pin": pin])
    }

    private func portWithoutPIN() async throws {
        var body = portDetails()
        body["simple"] = chance(70)
        try await requestPort(of: number(), body)
    }

    private func requestPort(of number: String, _ fields: Fields) async throws {
        let gaining = rival(for: number)
        var body = fields
        body["ocn"] = gaining
        if chance(40) { body["routing"] = routing(of: number, at: gaining) }
        try await send(
            Request("POST /v1/numbers/{number}/port", number, body: body),
            as: chance(15) ? owner(of: number) : staff(of: gaining)
        )
    }

    private func portSeveral() async throws {
        let chosen = someNumbers()
        let pins = chosen.compactMap { number -> Fields? in
            guard chance(70), let pin = pin(for: number) else { return nil }
            return ["numbers": [number], "pin": pin]
        }
        let gaining = rival(for: chosen[0])
        try await send(
            Request("POST /v1/port-ins", body: ["ocn": gaining, "numbers": chosen, "pins": pins, "leaveOut": true]),
            as: staff(of: gaining)
        )
    }

    private func handOver() async throws {
        let number = number()
        let request = Request("POST /v1/numbers/{number}/port/hand-over", number, body: ["ocn": rival(for: number)])
        try await send(request, as: chance(20) ? administrator : holder(of: number))
    }

    private func answerPort() async throws {
        let porting = numbers.filter { oracle.numbers[$0]?.facts.hasOpenPort == true }
        let number = porting.isEmpty || chance(25) ? number() : pick(porting)
        let port = oracle.numbers[number]?.port
        let verbs =
            port?.stop == nil
            ? ["approve", "approve", "reject", "dispute", "cancel"] : ["resubmit", "resubmit", "approve"]
        let verb = pick(verbs)
        var body: Fields = [:]
        var client = holder(of: number)
        switch verb {
        case "approve": if chance(50) { body["dueAt"] = time(in: pick([0, Time.hour])) }
        case "reject", "dispute": body["cause"] = pick(["not-authorised", "account-number-mismatch", "general"])
        case "resubmit":
            (body, client) = (chance(50) ? portDetails() : [:], staff(of: port?.gaining))
            if chance(30) { body["routing"] = routing(of: number, at: port?.gaining) }
        default: client = pick([owner(of: number), holder(of: number), staff(of: port?.gaining)])
        }
        // The gaining carrier is the one with a motive to answer in somebody else's place.
        if chance(15) { client = staff(of: port?.gaining) }
        let root = "POST /v1/numbers/{number}/port/"
        let reply = try await send(Request(root + verb, number, body: body), as: client)
        guard reply.isSuccess, verb != "approve", chance(60) else { return }

        // Somebody tries to revive the port that just ended, sometimes after the number got another owner.
        if chance(30) { try await changeCustomer(of: number) }
        let revival = Request(root + "resubmit", number)
        try await send(revival, as: verb == "cancel" && chance(20) ? client : staff(of: port?.gaining))
    }

    /// A customer looks at, stops, locks or unlocks all of its numbers at once.
    private func protectCustomer() async throws {
        let owned = numbers.compactMap { oracle.numbers[$0]?.facts }.filter { $0.customer != nil }
        let porting = owned.filter(\.hasOpenPort)
        guard let customer = recent(porting.isEmpty ? owned : porting)?.customer else { return }
        let root = "/v1/customers/{id}"
        let route = pick(["GET \(root)/ports", "POST \(root)/ports/stop", "POST \(root)/lock", "POST \(root)/unlock"])
        try await send(Request(route, customer), as: user(of: customer))
    }

    // MARK: - Port orders

    private func dueTime() -> String { time(in: pick([Time.hour, 2 * Time.day, 2 * Time.day, 8 * Time.day])) }

    private func placePortOrder() async throws {
        let chosen = someNumbers()
        let gaining = rival(for: chosen[0])
        var body = portDetails()
        body["ocn"] = gaining
        body["reference"] = mark(.portDetail)
        body["remarks"] = mark(.portDetail)
        body["dueAt"] = dueTime()
        body["leaveOut"] = chance(80)
        if chance(50) { body.merge(orderRouting(of: chosen, at: gaining)) { $1 } }
        if chance(45) { body["pin"] = pin(for: chosen[0]) }
        if body["pin"] == nil || chance(50) { body["numbers"] = chosen }
        try await send(Request("POST /v1/port-ins", body: body), as: staff(of: gaining))
    }

    private func portIn() async throws {
        let chosen = someNumbers() + [number()]
        let gaining = rival(for: chosen[0])
        var body: Fields = ["ocn": gaining, "numbers": chosen, "leaveOut": chance(85)]
        if chance(30) { body["dueAt"] = dueTime() }
        if chance(50), let pin = pin(for: chosen[0]) {
            body["pins"] = [["numbers": [chosen[0]], "pin": pin] as Fields]
        }
        if chance(30) { body["numberDetails"] = [["numbers": [chosen[0]], "dueAt": dueTime()] as Fields] }
        if chance(40) { body["routing"] = ["customer": customer(of: gaining)] }
        try await send(
            Request("POST /v1/port-ins", body: body),
            as: chance(10) ? owner(of: chosen[0]) : staff(of: gaining)
        )
    }

    /// Two carriers work an order out, which single random steps rarely get to the end of.
    func negotiateOrder() async throws {
        let chosen = someNumbers()
        let gaining = rival(for: chosen[0])
        for number in chosen {
            let account = chance(70) ? "7" : "8"
            let body: Fields = ["reference": account, "twin_reference": account]
            try await send(Request("PATCH /v1/numbers/{number}", number, body: body), as: holder(of: number))
            try await send(Request("POST /v1/numbers/{number}/unlock", number), as: holder(of: number))
        }
        let (agreed, earlier) = (time(in: 8 * Time.day), time(in: pick([Time.hour, 2 * Time.day])))
        let body: Fields = ["ocn": gaining, "numbers": chosen, "leaveOut": true, "dueAt": agreed, "accountNumber": "7"]
        let order = try await send(Request("POST /v1/port-ins", body: body), as: staff(of: gaining))
        guard case (let id?, let losing, _, _)? = order.groups.first else { return }
        let matching = chosen.filter { oracle.numbers[$0]?.facts.fields.contains("7") == true }
        let steps: [(verb: String, body: Fields, carrier: String)] = [
            ("approve", ["numbers": chance(70) ? matching : [chosen[0]]], losing),
            ("move", ["dueAt": earlier], gaining),
            pick([("approve", [:], losing), ("move", ["dueAt": pick([earlier, agreed])], pick([losing, gaining]))]),
        ]
        for step in steps where chance(80) {
            try await send(
                Request("POST /v1/port-orders/{id}/" + step.verb, id, body: step.body),
                as: staff(of: step.carrier)
            )
            if chance(20) {
                try await send(Request("POST /v1/numbers/{number}/lock", pick(chosen)), as: staff(of: losing))
            }
        }
        try await wait(9 * Time.day)
    }

    private func answerPortOrder() async throws {
        guard let order = recent(memory.portOrders), !order.numbers.isEmpty else { return }
        let number = pick(order.numbers)
        let verb = pick(["approve", "approve", "approve", "reject", "cancel", "cancel", "move", "dispute", "resubmit"])
        var body: Fields = chance(50) ? ["remarks": mark(.portDetail)] : [:]
        var client = staff(of: chance(85) ? order.losing : order.gaining)
        switch verb {
        case "reject": body["cause"] = pick(["not-authorised", "account-number-mismatch"])
        case "cancel": client = chance(50) ? owner(of: number) : staff(of: pick([order.gaining, order.losing]))
        case "dispute": body["cause"] = pick(["general", "not-confirmed"])
        case "resubmit": client = staff(of: chance(85) ? order.gaining : order.losing)
        case "move": (body["dueAt"], client) = (dueTime(), staff(of: chance(70) ? order.gaining : order.losing))
        default: break
        }
        if verb != "move", chance(verb == "dispute" ? 25 : 65) { body["numbers"] = [number] }
        try await send(Request("POST /v1/port-orders/{id}/" + verb, order.id, body: body), as: client)
    }
}
