import Formats
import Numbering

/// One request with everything that came of it.
struct Exchange {
    let request: Request
    let client: Client
    /// Whom the client acted for when the request arrived; a stranger if its token should no longer work.
    let party: Party
    let reply: Reply
    let effects: Effects
    /// The session or API key that the answer handed out.
    var newClient: Client?
    /// How many numbers in service got another route, and how many lost theirs.
    var rerouted = (changed: 0, lost: 0)

    /// Whether the request took effect, as opposed to a refusal, a dry run or an idempotent replay.
    var tookEffect: Bool { reply.isSuccess && effects.wrote && !request.isDryRun }

    /// The number, email address or id in the path.
    var subject: String { request.arguments.first ?? "" }

    var importedCustomers: [(id: String, carrier: String)] {
        guard reply.json?["newCustomers"] != nil else { return [] }
        return effects.numbers.compactMap(\.customer).map { ($0, String($0.prefix(4))) }
    }

    func changed(_ number: String) -> Bool { effects.numbers.contains { $0.number == number } }
}

/// The registry's rules, stated a second time. It uses none of the product's decisions: no authorization table, no field
/// classification and no port state machine.
///
/// It does not predict answers. It watches who asks for what, keeps its own record of who owns each number and who has
/// agreed to what, and reports whatever happens that this record does not permit.
final class Oracle {
    private(set) var now: Timestamp
    var numbers: [String: NumberModel] = [:]
    /// By email address or telephone number.
    var logins: [String: Login] = [:]
    var accounts: [String: Account] = [:]
    /// By id.
    var sessions: [String: Session] = [:]
    var keys: [String: Key] = [:]
    var customerCarriers: [String: String] = [:]
    var customerAccounts: [String: String] = [:]
    var removedCustomers: Set<String> = []
    /// For a customer, the other ids that mergers have given it and whose numbers its users may read.
    var linkedCustomers: [String: Set<String>] = [:]
    var carrierContacts: [String: [String]] = [:]
    var portOrders: [String: PortOrderModel] = [:]
    /// The merger that was started last.
    var merger: (from: String, to: String)?
    /// Who has asked for or approved each port reversal, by its id.
    var reversalConsents: [String: Set<Party>] = [:]
    /// By their text in lowercase.
    var marks: [String: Mark] = [:]
    /// The first answer to each write that can be retried.
    var firstAnswers: [Attempt: FirstAnswer] = [:]

    var service = ServiceModel()
    private var findings: [Finding] = []

    init(now: Timestamp) {
        self.now = now
    }

    func judge(_ request: Request, from client: Client, _ reply: Reply, _ effects: Effects) -> Exchange {
        var party = accepts(client) ? client.party : .stranger
        // A session outlasts the merger that gives its user's customer a new id.
        if case .customer = party { party = accounts[client.login ?? ""]?.party ?? party }
        var exchange = Exchange(request: request, client: client, party: party, reply: reply, effects: effects)
        let before = numbers

        if reply.status == 500 { report(.serverError(route: request.route), reply.text) }
        if request.isDryRun, !effects.numbers.isEmpty, !request.hasPIN {
            report(.dryRun("changed a number"), "", about: effects.numbers[0].number)
        }
        checkToken(exchange)
        checkRevocationLists(exchange)
        if exchange.tookEffect {
            // The port of an unregistered number writes its first version.
            for facts in effects.numbers where facts.hasOpenPort && numbers[facts.number] == nil {
                observe(facts, during: exchange)
            }
            learnConsent(exchange)
            learnAccounts(exchange)
            learnRouting(exchange)
            learnMerger(exchange)
            learnReversal(exchange)
        }
        for move in effects.merged { observe(move, during: exchange) }
        for facts in effects.numbers { observe(facts, during: exchange) }
        if exchange.tookEffect {
            exchange.newClient = learnCredentials(exchange)
            learnPINs(exchange)
            learnDirectory(exchange)
            placeMarks(exchange)
        }
        exchange.rerouted = rerouted(by: effects)
        checkOutcome(exchange, before: before)
        checkService(effects, exchange, before: before)
        learnErasure(exchange)
        checkSearch(exchange)
        observeTrialReclaim(exchange)
        checkAnswer(exchange)
        checkMessages(effects, exchange, before: before)
        if reply.isSuccess { learnSecrets(exchange) }
        return exchange
    }

    func timePassed(to time: Timestamp, _ effects: Effects) {
        learnSleep(until: time)
        now = time
        let before = numbers
        for move in effects.merged { observe(move, during: nil) }
        for facts in effects.numbers { observe(facts, during: nil) }
        checkService(effects, nil, before: before)
        checkDuePorts()
        checkMessages(effects, nil, before: before)
    }

    func report(_ rule: Rule, _ detail: String, about subjects: String...) {
        findings.append(Finding(rule: rule, detail: detail, subjects: subjects))
    }

    func takeFindings() -> [Finding] {
        defer { findings = [] }
        return findings
    }
}
