import Numbering
import Paxos
import Replication

/// A request in the form in which a proposal stores it. The names of the actions and their arguments are a stored format.
enum ProposedChange: Sendable {
    case admit(JoinRequest, replacing: NodeID?)
    case promote(NodeID, replacing: NodeID?)
    case removeNode(NodeID)
    case updateCompany(MemberCompany)
    case removeCompany(String)
    case addKey(BootstrapKey, APIKeyDraft)
    case updateKey(String, name: String?, scopes: [Numbering.Operation]?, expiresAt: Timestamp??)
    case revokeKey(String, keepingKeys: Bool)
    case recoverAccess(BootstrapKey, company: String?, node: UInt16)
    case addAccount(MailAddress, AccountDraft)
    case updateAccount(MailAddress, AccountDraft)
    case removePasskeys(MailAddress)
    case removeIdentity(MailAddress)
    case updateIdentityProvider(OCN, IdentityProviderEdit)
    case updatePolicy([String: String])
    case merge(MergerScope)

    private static let secret = Proposal.Request.secret

    func stored(with preview: [Proposal.Difference]) -> Proposal.Request { .init(parts, preview: preview) }

    /// Whether an API key may stop working because this change affects its maker or owner.
    func mayEnd(_ key: APIKeyRecord) -> Bool {
        switch self {
        case .revokeKey(let id, keepingKeys: false), .updateKey(let id, _, _, expiresAt: .some): key.makers.contains(id)
        case .updateAccount(let mail, let draft): key.owner == mail && (draft.isDisabled == true || draft.role != nil)
        default: false
        }
    }

    /// Returns a change that gives an account the role and carrier of the preview, whatever happens to it meanwhile.
    func pinned(to next: some RegistryRecord) -> ProposedChange {
        guard case .updateAccount(let mail, var draft) = self, let account = next as? AccountRecord, !account.isDisabled
        else { return self }
        (draft.role, draft.ocn) = (account.role, .some(account.ocn))
        return .updateAccount(mail, draft)
    }

    /// An argument that is left out is unchanged, and an empty one is removed.
    private var parts: Proposal.Request.Parts {
        switch self {
        case .admit(let join, let replaced):
            let arguments = join.fields.mapValues(Optional.some).merging(["replacing": replaced?.text]) { $1 }
            return ("admit", arguments, "Admit a node of \(join.company.name)" + Self.replacing(replaced))
        case .promote(let node, let replaced):
            let summary = "Make node \(node.text) a voter" + Self.replacing(replaced)
            return ("promote", ["node": node.text, "replacing": replaced?.text], summary)
        case .removeNode(let node):
            return ("removeNode", ["node": node.text], "Remove node \(node.text)")
        case .updateCompany(let company):
            let arguments = ["name": company.name, "carriers": company.carriers.listed]
            return ("updateCompany", arguments, "Change the carriers of \(company.name)")
        case .removeCompany(let name):
            return ("removeCompany", ["name": name], "Remove the company \(name)")
        case .addKey(let key, let draft):
            let arguments = [
                Self.secret: key.description, "name": draft.name, "role": draft.role.rawValue,
                "ocn": draft.ocn?.description, "scopes": draft.scopes?.map(\.rawValue).listed,
                "expiresAt": draft.expiresAt?.description,
            ]
            let holder = draft.ocn.map { "for carrier \($0)" } ?? "with the role \(draft.role.words)"
            return ("addKey", arguments, "Create an API key \(holder)")
        case .updateKey(let id, let name, let scopes, let expiresAt):
            let arguments = [
                "id": id, "name": name, "scopes": scopes?.map(\.rawValue).listed,
                "expiresAt": expiresAt.map { $0?.description ?? "" },
            ]
            return ("updateKey", arguments, "Change API key \(id)")
        case .revokeKey(let id, let keepingKeys):
            let summary = "Revoke API key \(id)" + (keepingKeys ? "" : " and the keys that were created with it")
            return ("revokeKey", ["id": id, "keepingKeys": "\(keepingKeys)"], summary)
        case .recoverAccess(let key, let company, let node):
            let arguments = ["key": key.description, "company": company, "node": "\(node)"]
            return ("recoverAccess", arguments, "Recover administrator access with the CA key of node \(node)")
        case .addAccount(let mail, let draft):
            return ("addAccount", Self.arguments(mail, draft), "Create the account \(mail.text)" + Self.standing(draft))
        case .updateAccount(let mail, let draft):
            let verb = draft.isDisabled.map { $0 ? "Disable" : "Enable" } ?? "Change"
            return (
                "updateAccount", Self.arguments(mail, draft), "\(verb) the account \(mail.text)" + Self.standing(draft)
            )
        case .removePasskeys(let mail):
            return ("removePasskeys", ["mail": mail.text], "Remove the passkeys of \(mail.text)")
        case .removeIdentity(let mail):
            return ("removeIdentity", ["mail": mail.text], "Unlink \(mail.text) from its identity provider")
        case .updateIdentityProvider(let ocn, let edit):
            let arguments = [
                "ocn": ocn.description, "issuer": edit.issuer, "clientID": edit.clientID,
                Self.secret: edit.clientSecret.map { Hexadecimal.encode($0 ?? []) },
                "mailDomains": edit.mailDomains?.listed, "required": edit.isRequired?.description,
                "acceptsUnverifiedEmail": edit.acceptsUnverifiedEmail?.description, "isRemoval": "\(edit.isRemoval)",
            ]
            let summary =
                "\(edit.isRemoval ? "Remove" : "Change") the identity provider of carrier \(ocn)"
                + (edit.acceptsUnverifiedEmail == true ? ", and accept unverified email addresses" : "")
            return ("updateIdentityProvider", arguments, summary)
        case .updatePolicy(let changes):
            return (
                "updatePolicy", changes,
                "Set " + (RecordFact.text(changes.map { "\($0.key)=\($0.value)" }.sorted()) ?? "")
            )
        case .merge(let scope):
            let arguments = ["from": "\(scope.source)", "to": "\(scope.target)", "blocks": scope.blocks.listed]
            let part = scope.isWhole ? "" : "\(scope.blocks.count) of the blocks of "
            return ("merge", arguments, "Merge \(part)carrier \(scope.source) into \(scope.target)")
        }
    }

