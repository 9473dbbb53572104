import Numbering
import Registry
import RegistryHTTP
import Replication

extension Explanation {
    /// Explains a refusal by the registry. `reader` is needed to say "yours", and times are shown in `zone`, or else
    /// in the page's.
    init(_ refusal: Refusal, site: Site, reader: Caller? = nil, zone: CivilZone? = nil) {
        self.init(Problem(refused: refusal))
        let now = site.records.now
        switch refusal {
        case .field(let error): explain(error, site, reader, zone)
        case .taken(let holder, let since): say("Taken by \(site.carrier(holder)) \(TimeWords.ago(since, now: now)).")
        case .reserved(let until):
            title = "The number is already reserved until \(TimeWords.date(until, site.pageZone))."
        case .aging(let until):
            title = "The number was disconnected and is aging until \(TimeWords.date(until, site.pageZone))."
        case .state(let state): say("You can't do this while the number is \(state.rawValue).")
        case .locked([]): say("This data can't be erased now.", "Ask a system administrator.")
        case .locked(.holds):
            say("This data is under a legal hold.", "Only a system administrator can lift or override the hold.")
        case .locked(let locks), .portLocked(let locks):
            say(
                refusal == .locked(locks) ? "This number is locked." : "This number has a port lock.",
                LockWords.texts(locks).joined(separator: ". ") + "."
            )
            advice = "Nothing was changed. The party that set the lock must remove it first."
        case .blockHeldBy(let holder):
            say(
                "The number is in a block held by \(site.carrier(holder)).",
                "Only that carrier can allocate numbers from the block."
            )
        case .ocnUnknown(let ocn): say(PageCountry.terms("The registry has no carrier with OCN \(ocn)."))
        case .ocnInactive(let ocn): say("\(site.carrier(ocn)) is inactive and can't receive numbers.")
        case .lockedOut(let until), .rateLimited(let until): detail = "Try again \(TimeWords.ahead(until, now: now))."
        case .tooManyChanges(let until):
            say("There have been too many changes in a row.", "Try again \(TimeWords.ahead(until, now: now)).")
        case .rule(let violation):
            say(
                "The numbering plan does not allow this number.",
                violation.detail.capitalizedFirst + " (rule \(violation.rule.rawValue))."
            )
        case .addressInUse:
            say(
                "This email address can't be used for a new account.",
                "If it is in your list, invite it again from there. If not, ask the person for another address."
            )
        case .codeUndeliverable:
            say(
                "We can't send you a code, because this node has no email or SMS service.",
                "Ask your carrier or an administrator for an invitation."
            )
        case .sealed(let company):
            say("This node doesn't have the key to the private data of \(company).", "Use one of that company's nodes.")
        case .otherCompany(let company):
            let address = site.records.status.latest.members.first { $0.owner?.company == company }?.api
            say("Only the nodes of \(company) can send this code.", address.map { "Continue at \($0)." } ?? "")
        case .approvalNeeded(let id):
            say("This change needs a majority of the member companies.", "It was saved as proposal \(id).")
            advice = "It runs by itself once they approve."
        case .wrongCredentials:
            say("Incorrect email, phone number or password.", "Check what you entered and try again.")
            advice = "Five wrong passwords in a row temporarily lock the account."
        case .passkeyNeeded: say("Your role requires a passkey.", "Use the console's login page.")
        case .identityProviderNeeded:
            say("Your company requires single sign-on.", "Choose “Log in with your company” on the login page.")
        case .wrongCode:
            say(
                "That code is not valid.",
                "A code can be used only once, and expires after 10 minutes or five attempts."
            )
            advice = "Request a new code."
        case .wrongPIN(let left):
            say(
                "Incorrect \(PageCountry.pin) for this number.",
                "The \(PageCountry.pin) may be mistyped, already used or expired. The subscriber can generate a new \(PageCountry.pin)."
            )
            advice =
                left > 0
                ? "Not ported. \(left) more wrong \(left == 1 ? PageCountry.pin : "\(PageCountry.pin)s") will block \(PageCountry.pin) ports for one hour."
                : "Not ported. Five wrong \(PageCountry.pin)s block \(PageCountry.pin) ports of this number for one hour."
        case .portPending(let since):
            say(
                "This number has a pending port, requested \(TimeWords.ago(since, now: now)).",
                "Wait for that port to end, or cancel it."
            )
        case .portOrdered:
            say("The number is part of a pending port order.", "Its port is handled on the order's page.")
        case .otherCarrier(let ocn):
            say("The number is with \(site.carrier(ocn)).", "Place a separate order for each losing carrier.")
        case .portState(let state):
            say("The port's status does not allow this action.", "Current status: \(PortWords.state(state)).")
        case .portTooEarly(let until): say("It's too early for this. Try again \(TimeWords.ahead(until, now: now)).")
        case .portTooLate(let since):
            say("The deadline for this passed on \(site.deadline(since, zone ?? site.pageZone)).")
        case .notHolder: say("Only the number's holder can do this.", "Check that you are using the right account.")
        case .denied(let error):
            title = "You don't have permission to do this."
            if case .roleNotPermitted(let role, _) = error { detail = "You are logged in as \(role.label)." }
            if case .otherLock = error { detail = "Only the party that set the lock can remove it." }
        default: break
        }
    }

    /// Rewords the rules that are about the task rather than about a value, or that name the API's values.
    private mutating func explain(_ error: FieldError, _ site: Site, _ reader: Caller?, _ zone: CivilZone?) {
        if let holder = error.currentCarrier {
            let isOwn = reader?.isCarrier(holder) ?? false
            say(
                isOwn
                    ? "This number is already yours." : "This number is already with \(site.company(holder))".asSentence
            )
        } else if error.field == "cause" {
            say("That reason is not permitted for this port.", "Select another reason from the list.")
        } else if error.field == "mode" {
            say("You can't choose your own \(PageCountry.pin).", "Generate a \(PageCountry.pin) instead.")
        } else if error.field == "ocn", error.rule.hasPrefix("is required") {
            say("Choose a carrier.")
        } else if error.field == "routing", error.rule.hasPrefix("is required") {
            title = PageCountry.terms(site.readable("A route " + error.rule, zone)).asSentence
        } else if error.field == "reference", error.rule.hasPrefix("must be unique; customer") {
            say("Another customer already has this account number.", "Search for it to find that customer.")
        } else {
            title = site.readable(title, zone)
        }
    }
}
