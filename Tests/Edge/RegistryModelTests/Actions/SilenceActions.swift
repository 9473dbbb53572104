extension World {
    /// A carrier asks for a customer's numbers, with the right account number or not, and the other never answers.
    func waitOutSilence() async throws {
        let chosen = Array(someNumbers().prefix(pick([1, 3])))
        let (losing, gaining) = (oracle.carrier(of: chosen[0]), rival(for: chosen[0]))
        let account = "7\(oracle.customerAccounts.count)"
        let body: Fields = ["name": mark(.customer), "reference": account]
        guard let customer = try await send(Request("POST /v1/customers", body: body), as: staff(of: losing))["id"]
        else { return }
        // The last number may stay a neighbor's.
        for number in chosen where number == chosen[0] || chance(70) {
            try await send(
                Request("PATCH /v1/numbers/{number}", number, body: ["customer": customer]),
                as: staff(of: losing)
            )
        }
        var request: Fields = ["ocn": gaining, "numbers": chosen, "leaveOut": true]
        if chance(80) { request["accountNumber"] = pick([account, "00" + account, "8"]) }
        try await send(Request("POST /v1/port-ins", body: request), as: staff(of: gaining))
        for _ in 0..<60 where chosen.contains(where: { oracle.numbers[$0]?.facts.hasOpenPort == true }) {
            try await wait(Oracle.longestNap)
        }
    }
}