    private static func replacing(_ node: NodeID?) -> String { node.map { " in place of node \($0.text)" } ?? "" }

    private static func standing(_ draft: AccountDraft) -> String {
        (draft.role.map { " as \($0.words)" } ?? "") + ((draft.ocn ?? nil).map { " of carrier \($0)" } ?? "")
    }

    private static func arguments(_ mail: MailAddress, _ draft: AccountDraft) -> [String: String?] {
        [
            "mail": mail.text, "name": draft.name, "role": draft.role?.rawValue,
            "ocn": draft.ocn.map { $0?.description ?? "" }, "customer": draft.customer?.description,
            "disabled": draft.isDisabled?.description, "readOnly": draft.isReadOnly?.description,
        ]
    }

    /// Throws `unreadable` for an action of a newer release, and a refusal if the arguments were erased.
    init(_ stored: Proposal.Request) throws(RequestFailure) {
        let given = ProposalArguments(values: stored.arguments)
        switch stored.action {
        case "admit":
            guard let join = try? JoinRequest(stored.arguments) else { throw .rejected(.notFound) }
            self = .admit(join, replacing: try given.optional("replacing", NodeID.init(text:)))
        case "promote":
            let replaced = try given.optional("replacing", NodeID.init(text:))
            self = .promote(try given.required("node", NodeID.init(text:)), replacing: replaced)
        case "removeNode": self = .removeNode(try given.required("node", NodeID.init(text:)))
        case "updateCompany":
            let carriers = try given.required("carriers") { $0.items { OCN($0) } }
            self = .updateCompany(MemberCompany(name: try given.text("name"), carriers: carriers))
        case "removeCompany": self = .removeCompany(try given.text("name"))
        case "addKey":
            let draft = APIKeyDraft(
                name: try given.text("name"),
                role: try given.required("role", Role.init(rawValue:)),
                ocn: try given.optional("ocn") { OCN($0) },
                scopes: try given.scopes(),
                expiresAt: try given.optional("expiresAt") { Timestamp($0) }
            )
            self = .addKey(try given.required(Self.secret) { BootstrapKey($0) }, draft)
        case "updateKey":
            self = .updateKey(
                try given.text("id"),
                name: given.values["name"],
                scopes: try given.scopes(),
                expiresAt: try given.removable("expiresAt") { Timestamp($0) }
            )
        case "revokeKey":
            self = .revokeKey(try given.text("id"), keepingKeys: try given.flag("keepingKeys") == true)
        case "recoverAccess":
            let key = try given.required("key") { BootstrapKey($0) }
            self = .recoverAccess(
                key,
                company: given.values["company"],
                node: try given.required("node") { UInt16($0) }
            )
        case "addAccount": self = .addAccount(try given.mail(), try given.account())
        case "updateAccount": self = .updateAccount(try given.mail(), try given.account())
        case "removePasskeys": self = .removePasskeys(try given.mail())
        case "removeIdentity": self = .removeIdentity(try given.mail())
        case "updateIdentityProvider":
            var edit = IdentityProviderEdit()
            (edit.issuer, edit.clientID) = (given.values["issuer"], given.values["clientID"])
            edit.clientSecret = try given.removable(Self.secret) { Hexadecimal.decode($0) }
            edit.mailDomains = try given.optional("mailDomains") { $0.items { $0 } }
            edit.isRequired = try given.flag("required")
            edit.acceptsUnverifiedEmail = try given.flag("acceptsUnverifiedEmail")
            edit.isRemoval = try given.flag("isRemoval") == true
            self = .updateIdentityProvider(try given.required("ocn") { OCN($0) }, edit)
        case "updatePolicy": self = .updatePolicy(stored.arguments)
        case "merge":
            let (source, target) = (try given.required("from") { OCN($0) }, try given.required("to") { OCN($0) })
            let blocks = try given.required("blocks") { $0.items { BlockPrefix($0) } }
            self = .merge(MergerScope(source: source, target: target, blocks: blocks))
        default: throw .unreadable
        }
    }
}

extension NodeID {
    fileprivate var text: String { "\(rawValue)" }

    fileprivate init?(text: String) {
        guard let number = UInt64(text) else { return nil }
        self.init(checking: number)
    }
}

extension Proposal.Request {
    typealias Parts = (action: String, arguments: [String: String?], summary: String)

    init(_ parts: Parts, preview: [Proposal.Difference]) {
        let arguments = parts.arguments.compactMapValues(\.self)
        self.init(action: parts.action, arguments: arguments, summary: parts.summary, preview: preview)
    }
}
