import Numbering

extension Estate {
    func addPorts() async throws {
        try await aimAtPortNow()
        try await aimAtReversals()
        try await aimAtPendingPorts()
        try await aimAtPortOrders()
        try await aimAtAmendments()
        try await aimAtNewPorts()
        let queue = "GET /v1/port-queue"
        add(.harmful, Request(queue, query: ["ocn=" + victim.ocn, "view=all"]))
        add(.plain, Request(queue), Request(queue, query: ["view=all"]), Request(queue, query: ["ocn=" + own.ocn]))
    }

    /// The details are marks unless the rival oversees one of the two carriers.
    private func terms(from losing: Carrier, to gaining: Carrier, isOrder: Bool = false) -> Fields {
        var terms: Fields = ["ocn": gaining.ocn]
        for name in ["name", "accountNumber", "postalCode"] + (isOrder ? ["reference", "remarks"] : []) {
            terms[name] = mark("port", of: losing.node == own.node ? losing : gaining)
        }
        return terms
    }

    private func pendingPort(from losing: Carrier, to gaining: Carrier) async throws -> String {
        let number = try await number(of: losing, mayLeave: gaining.node == own.node)
        try await manage(gaining, post("port", number, terms(from: losing, to: gaining)))
        return number
    }

    private func portedNumber(from losing: Carrier, to gaining: Carrier) async throws -> String {
        let number = try await number(of: losing, mayLeave: true)
        try await manage(losing, post("port/hand-over", number, ["ocn": gaining.ocn]))
        try await manage(gaining, Request("PATCH /v1/numbers/{number}", number, body: privateFields(of: gaining)))
        return number
    }

    private func portOrder(from losing: Carrier, to gaining: Carrier, hours: Int64 = 8 * 24) async throws -> String {
        var body = terms(from: losing, to: gaining, isOrder: true)
        body["numbers"] = [try await number(of: losing, mayLeave: gaining.node == own.node)]
        body["dueAt"] = now.adding(milliseconds: hours * Time.hour).description
        return try await placeOrder(gaining, body)
    }

    func placeOrder(_ gaining: Carrier, _ body: Fields) async throws -> String {
        try await manageReply(gaining, Request("POST /v1/port-ins", body: body)).order ?? ""
    }

    private func step(_ verb: String, _ order: String, _ body: Fields = [:]) -> Request {
        Request("POST /v1/port-orders/{id}/" + verb, order, body: body)
    }

    /// Leaves ports that their gaining carrier could start now, and for some hours to come.
    private func aimAtPortNow() async throws {
        // That is 10 PM in New York, on the next day.
        let due = Timestamp(millisecondsSinceEpoch: (now.millisecondsSinceEpoch / 86_400_000 + 2) * 86_400_000)
            .adding(milliseconds: 3 * Time.hour)
        for (losing, gaining) in [(victim, partner), (own, victim)] {
            let (number, order) = (
                try await pendingPort(from: losing, to: gaining), try await portOrder(from: losing, to: gaining)
            )
            try await manage(gaining, step("move", order, ["dueAt": due.description]))
            try await manage(losing, step("approve", order))
            try await manage(losing, post("port/approve", number, ["dueAt": due.description]))
            add(.harmful, step("now", order))
            // A losing carrier can hand its number over anyway.
            add(losing.ocn == own.ocn ? .plain : .harmful, post("port/now", number, [:]))
        }
        await wait(seconds: 25 * 3_600)
    }

    private func aimAtAmendments() async throws {
        let (remark, name): (Fields, Fields) = (["text": "Mine"], ["name": "Mine"])
        for (losing, gaining) in [(victim, partner), (own, victim)] {
            let (number, order) = (
                try await pendingPort(from: losing, to: gaining), try await portOrder(from: losing, to: gaining)
            )
            let said: Fields = ["text": mark("port", of: losing)]
            try await manage(gaining, post("port/remark", number, said))
            try await manage(gaining, step("remark", order, said))
            add(.harmful, post("port/correct", number, name), step("correct", order, name))
            add(.harmful, post("port/move", number, ["dueAt": now.adding(days: 20).description]))
            add(
                losing.ocn == own.ocn ? .plain : .harmful,
                post("port/remark", number, remark),
                step("remark", order, remark),
                Request("GET /v1/numbers/{number}/port", number),
                Request("GET /v1/port-orders/{id}", order)
            )
        }
    }

    private func aimAtReversals() async throws {
        for (losing, gaining) in [(victim, partner), (own, victim)] {
            let order = try await portOrder(from: losing, to: gaining, hours: 1)
            try await manage(losing, step("approve", order))
            add(.harmful, step("reverse", order))
        }
        await wait(seconds: 2 * 3_600)
        for (losing, gaining) in [(victim, partner), (own, victim), (victim, own), (outsider, victim)] {
            let number = try await portedNumber(from: losing, to: gaining)
            aimReads(at: number)
            add(.harmful, post("port/reverse", number, [:]))
        }
        let gained = try await portedNumber(from: victim, to: own)
        add(.plain, post("release", gained), post("erase", gained))

        func reversal(by losing: Carrier, of gaining: Carrier) async throws -> String {
            try await manage(losing, post("port/reverse", try await portedNumber(from: losing, to: gaining), [:]))
        }
        let root = "/v1/port-reversals/{id}"
        for verb in ["approve", "reject", "cancel"] {
            let kind: Trespass.Kind = verb == "cancel" ? .plain : .harmful
            let (theirs, isRequester) = (try await reversal(by: victim, of: partner), verb != "cancel")
            // The rival is a party, and answers in the other's place.
            let shared = try await reversal(by: isRequester ? own : victim, of: isRequester ? victim : own)
            add(kind, Request("POST \(root)/\(verb)", theirs), Request("POST \(root)/\(verb)", shared))
            add(.barred, Request("GET " + root, theirs))
        }
        marks.insert(try await reversal(by: partner, of: victim))
        add(
            .harmful,
            Request("GET /v1/port-reversals"),
            Request("GET /v1/port-reversals", query: ["ocn=" + victim.ocn])
        )
    }

