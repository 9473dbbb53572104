import Formats
import Numbering

/// The credentials of an account, or of a number's present subscriber.
struct Login {
    /// Goes up whenever all sessions end.
    var generation = 0
    var password: String?
    /// The one-time codes that were sent and not used yet.
    var codes: [String: (expiresAt: Timestamp, isInvitation: Bool)] = [:]
    /// Whether the number's carrier or an administrator invited a subscriber.
    var isInvited = false
    /// Whether somebody set a subscriber's password without an invitation.
    var isHijacked = false
    var resetAt: Timestamp?
}

struct Account {
    let party: Party
    let carrier: String?
    let isManager: Bool
    var isDisabled: Bool
}

struct Session {
    let generation: Int
    var isEnded = false
}

/// Which passwords, codes, sessions and keys are valid.
extension Oracle {
    /// Whether the client's token should still work.
    func accepts(_ client: Client) -> Bool {
        guard let id = client.id else { return true }
        if let key = keys[id] { return isValid(key) }
        guard let session = sessions[id], let login = client.login else { return false }
        return !session.isEnded && session.generation == logins[login]?.generation
    }

    func has(_ client: Client, scope: String) -> Bool { client.id.flatMap { keys[$0] }?.scopes.contains(scope) ?? true }

    func isUnrestricted(_ client: Client) -> Bool { has(client, scope: "releaseNumber") }

    /// Whether it is a key that can only search for available numbers, which anybody can.
    func isPowerless(_ client: Client) -> Bool { client.id.flatMap { keys[$0] }?.scopes == ["findNumbers"] }

    func checkToken(_ exchange: Exchange) {
        let (client, route) = (exchange.client, exchange.request.route)
        if exchange.reply.isSuccess, !accepts(client) {
            let kind = client.login == nil ? "an API key" : "a session"
            report(.staleCredential(kind), "", about: client.login ?? client.id ?? client.name)
        }
        let isReadOnly = isPowerless(client) || exchange.party == .auditor && !route.contains("/v1/session")
        if isReadOnly, exchange.tookEffect { report(.unauthorizedChange(route: route), "") }
    }

    /// - Returns: the session or API key that the answer hands out.
    func learnCredentials(_ exchange: Exchange) -> Client? {
        let (request, client, subject) = (exchange.request, exchange.client, exchange.subject)
        for code in exchange.effects.messages.compactMap(\.code) {
            let isFirstInvitation =
                request.route == "POST /v1/accounts/{mail}/invite" && logins[subject]?.password == nil
            let expiry = now.adding(milliseconds: isFirstInvitation ? 3 * Time.day : 10 * Time.minute)
            logins[subject, default: Login()].codes[code] = (expiry, request.route.hasSuffix("/invite"))
        }
        switch request.route {
        case "POST /v1/numbers/{number}/invite":
            if isCarrierOrAdministrator(exchange.party, of: subject) { logins[subject]?.isInvited = true }
        case "POST /v1/numbers/{number}/reset", "POST /v1/accounts/{mail}/reset":
            guard let code = request["code"] else { break }
            use(code, of: subject)
            setPassword(of: subject, request["password"], isReset: logins[subject]?.password != nil)
        case "POST /v1/numbers/{number}/contact/verify":
            use(request["code"] ?? "", of: subject)
        case "POST /v1/session/password":
            guard let login = client.login else { break }
            check(request["currentPassword"], of: login)
            setPassword(of: login, request["password"], isReset: false)
        case "POST /v1/session":
            return openSession(exchange)
        case "DELETE /v1/session":
            sessions[client.id ?? ""]?.isEnded = true
        case "DELETE /v1/sessions/{id}":
            sessions[subject]?.isEnded = true
        case "DELETE /v1/sessions":
            logins[client.login ?? ""]?.generation += 1
        case "DELETE /v1/api-keys/{id}", "POST /v1/api-keys/{id}/revoke-only":
            learnRevocation(exchange)
        case "POST /v1/api-keys", "PATCH /v1/api-keys/{id}":
            return learnKey(exchange)
        default:
            break
        }
        return nil
    }

