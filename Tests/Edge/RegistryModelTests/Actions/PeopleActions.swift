extension World {
    /// Subscribers, accounts, sessions and contacts.
    static var peopleActions: [Action] {
        [
            Action(12) { try await $0.inviteSubscriber() },
            Action(8) { try await $0.forgetSubscriberPassword() },
            Action(2) { try await $0.forgetAccountPassword() },
            Action(5) { try await $0.useCode() },
            Action(10) { try await $0.logInAgain() },
            Action(3) { try await $0.endSessions() },
            Action(12) { try await $0.setContact() },
            Action(3) { try await $0.verifyContact() },
            Action(2) { try await $0.removeContact() },
            Action(3) { try await $0.addAccount() },
            Action(6) { try await $0.changeAccount() },
        ]
    }

    // MARK: - Passwords

    private func inviteSubscriber() async throws {
        let number = number()
        try await askForCode(Request("POST /v1/numbers/{number}/invite", number), as: holder(of: number))
    }

    /// Anybody can ask, and the person who holds the phone reads the code.
    private func forgetSubscriberPassword() async throws {
        let body: Fields = chance(25) ? ["to": pick(["mail", "telephone"])] : [:]
        try await askForCode(Request("POST /v1/numbers/{number}/reset", number(), body: body), as: .stranger)
    }

    private func forgetAccountPassword() async throws {
        let mail = pick(oracle.accounts.keys.sorted())
        try await askForCode(Request("POST /v1/accounts/{mail}/reset", mail), as: .stranger)
    }

    /// Usually uses the code at once. Otherwise it is left for later, when the number may have another owner.
    private func askForCode(_ request: Request, as client: Client) async throws {
        let known = memory.codes.count
        try await send(request, as: client)
        guard memory.codes.count > known, chance(75) else { return }
        try await setPassword(of: memory.codes[known].login, code: memory.codes[known].code)
    }

    private func useCode() async throws {
        guard let entry = recent(memory.codes) else { return }
        try await setPassword(of: chance(90) ? entry.login : number(), code: entry.code)
    }

    private func setPassword(of login: String, code: String) async throws {
        let password = mark(.password)
        let route = login.hasPrefix("+") ? "POST /v1/numbers/{number}/reset" : "POST /v1/accounts/{mail}/reset"
        let reply = try await send(Request(route, login, body: ["code": code, "password": password]), as: .stranger)
        if reply.isSuccess { try await logIn(login, password) }
    }

    // MARK: - Sessions

    private func logIn(_ login: String, _ password: String) async throws {
        let body: Fields = [login.hasPrefix("+") ? "number" : "mail": login, "password": password]
        try await send(Request("POST /v1/session", body: body), as: .stranger)
    }

    /// Usually somebody who has no working session, with the last password that they set.
    private func logInAgain() async throws {
        let present = Set(clients.filter(oracle.accepts).compactMap(\.login))
        let absent = memory.passwords.filter { !present.contains($0.login) }
        let login = pick(absent.isEmpty || chance(20) ? memory.passwords : absent).login
        guard let entry = recent(memory.passwords.filter { $0.login == login }) else { return }
        try await logIn(login, entry.password)
    }

    private func endSessions() async throws {
        let client = usually { $0.login != nil }
        switch pick(["this", "all", "another", "password"]) {
        case "this": try await send(Request("DELETE /v1/session"), as: client)
        case "all": try await send(Request("DELETE /v1/sessions"), as: client)
        case "another":
            guard let id = usually({ $0.login == client.login }).id else { return }
            try await send(Request("DELETE /v1/sessions/{id}", id), as: client)
        default:
            guard let present = recent(memory.passwords.filter { $0.login == client.login }) else { return }
            let body: Fields = ["currentPassword": present.password, "password": mark(.password)]
            try await send(Request("POST /v1/session/password", body: body), as: client)
        }
    }

    // MARK: - Contacts

    private func setContact() async throws {
        let number = number()
        let body: Fields = chance(70) ? ["mail": markedMail(.contact)] : ["telephone": mark(.contactTelephone)]
        let known = memory.contactCodes.count
        try await send(Request("POST /v1/numbers/{number}/contact", number, body: body), as: ownerOrHolder(of: number))
        guard memory.contactCodes.count > known, chance(75) else { return }
        try await verifyContact(memory.contactCodes[known])
    }

    private func verifyContact(_ known: (number: String, code: String)? = nil) async throws {
        guard let entry = known ?? recent(memory.contactCodes) else { return }
        let request = Request("POST /v1/numbers/{number}/contact/verify", entry.number, body: ["code": entry.code])
        try await send(request, as: chance(15) ? administrator : owner(of: entry.number))
    }

    private func removeContact() async throws {
        let number = number()
        let request = Request("DELETE /v1/numbers/{number}/contact/{kind}", number, pick(["mail", "telephone"]))
        try await send(request, as: owner(of: number))
    }

    // MARK: - Accounts

    private func addAccount() async throws {
        let (carrier, mail) = (pick(carriers), markedMail(.account))
        var body: Fields = ["mail": mail, "name": mark(.account)]
        if chance(50) {
            (body["role"], body["customer"]) = ("customer", recent(memory.customers)?.id)
        } else {
            (body["role"], body["ocn"]) = (pick(["carrier", "ocnManager"]), carrier)
        }
        let owner = memory.customers.first { $0.id == body["customer"] as? String }?.carrier ?? carrier
        let client = body["role"] as? String == "ocnManager" ? administrator : manager(of: owner)
        guard try await send(Request("POST /v1/accounts", body: body), as: client).isSuccess else { return }
        try await askForCode(Request("POST /v1/accounts/{mail}/invite", mail), as: client)
    }

    private func changeAccount() async throws {
        guard let (mail, carrier) = recent(memory.accounts) else { return }
        let requests = [
            Request("PATCH /v1/accounts/{mail}", mail, body: ["name": mark(.account)]),
            Request("POST /v1/accounts/{mail}/disable", mail),
            Request("POST /v1/accounts/{mail}/enable", mail),
            Request("DELETE /v1/accounts/{mail}/passkeys", mail),
            Request("DELETE /v1/accounts/{mail}/identity", mail),
        ]
        try await send(pick(requests), as: chance(20) ? administrator : manager(of: carrier))
    }
}
