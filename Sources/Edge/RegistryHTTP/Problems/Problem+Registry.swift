import Formats
import Numbering
import Registry
import RegistryContract
import Replication

extension Problem {
    /// Creates the problem for a failed request. An unknown outcome names `requestID` as the key to retry with.
    package init(_ failure: RequestFailure, requestID: RequestID?) {
        switch failure {
        case .rejected(let refusal): self.init(refused: refusal)
        case .unknown: self = .unknownOutcome(requestID)
        case .unavailable(let reason): self.init(untried: reason)
        case .unreadable: self.init(.unreadable)
        case .tooLarge(let count, let limit):
            self.init(
                .orderTooLarge,
                "The order has \(count) numbers, and the limit is \(limit). Split it into smaller orders.",
                [.init("limit", .number("\(limit)"))]
            )
        }
    }

    /// Creates the problem for a request that the registry rejected.
    package init(refused refusal: Numbering.Refusal) {
        switch refusal {
        case .taken(let holder, let since):
            self.init(
                .taken,
                "Carrier \(holder) has held this number since \(since).",
                [Self.holder(holder), Self.time("since", since)]
            )
        case .reserved(let until):
            self.init(.reserved, nil, [Self.time("until", until)])
        case .aging(let until):
            self.init(.aging, nil, [Self.time("until", until)])
        case .state(let state):
            self.init(.state, "The number is \(state.rawValue).", [.init("state", .string(state.rawValue))])
        case .notAssigned:
            self.init(.notAssigned)
        case .locked([]):
            self.init(
                .locked,
                "This data can't be erased now. Ask a system administrator.",
                [.init("locks", .array([]))]
            )
        case .locked(let locks):
            let hold =
                "The data belongs to a number under a legal hold. Only a system administrator can lift or override it."
            self.init(
                .locked,
                locks == .holds ? hold : Self.lockDetail(locks),
                [.init("locks", .array(locks.names.map { .string($0) }))]
            )
        case .notHolder:
            self.init(.notHolder)
        case .denied(let error):
            self.init(.forbidden, Self.sentence(error), error == .needsVote ? [.init("needsVote", .bool(true))] : [])
        case .versionMismatch(let current):
            self.init(
                .versionMismatch,
                "The record is now at version \(current). Read it again before you retry.",
                [.init("version", .number("\(current)"))]
            )
        case .blockHeldBy(let holder):
            self.init(.blockHeld, "Carrier \(holder) holds the block.", [Self.holder(holder)])
        case .blockChanging:
            self.init(.blockChanging)
        case .blockNotHeld:
            self.init(.blockNotHeld)
        case .contaminated(let inUse, let limit):
            self.init(
                .contaminated,
                "\(inUse) of its numbers are in use, and the limit is \(limit).",
                [.init("inUse", .number("\(inUse)")), .init("limit", .number("\(limit)"))]
            )
        case .tooManyChanges(let until):
            self.init(.tooManyChanges, nil, [Self.time("until", until)])
            retryAt = until
        case .ocnUnknown(let ocn):
            self.init(
                .ocnUnknown,
                "The registry has no carrier with OCN \(ocn).",
                [.init("ocn", .string(ocn.description))]
            )
        case .ocnInactive(let ocn):
            self.init(
                .ocnInactive,
                "Carrier \(ocn) is inactive and cannot receive numbers.",
                [.init("ocn", .string(ocn.description))]
            )
        case .areaCodeClosed:
            self.init(.areaCodeClosed)
        case .rule(let violation):
            self.init(.rule, violation.detail, [.init("rule", .string(violation.rule.rawValue))])
        case .field(let error):
            self.init(error)
        case .requestIDReused(let operation):
            self.init(.requestIDReused, nil, [.init("operation", .string(operation.rawValue))])
        case .notFound:
            self.init(.noSuchResource)
        case .revoked(let since):
            self.init(.revoked, nil, [Self.time("since", since)])
        case .exists:
            self.init(.exists)
        case .disabled:
            self.init(.disabled)
        case .wrongCredentials:
            self.init(.wrongCredentials)
        case .identityProviderNeeded:
            self.init(.identityProviderNeeded)
        case .passkeyNeeded:
            self.init(.passkeyNeeded)
        case .wrongCode:
            self.init(.wrongCode)
        case .lockedOut(let until):
            self.init(.lockedOut, nil, [Self.time("until", until)])
            retryAt = until
        case .rateLimited(let until):
            self.init(.rateLimited, nil, [Self.time("until", until)])
            retryAt = until
        case .portLocked(let locks):
            self.init(
                .portLock,
                Self.lockDetail(locks),
                [.init("locks", .array(locks.names.map { .string($0) }))]
            )
        case .portPending(let since):
            self.init(.portPending, nil, [Self.time("since", since)])
        case .portState(let state):
            self.init(
                .portState,
                "The port's state is \(state.rawValue)." + Self.nextStep(in: state),
                [.init("portState", .string(state.rawValue))]
            )
        case .portTooEarly(let until):
            self.init(.portTooEarly, "It is not possible before \(until).", [Self.time("until", until)])
        case .portTooLate(let since):
            self.init(.portTooLate, nil, [Self.time("since", since)])
        case .portOrdered(let id):
            self.init(
                .portOrdered,
                "Its port belongs to the order \(id.uuid). Use the order's ID for this step.",
                [.init("portOrder", .string(id.uuid))]
            )
        case .portOrderUnread(let id):
            self.init(
                .noQuorum,
                "The number's port order \(id.uuid) could not be read, so nothing was written. Try again."
            )
        case .otherCarrier(let ocn):
            self.init(
                .otherCarrier,
                "A port order has one losing carrier. Place a separate order for the numbers of \(ocn).",
                [Self.holder(ocn)]
            )
        case .wrongPIN(let attemptsLeft):
            self.init(.wrongPIN, nil, [.init("attemptsLeft", .number("\(attemptsLeft)"))])
        case .upgradeNeeded(let nodes):
            let names = nodes.map(String.init).joined(separator: ", ")
            self.init(
                .upgradeNeeded,
                """
                \(nodes.count == 1 ? "Node \(names) is down or runs" : "Nodes \(names) are down or run") an older \
                release that can't read this change. Try again when every node has been upgraded and is up.
                """,
                [.init("nodes", .array(nodes.map { .number("\($0)") }))]
            )
        case .clockOff:
            self.init(.clockOff)
        case .forked:
            self.init(
                .forked,
                "Nothing was written. A system administrator must first pick one of the values that "
                    + "`e164 cluster fork list` shows."
            )
        case .poolLimit(let limit, let until):
            self.init(
                .poolLimit,
                "A carrier can allocate \(limit) numbers from the open pool per month. Request a block, or wait.",
                [.init("limit", .number("\(limit)")), Self.time("until", until)]
            )
        case .hasNumbers:
            self.init(.hasNumbers)
        case .secretReplaced:
            self.init(.overloaded)
        case .keyExpires(let time):
            self.init(
                .forbidden,
                """
                This API key expires at \(time), so it cannot be used to grant a user access. Log in, or use a key \
                that does not expire.
                """
            )
        case .addressInUse:
            self.init(
                .exists,
                """
                This email address cannot be used for a new account. If it is not in your list, ask the person for \
                another address.
                """
            )
        case .codeUndeliverable:
            self.init(
                .forbidden,
                """
                This node cannot send the code. Ask the node's operator to set up email and SMS, or ask an \
                administrator for an invitation code. A node returns an invitation code only for an unused account or \
                to a system administrator, and never to a limited API key.
                """
            )
        case .sealed(let company):
            self.init(
                .forbidden,
                "This node doesn't have the key to the private data of the member company \(company). Use one of that company's nodes.",
                [.init("company", .string(company))]
            )
        case .otherCompany(let company):
            self.init(
                .forbidden,
                "This user belongs to the member company \(company), and only its nodes send the code. Use one of them.",
                [.init("company", .string(company))]
            )
        case .approvalNeeded(let id):
            self.init(
                .approvalNeeded,
                "It was stored as proposal \(id), and runs when a majority of the member companies has approved it.",
                [.init("proposal", .string(id))]
            )
        case .membership(let reason):
            self.init(.membership, reason)
        case .proposalClosed(let state):
            self.init(.proposalClosed, "Its state is \(state.rawValue).", [.init("state", .string(state.rawValue))])
        }
        self.refusal = refusal
    }

