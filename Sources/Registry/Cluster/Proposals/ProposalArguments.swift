import Numbering

/// Reads the arguments of a stored proposal.
struct ProposalArguments {
    let values: [String: String]

    func optional<Value>(_ name: String, _ parse: (String) -> Value?) throws(RequestFailure) -> Value? {
        guard let text = values[name] else { return nil }
        guard let value = parse(text) else { throw .unreadable }
        return value
    }

    func required<Value>(_ name: String, _ parse: (String) -> Value?) throws(RequestFailure) -> Value {
        guard let value = try optional(name, parse) else { throw .rejected(.notFound) }
        return value
    }

    func removable<Value>(_ name: String, _ parse: (String) -> Value?) throws(RequestFailure) -> Value?? {
        guard let text = values[name] else { return .none }
        guard !text.isEmpty else { return .some(nil) }
        return .some(try optional(name, parse))
    }

    func text(_ name: String) throws(RequestFailure) -> String { try required(name) { $0 } }

    func flag(_ name: String) throws(RequestFailure) -> Bool? { try optional(name) { Bool($0) } }

    func mail() throws(RequestFailure) -> MailAddress { try required("mail") { MailAddress($0) } }

    func scopes() throws(RequestFailure) -> [Numbering.Operation]? {
        try optional("scopes") { $0.items(Numbering.Operation.init(rawValue:)) }
    }

    func account() throws(RequestFailure) -> AccountDraft {
        var draft = AccountDraft()
        draft.name = values["name"]
        draft.role = try optional("role", Role.init(rawValue:))
        draft.ocn = try removable("ocn") { OCN($0) }
        draft.customer = try optional("customer") { CustomerID($0) }
        (draft.isDisabled, draft.isReadOnly) = (try flag("disabled"), try flag("readOnly"))
        return draft
    }
}
