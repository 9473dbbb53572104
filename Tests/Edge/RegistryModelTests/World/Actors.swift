/// On whose behalf somebody acts, as the oracle sees it.
enum Party: Hashable {
    case stranger
    /// The subscriber of a number. `owner` tells successive owners of the same number apart.
    case subscriber(of: String, owner: Int)
    /// One of a customer's users.
    case customer(String)
    /// A carrier's number administrator, OCN manager or API key.
    case carrier(String)
    case administrator
    case auditor

    /// The kind of party, without saying which one.
    var role: String {
        switch self {
        case .stranger: "a stranger"
        case .subscriber: "a subscriber"
        case .customer: "a customer"
        case .carrier: "a carrier"
        case .administrator: "an administrator"
        case .auditor: "an auditor"
        }
    }
}

/// Somebody with a token. Clients are never forgotten: they keep trying their token after it has been ended.
struct Client {
    /// How the trace shows the client.
    let name: String
    /// A session token or an API key; `nil` for the public.
    let token: String?
    /// Whose token it is. The oracle decides whether it still counts.
    var party: Party
    var isManager = false
    /// For a session: the email address or number that logged in.
    var login: String?
    /// The id of the session or API key.
    var id: String?

    static var stranger: Client { Client(name: "stranger", token: nil, party: .stranger) }
}

/// How actions choose who acts. Most of the time it is somebody with a right to, so that the world makes progress.
extension World {
    var anybody: Client { chance(10) ? .stranger : recent(clients) ?? .stranger }

    var administrator: Client { usually { $0.party == .administrator } }

    func staff(of carrier: String?) -> Client { usually { $0.party == carrier.map(Party.carrier) } }

    func manager(of carrier: String) -> Client { usually { $0.party == .carrier(carrier) && $0.isManager } }

    func holder(of number: String) -> Client { staff(of: oracle.carrier(of: number)) }

    func user(of customer: String) -> Client { usually { $0.party == .customer(customer) } }

    /// The number's subscriber or one of its customer's users; its carrier if there is neither.
    func owner(of number: String) -> Client {
        let customer = oracle.numbers[number]?.facts.customer.map(Party.customer)
        let isOwner: (Client) -> Bool = { $0.login == number || $0.party == customer }
        return clients.contains(where: isOwner) ? usually(isOwner) : holder(of: number)
    }

    func ownerOrHolder(of number: String) -> Client { chance(60) ? owner(of: number) : holder(of: number) }

    /// A carrier other than the one that has the number.
    func rival(for number: String) -> String { pick(carriers.filter { $0 != oracle.carrier(of: number) }) }

    /// Usually a client that fits and has a working token, sometimes one that fits with any token, sometimes anybody.
    func usually(_ fits: (Client) -> Bool) -> Client {
        if !isSettingUp, chance(15) { return anybody }
        let fitting = clients.filter(fits)
        let working = fitting.filter { oracle.accepts($0) && oracle.isUnrestricted($0) }
        if !working.isEmpty, isSettingUp || chance(88) { return pick(working) }
        return recent(fitting) ?? anybody
    }
}
