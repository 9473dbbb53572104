import Formats

extension World {
    /// The routing of pending ports and port orders.
    static var portRoutingActions: [Action] {
        [Action(8) { try await $0.routePort() }, Action(5) { try await $0.routePortOrder() }]
    }

    /// Sets some fields and clears others.
    func routing(of number: String, at carrier: String?) -> Fields {
        var fields: Fields = [:]
        if chance(70) { fields["routingNumber"] = lrn(of: carrier, british: isBritish(number)) }
        // Once the port has happened, a SIP address is as visible as a caller name.
        if chance(50) { fields["reachability"] = "sip:\(mark(.callerName))@sbc.example.net" }
        if chance(50) { fields["cnam"] = mark(.callerName) }
        if chance(30) { fields["customer"] = customer(of: carrier) }
        if chance(20) { fields[pick(["routingNumber", "reachability", "cnam", "customer"])] = JSONValue.null }
        return fields
    }

    /// Routing for a whole order, and for one of its numbers.
    func orderRouting(of numbers: [String], at carrier: String) -> Fields {
        var fields: Fields = ["routing": routing(of: numbers[0], at: carrier)]
        guard chance(60) else { return fields }
        var own = routing(of: numbers[0], at: carrier)
        own["numbers"] = [pick(numbers)]
        fields["numberRouting"] = [own]
        return fields
    }

    private func routePort() async throws {
        let porting = numbers.filter { oracle.numbers[$0]?.facts.hasOpenPort == true }
        let number = porting.isEmpty || chance(10) ? number() : pick(porting)
        let gaining = oracle.numbers[number]?.port?.gaining
        try await send(
            Request("POST /v1/numbers/{number}/port/routing", number, body: routing(of: number, at: gaining)),
            as: chance(80) ? staff(of: gaining) : ownerOrHolder(of: number)
        )
    }

    private func routePortOrder() async throws {
        guard let order = recent(memory.portOrders), !order.numbers.isEmpty else { return }
        var body = orderRouting(of: order.numbers, at: order.gaining)
        body["replaceRouting"] = chance(20)
        try await send(
            Request("POST /v1/port-orders/{id}/routing", order.id, body: body),
            as: staff(of: chance(85) ? order.gaining : order.losing)
        )
    }
}