    /// Creates the problem for an invalid value or an unknown field.
    package init(_ error: FieldError) {
        guard !error.isUnknownField else {
            self = .unknownField(error.field, error.rule, among: NumberField.settableNames)
            return
        }
        var members: [JSONValue.Member] = [.init("field", .string(error.field))]
        if !error.value.isEmpty { members.append(.init("value", .string(error.value))) }
        self.init(.field, "\(error.field) \(error.rule)", members)
        fieldError = error
    }

    /// Returns the problem for an unknown name, suggesting the closest match and listing the valid names.
    ///
    /// `clause` completes the sentence after the name, such as "is not a known field".
    package static func unknownField(_ name: String, _ clause: String, among names: [String]) -> Problem {
        let shown = FieldError(field: name, value: "", rule: "").field
        var detail = "\(shown) \(clause)"
        if let nearest = NearestName.of(name, among: names) { detail += "; did you mean \(nearest)?" }
        if !names.isEmpty {
            detail += (detail.hasSuffix("?") ? " Valid names: " : "; valid names: ") + names.joined(separator: ", ")
        }
        return Problem(.unknownField, detail, [.init("field", .string(shown))])
    }

    /// Returns the problem for a request field that violates a rule.
    package static func field(_ name: String, _ rule: String, value: String = "") -> Problem {
        Problem(FieldError(field: name, value: value, rule: rule))
    }

