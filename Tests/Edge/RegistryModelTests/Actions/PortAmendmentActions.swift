import Numbering

extension World {
    /// Remarks, corrections, the dates of single ports, and *Port now*.
    static var portAmendmentActions: [Action] { [Action(14) { try await $0.amendPort() }] }

    private static let singleRoot = "POST /v1/numbers/{number}/port/"
    private static let orderRoot = "POST /v1/port-orders/{id}/"

    private func amendPort() async throws {
        let porting = numbers.filter { oracle.numbers[$0]?.facts.hasOpenPort == true }
        let rejected = numbers.filter { oracle.numbers[$0]?.facts.port?.state == .rejected }
        let number = (porting + rejected).isEmpty || chance(10) ? number() : pick(porting + rejected)
        let port = oracle.numbers[number]?.port
        let verb = pick(["remark", "remark", "correct", "move", "now"])
        var body: Fields = [:]
        switch verb {
        case "remark": body["text"] = mark(.portDetail)
        case "correct": body[pick(["name", "accountNumber"])] = mark(.portDetail)
        case "move": body["dueAt"] = time(in: pick([Time.hour, 2 * Time.day, 8 * Time.day]))
        default:
            // Few ports would be tried on their day by chance.
            if chance(60) { try await waitForPortNow(of: number) }
        }
        let order = chance(90) ? port?.order : nil
        try await send(
            Request((order == nil ? Self.singleRoot : Self.orderRoot) + verb, order ?? number, body: body),
            as: chance(70) ? staff(of: port?.gaining) : chance(70) ? holder(of: number) : owner(of: number)
        )
    }

    /// Waits until just before or after the time from which the port can start early.
    private func waitForPortNow(of number: String) async throws {
        guard let start = oracle.numbers[number]?.facts.port?.portNowFrom, start > oracle.now else { return }
        let rest = Int64(start.millisecondsSinceEpoch - oracle.now.millisecondsSinceEpoch)
        try await wait(max(0, rest + (chance(80) ? 2_000 : -2_000)))
    }

    /// Two carriers work a port out from the request to *Port now*, and the gaining one tries that after every step.
    func negotiateStart() async throws {
        let number = number()
        let (gaining, isOrder) = (rival(for: number), chance(50))
        let dates = [Time.hour, 30 * Time.hour, 8 * Time.day].map { time(in: $0) }
        let request =
            isOrder
            ? Request("POST /v1/port-ins", body: ["ocn": gaining, "numbers": [number], "dueAt": dates[2]])
            : Request("POST /v1/numbers/{number}/port", number, body: ["ocn": gaining])
        let placed = try await send(request, as: staff(of: gaining))
        guard placed.isSuccess, let subject = isOrder ? placed.order : number else { return }
        let (losing, root, date) = (oracle.carrier(of: number), isOrder ? Self.orderRoot : Self.singleRoot, pick(dates))
        let steps: [(verb: String, body: Fields, carrier: String?)] = [
            ("remark", ["text": mark(.portDetail)], losing), ("correct", ["name": mark(.portDetail)], gaining),
            ("move", ["dueAt": dates[2]], gaining), ("approve", [:], losing), ("move", ["dueAt": date], gaining),
            ("move", ["dueAt": date], losing),
        ]
        for step in steps where chance(80) {
            try await send(Request(root + step.verb, subject, body: step.body), as: staff(of: step.carrier))
            if chance(15) { try await wait(pick([Time.hour, 20 * Time.hour])) }
            if chance(50) { try await send(Request(root + "now", subject), as: staff(of: gaining)) }
        }
        try await waitForPortNow(of: number)
        try await send(Request(root + "now", subject), as: staff(of: chance(85) ? gaining : losing))
        try await wait(9 * Time.day)
    }
}