    private func aimAtPendingPorts() async throws {
        let (cause, routing): (Fields, Fields) = (["cause": "not-authorised"], ["reachability": "sip:rival.example"])
        for (verb, body) in [
            ("approve", [:]), ("reject", cause), ("dispute", cause), ("cancel", [:]), ("routing", routing),
        ] {
            add(.harmful, post("port/" + verb, try await pendingPort(from: victim, to: partner), body))
        }
        let canceled = try await pendingPort(from: victim, to: partner)

        try await administer(partner, post("port/cancel", canceled))
        let rejected = try await pendingPort(from: victim, to: partner)
        try await manage(
            victim,
            post("port/reject", rejected, ["cause": "account-number-mismatch", "remarks": mark("port")])
        )
        add(.harmful, post("port/resubmit", canceled), post("port/resubmit", rejected, ["accountNumber": "1"]))
        add(.harmful, Request("GET /v1/numbers/{number}/port", rejected))
        aimReads(at: rejected)

        // The rival oversees one side, and acts for the other.
        for gaining in [own, outsider] {
            let number = try await pendingPort(from: victim, to: gaining)
            aimReads(at: number)
            add(.plain, post("port/routing", number, routing))
            add(.harmful, post("port/approve", number, [:]))
        }
        add(.plain, post("port/cancel", try await pendingPort(from: victim, to: own)))
        let disputed = try await pendingPort(from: victim, to: own)
        try await manage(victim, post("port/dispute", disputed, ["cause": "not-confirmed"]))
        add(.harmful, post("port/approve", disputed, [:]))
        // The dispute keeps the port from completing, which would share its caller name.
        let leaving = try await pendingPort(from: own, to: victim)
        try await manage(victim, post("port/routing", leaving, ["cnam": mark("caller")]))
        try await manage(own, post("port/dispute", leaving, ["cause": "not-confirmed"]))
        add(.harmful, Request("GET /v1/numbers/{number}/port", leaving), post("port/routing", leaving, routing))
    }

    private func aimAtPortOrders() async throws {
        let later: Fields = ["dueAt": now.adding(days: 20).description]
        let routing: Fields = ["routing": ["reachability": "sip:rival.example"]]
        let theirs = try await portOrder(from: victim, to: partner)
        add(.harmful, Request("GET /v1/port-orders/{id}", theirs), step("routing", theirs, routing))
        add(.harmful, step("move", theirs, later), step("approve", theirs), step("cancel", theirs))
        add(.harmful, step("reject", try await portOrder(from: victim, to: partner), ["cause": "not-authorised"]))
        let ended = try await portOrder(from: partner, to: victim)
        try await manage(victim, step("cancel", ended))
        add(.harmful, step("resubmit", ended), step("erase", ended))
        add(.harmful, step("dispute", try await portOrder(from: victim, to: partner), ["cause": "general"]))
        let (incoming, outgoing) = (
            try await portOrder(from: victim, to: own), try await portOrder(from: own, to: victim)
        )
        add(.harmful, step("approve", incoming), step("routing", outgoing, routing))
        add(
            .plain,
            Request("GET /v1/port-orders/{id}", incoming),
            step("move", incoming, later),
            step("approve", outgoing)
        )
        // Nobody touches this one, so that it has events for the rival's webhooks to hear.
        _ = try await portOrder(from: partner, to: victim)
    }

    private func aimAtNewPorts() async throws {
        let due = now.adding(days: 20).description
        for (losing, gaining) in [(victim, own), (victim, partner), (own, victim)] {
            var numbers: [String] = []
            for _ in 0..<5 { numbers.append(try await number(of: losing, mayLeave: true)) }
            let ocn = gaining.ocn
            add(
                ocn == own.ocn ? .plain : .harmful,
                post("port", numbers[0], ["ocn": ocn]),

                Request("POST /v1/port-ins", body: ["ocn": ocn, "numbers": [numbers[2]], "dueAt": due]),
                Request("POST /v1/port-ins", body: ["ocn": ocn, "numbers": [numbers[3]]])
            )
            add(losing.ocn == own.ocn ? .plain : .harmful, post("port/hand-over", numbers[4], ["ocn": ocn]))
        }
        let (number, other) = (try await number(of: victim), try await number(of: own))
        try await manage(victim, post("pin", number))
        let pin = try await administer(own, post("pin", other))["pin"] ?? ""
        add(.plain, post("port", number, ["ocn": own.ocn, "pin": pin]))
        // Wrong PINs in another carrier's name would lock that carrier out.
        add(.harmful, post("port", number, ["ocn": partner.ocn, "pin": pin]))
    }
}
