import Formats

extension World {
    /// The life of a number.
    static var numberActions: [Action] {
        [
            Action(14) { try await $0.putIntoService() },
            Action(10) { try await $0.update() },
            Action(10) { try await $0.changeCustomer(of: $0.number()) },
            Action(3) { try await $0.release() },
            Action(3) { try await $0.changeLock("lock") },
            Action(8) { try await $0.changeLock("unlock") },
            Action(6) { try await $0.changeState() },

            Action(4) { try await $0.importNumbers() },
            Action(1) { try await $0.addCertificate() },
        ]
    }

    /// Some of the fields that a carrier can set, with marked values.
    func numberFields(at carrier: String?) -> Fields {
        var fields: Fields = ["cnam": mark(.callerName)]
        if chance(60) { fields["location"] = mark(.location) }
        if chance(60) { fields["notes"] = mark(.note) }
        if chance(30) { fields["tags"] = [mark(.note)] }
        if chance(50) { fields["reference"] = mark(.reference) }
        if chance(isSettingUp ? 60 : 30) { fields["customer"] = customer(of: carrier) }
        (fields["type"], fields["bsp"]) = ("voip", "Billing")
        return TwinField.adding(to: fields)
    }

    /// Usually one of the carrier's first customers, which have users; sometimes any customer of any carrier.
    func customer(of carrier: String?) -> String {
        let own = memory.customers.filter { $0.carrier == carrier }
        guard !own.isEmpty, isSettingUp || chance(93) else { return pick(memory.customers).id }
        return pick(chance(75) ? Array(own.prefix(2)) : own).id
    }

    private func putIntoService() async throws {
        let idle = numbers.filter { oracle.numbers[$0]?.facts.isInService != true }
        let number = idle.isEmpty ? number() : pick(idle)
        let facts = oracle.numbers[number]?.facts
        if facts?.state == "aging", facts?.isAvailable(at: node.now) == false, chance(30) {
            try await send(Request("POST /v1/numbers/{number}/reclaim", number), as: holder(of: number))
        } else {
            let carrier = pick(carriers)
            let body = chance(70) ? numberFields(at: carrier) : [:]
            try await send(Request("POST /v1/numbers/{number}/allocate", number, body: body), as: staff(of: carrier))
        }
    }

    private func update() async throws {
        let number = number()
        let isByOwner = chance(40)
        let body = isByOwner ? ["cnam": mark(.callerName)] : numberFields(at: oracle.carrier(of: number))
        try await send(
            Request("PATCH /v1/numbers/{number}", number, body: body),
            as: isByOwner ? owner(of: number) : holder(of: number)
        )
    }

    func changeCustomer(of number: String) async throws {
        let value: JSONValue = chance(25) ? .null : .string(customer(of: oracle.carrier(of: number)))
        try await send(Request("PATCH /v1/numbers/{number}", number, body: ["customer": value]), as: holder(of: number))
    }

    private func release() async throws {
        let number = number()
        let client = chance(15) ? administrator : ownerOrHolder(of: number)
        try await send(Request("POST /v1/numbers/{number}/release", number), as: client)
    }

    private func changeLock(_ verb: String) async throws {
        let locked = numbers.filter { oracle.numbers[$0]?.facts.locks.isEmpty == false }
        let number = verb == "unlock" && !locked.isEmpty ? pick(locked) : number()
        let route = "POST /v1/numbers/{number}/" + verb
        if chance(verb == "lock" ? 10 : 40) {
            let locks = verb == "lock" ? ["registry_port"] : ["registry_port", "carrier_port", "subscriber_port"]
            try await send(Request(route, number, body: ["locks": locks]), as: administrator)
        } else {
            try await send(Request(route, number), as: ownerOrHolder(of: number))
        }
    }

    private func changeState() async throws {
        let verb = pick(["suspend", "resume", "intermediate", "reserve", "administrative", "quarantine"])
        let route = "POST /v1/numbers/{number}/" + verb
        switch verb {
        case "suspend", "resume", "intermediate":
            let number = number()
            let body: Fields = verb == "intermediate" ? ["alt_spid": rival(for: number)] : [:]
            try await send(Request(route, number, body: body), as: holder(of: number))
        default:
            // These states last long, so they mostly happen to numbers that the other actions leave alone.
            let number = verb == "reserve" && chance(40) ? number() : "+1212737000\(pick(Array(0...9)))"
            let carrier = pick(carriers)
            let body: Fields = verb == "reserve" && chance(50) ? ["customer": customer(of: carrier)] : [:]
            try await send(
                Request(route, number, body: body),
                as: verb == "quarantine" ? administrator : staff(of: carrier)
            )
        }
    }

    private func importNumbers() async throws {
        let number = number()
        let carrier = oracle.carrier(of: number)
        if chance(30) {
            let csv = "number,Account Name,Account No\n\(number),\(mark(.customer)),\(mark(.customer))\n"
            try await send(
                Request("POST /v1/numbers/import", query: ["addCustomers=true"], csv: csv),
                as: staff(of: carrier)
            )
        } else if chance(70) {
            let (name, note) = (mark(.callerName), mark(.note))
            let row = [number, name, note, note, customer(of: carrier)].joined(separator: ",")
            let request = Request("POST /v1/numbers/import", csv: "number,cnam,notes,twin_notes,customer\n\(row)\n")
            try await send(request, as: staff(of: carrier))
        } else {
            let csv = "number,status,ocn\n\(number),active,\(pick(carriers))\n"
            try await send(Request("POST /v1/numbers/take-over", csv: csv), as: administrator)
        }
    }

    private func addCertificate() async throws {
        let number = number()
        let update = Request("PATCH /v1/numbers/{number}", number, body: ["certificate": number])
        let reply = try await send(update, as: holder(of: number))
        guard let fingerprint = reply.json?["certificate"]?["fingerprint"]?.string else { return }
        let file = fingerprint.filter { $0 != ":" }.lowercased() + ".pem"
        try await send(Request("GET /v1/numbers/{number}/certificates/{certificate}", number, file), as: .stranger)
    }
}