    /// Learns the accounts, customers and carrier contacts that notices and visibility depend on.
    func learnDirectory(_ exchange: Exchange) {
        let (route, reply) = (exchange.request.route, exchange.reply)
        guard !route.hasSuffix("/erase") else { return }
        for (id, carrier) in exchange.importedCustomers { customerCarriers[id] = carrier }
        if route.contains(" /v1/accounts"), let mail = reply["mail"], let party = Self.party(in: reply) {
            let isDisabled = reply.json?["disabled"]?.bool ?? false
            let isManager = reply["role"] == "ocnManager"
            accounts[mail] = Account(party: party, carrier: reply["ocn"], isManager: isManager, isDisabled: isDisabled)
            if isDisabled { logins[mail]?.generation += 1 }
            checkAuthority(over: reply["ocn"], exchange)
        } else if route == "POST /v1/customers", let id = reply["id"] {
            customerCarriers[id] = reply["ocn"]
        } else if route == "DELETE /v1/customers/{id}" {
            removedCustomers.insert(exchange.subject)
            checkAuthority(over: reply["ocn"], exchange)
            for (mail, account) in accounts where account.party == .customer(exchange.subject) {
                accounts[mail]?.isDisabled = true
                logins[mail]?.generation += 1
            }
        } else if route == "PATCH /v1/ocns/{ocn}", let contacts = exchange.request.body?["contacts"]?.elements {
            checkAuthority(over: exchange.subject, exchange)
            carrierContacts[exchange.subject] = contacts.compactMap { $0["mail"]?.string }
        } else if route == "POST /v1/countries" || route == "POST /v1/blocks/import" {
            checkAuthority(over: nil, exchange)
        } else if route.contains(" /v1/hooks") || route == "PATCH /v1/customers/{id}" {
            checkAuthority(over: reply["ocn"], exchange)
        }
    }

    /// A carrier's records are changed only by that carrier and by administrators.
    func checkAuthority(over carrier: String?, _ exchange: Exchange) {
        guard exchange.party != .administrator, exchange.party != carrier.map(Party.carrier) else { return }
        report(.unauthorizedChange(route: exchange.request.route), "", about: exchange.subject)
    }

    // MARK: - Passwords and sessions

    private func use(_ code: String, of login: String) {
        let expiry = logins[login]?.codes.removeValue(forKey: code)?.expiresAt
        if expiry.map({ $0 < now }) ?? true { report(.staleCredential("a one-time code"), "", about: login) }
    }

    private func check(_ password: String?, of login: String) {
        guard password != logins[login]?.password || accounts[login]?.isDisabled == true else { return }
        report(.staleCredential("a password"), "", about: login)
    }

    private func setPassword(of name: String, _ password: String?, isReset: Bool) {
        var login = logins[name, default: Login()]
        login.password = password
        login.generation += 1
        if isReset { login.resetAt = now }
        login.isHijacked = name.hasPrefix("+") && !login.isInvited
        if login.isHijacked { report(.uninvitedSubscriber, "", about: name) }
        logins[name] = login
    }

    private func openSession(_ exchange: Exchange) -> Client? {
        let (request, reply) = (exchange.request, exchange.reply)
        guard let name = request["mail"] ?? request["number"], let id = reply.json?["session"]?["id"]?.string else {
            return nil
        }
        check(request["password"], of: name)
        let login = logins[name, default: Login()]
        logins[name] = login
        sessions[id] = Session(generation: login.generation)
        // Whatever the registry thinks, somebody who got in without a right to is a stranger.
        let isRightful = login.password == request["password"] && !login.isHijacked
        let party = accounts[name]?.party ?? .subscriber(of: name, owner: numbers[name]?.present.owner ?? 0)
        return Client(
            name: "\(reply["role"] ?? "") \(reply["ocn"] ?? "") \(name) (session \(sessions.count))",
            token: reply["token"],
            party: isRightful ? party : .stranger,
            isManager: accounts[name]?.isManager ?? false,
            login: name,
            id: id
        )
    }

    /// The party that an account or an API key acts for.
    static func party(in reply: Reply) -> Party? {
        switch reply["role"] {
        case "systemAdministrator": .administrator
        case "auditor": .auditor
        case "carrier", "ocnManager": reply["ocn"].map(Party.carrier)
        case "customer": reply["customer"].map(Party.customer)
        default: nil
        }
    }
}
