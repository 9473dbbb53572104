import Formats

extension World {
    /// Keeps the secrets and ids that an answer or a message revealed, for later actions.
    func remember(_ exchange: Exchange) {
        let (request, reply) = (exchange.request, exchange.reply)
        guard reply.isSuccess, !request.isDryRun else { return }
        let subject = request.arguments.first ?? ""
        for code in exchange.effects.messages.compactMap(\.code) {
            if request.route == "POST /v1/numbers/{number}/contact" {
                memory.contactCodes.append((subject, code))
            } else {
                memory.codes.append((subject, code))
            }
        }
        if request.route.hasSuffix("/pin"), request.isWrite, let pin = reply["pin"] {
            memory.pins.append((pin, exchange.effects.numbers.map(\.number)))
        }
        if let password = request["password"], request.route != "POST /v1/session" {
            memory.passwords.append((exchange.client.login ?? subject, password))
        }
        if let client = exchange.newClient { clients.append(client) }
        if request.route == "POST /v1/orders", reply.status == 202, let id = reply["id"] {
            memory.jobs.append((id, exchange.client))
        }
        if request.route == "POST /v1/port-orders/{id}/resubmit", let id = reply["id"], id != subject,
            let gaining = reply["gaining"],
            let losing = reply["losing"]
        {
            memory.portOrders.append((id, gaining, losing, exchange.effects.numbers.map(\.number)))
        }

        if request.route == "POST /v1/port-ins", let gaining = reply["gaining"] {
            for case (let id?, let losing, let numbers, _) in reply.groups {
                memory.portOrders.append((id, gaining, losing, numbers))
            }
        }
        memory.customers += exchange.importedCustomers
        guard reply.status == 201, let carrier = reply["ocn"] else { return }
        switch (request.route, reply["id"] ?? reply["mail"]) {
        case ("POST /v1/customers", let id?): memory.customers.append((id, carrier))
        case ("POST /v1/hooks", let id?): memory.hooks.append((id, carrier))
        case ("POST /v1/block-requests", let id?): memory.blockRequests.append((id, carrier))
        case ("POST /v1/api-keys", let id?) where !isSettingUp: memory.keys.append((id, carrier))
        case ("POST /v1/accounts", let mail?) where !isSettingUp: memory.accounts.append((mail, carrier))
        default: break
        }
    }
}