    /// Creates the problem for a request that this node did not attempt.
    package init(untried reason: Replication.Outcome.Refusal) {
        switch reason {
        case .noQuorum:
            self.init(.noQuorum)
        case .overloaded:
            self.init(.overloaded)
        case .diskFull:
            self.init(.diskFull)
        case .noStorage:
            self.init(.noStorage)
        case .quarantined:
            self.init(.noQuorum, "This node's store is quarantined, so nothing was written. Retry on another node.")
        case .stopping:
            self.init(.stopping)
        }
    }

    /// Returns the error for a write whose outcome is unknown. The client must retry to learn whether the write took
    /// effect.
    package static func unknownOutcome(_ requestID: RequestID?) -> Problem {
        var problem = Problem(.unknownOutcome)
        if let requestID { problem.members.append(.init("requestId", .string(requestID.text))) }
        return problem
    }

    private static func holder(_ ocn: OCN) -> JSONValue.Member {
        .init("holder", .object([.init("ocn", .string(ocn.description))]))
    }

    private static func nextStep(in state: PortState) -> String {
        switch state {
        case .requested: " It awaits the losing carrier's answer."
        case .rejected, .expired: " The gaining carrier can request the port again."
        default: ""
        }
    }

    private static func lockDetail(_ locks: NumberLocks) -> String {
        let names = locks.names.joined(separator: ", ")
        return "The number is locked by \(names). The party that set the lock must remove it first."
    }

    private static func time(_ name: String, _ time: Timestamp) -> JSONValue.Member {
        .init(name, .string(time.description))
    }

    private static func sentence(_ error: AuthorizationError) -> String {
        switch error {
        case .roleNotPermitted(.systemAdministrator, .manageCustomers):
            "Only a carrier can manage its customers. Use an API key from `e164 key add --name NAME --ocn OCN`."
        case .roleNotPermitted(let role, let operation):
            "The role \(role.rawValue) does not allow \(operation.rawValue)."
        case .otherNode: "Another member company runs this node. Use one of your own."
        case .otherAccount: "This account belongs to another person."
        case .outsideScopes(.eraseData):
            "The API key's scopes do not include eraseData, which must be granted explicitly. Log in and "
                + "erase directly, or create a key with `e164 key add --name NAME --scope eraseData`."
        case .outsideScopes(let operation): "The API key's scopes do not include \(operation.rawValue)."
        case .readOnly: "Your login is read-only. Ask a colleague to make the change, or a manager for more rights."
        case .otherOCN: "The record does not belong to your carrier."
        case .otherNumber: "The number does not belong to this subscriber or customer."
        case .needsVote:
            "This change needs a majority of the member companies. To propose it, request it by itself for one record, not in a list or a dry run."
        case .quotaReached: "The subscriber already has a number."
        case .otherLock(let locks): "Only another party can set or remove \(locks.names.joined(separator: ", "))."
        }
    }
}
