import Formats

extension World {
    /// A carrier keeps the registry in step with a file.
    static var syncActions: [Action] {
        [Action(3) { try await $0.importState() }, Action(2) { try await $0.importExport() }]
    }

    private func importState() async throws {
        let number = number()
        let state = pick(["assigned", "assigned", "assigned", "suspended", "intermediate", "aging"])
        let request = Request("POST /v1/numbers/import", csv: "number,state\n\(number),\(state)\n")
        try await send(request, as: staff(of: oracle.carrier(of: number)))
    }

    /// An unedited export, also one that an administrator made, changes nothing and has no rejected row.
    private func importExport() async throws {
        let carrier = pick(carriers)
        let client = staff(of: carrier)
        let export = try await send(
            Request("GET /v1/numbers/export", query: ["ocn=" + carrier]),
            as: chance(30) ? administrator : client
        )
        guard export.isSuccess, client.party == .carrier(carrier) else { return }
        // The oracle would take the file's marked values for new ones.
        let reply = try await node.server.respond(
            to: Request("POST /v1/numbers/import", csv: export.text),
            token: client.token
        )
        try await wait(0)
        guard ![401, 403].contains(reply.status), !reply.isSuccess || reply.json?["unchanged"] != reply.json?["rows"]
        else { return }
        oracle.report(.roundTrip, reply.text + "\n" + export.text)
        collectViolations()
    }
}
