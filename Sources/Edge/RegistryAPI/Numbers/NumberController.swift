import Formats
import Hummingbird
import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// `/v1/numbers/{number}`: reads, allocates and updates a single number.
struct NumberController: Controller {
    let registry: Registry

    var handlers: [Handler] {
        let api = API.v1.numbers
        return [
            Handler(api.show, show), Handler(uncheckedBody: api.update, update),
            Handler(uncheckedBody: api.allocate, allocate), Handler(api.history, history), Handler(api.field, field),
            Handler(api.locks) { call, query in try await show(.lock, call, query.consistency) },
            Handler(api.callerName, callerName),
        ]
    }

    // MARK: - Reading

    private func show(_ call: APIRequest, _ query: Model<API.NumberQuery>) async throws -> Reply<API.Number> {
        // Most reads have no query string, so they skip looking for parameters.
        let isPlain = call.request.uri.query == nil
        if !isPlain, query.asOf != nil || query.version != nil { return try await showPast(call, query) }
        switch try await status(call, isPlain ? nil : query.consistency) {
        case .held(let entry): return reply(entry, caller: call.caller)
        case .available(let available): return .written(version: available.version) { $0.available(available) }
        }
    }

    /// Returns the record as of a past version or time.
    private func showPast(_ call: APIRequest, _ query: Model<API.NumberQuery>) async throws -> Reply<API.Number> {
        let number = try call.number()
        let caller = try call.identifiedCaller()
        let (version, time) = (query.version, query.asOf)
        guard query.consistency == nil, version == nil || time == nil else {
            throw Problem.field("version", "cannot be combined with asOf or consistency")
        }
        let past: PastVersion = version.map { .number(UInt64($0)) } ?? .asOf(time ?? records.now)
        let entry = try await numbers.show(number, past, caller: caller)
        return reply(entry, caller: caller, now: time ?? entry.record.updatedAt)
    }

    private func status(_ call: APIRequest, _ consistency: Consistency?) async throws -> NumberStatus {
        let (number, consistency) = (try call.number(), consistency ?? .linearizable)
        return try await numbers.show(number, consistency: consistency, caller: call.caller, from: call.origin)
    }

    private func field(_ call: APIRequest, _ query: Model<API.NumberFieldQuery>) async throws -> Reply<API.Unparsed> {
        guard let field = NumberField(anySpelling: try call.parameter("field")) else {
            throw Problem(.noSuchResource, "Numbers have no field with this name.")
        }
        return try await show(field, call, query.consistency)
    }

    private func callerName(
        _ call: APIRequest,
        _ query: Model<API.CallerNameQuery>
    ) async throws -> Reply<API.Unparsed> {
        guard query.format != nil else { return try await show(.cnam, call, query.consistency) }
        return Reply(raw: .text(try CallerNameLookUp(registry: registry).name(for: call)))
    }

    private func show(
        _ field: NumberField,
        _ call: APIRequest,
        _ consistency: Consistency?
    ) async throws -> Reply<API.Unparsed> {
        guard field.access != .secret else {
            throw Problem(.forbidden, "The \(field.name) field is secret and is never returned.")
        }
        switch try await status(call, consistency) {
        case .held(let entry):
            guard field.isVisible(to: call.caller, in: entry.record) else {
                if entry.record.sealedFields(for: call.caller).contains(field.name) {
                    if case .sealed(let company)? = records.refusal(ofReading: entry.record.text(of: field) ?? "") {
                        throw Problem(refused: .sealed(company: company))
                    }
                    throw Problem(
                        .forbidden,
                        "The \(field.name) field is sealed under a key that this node doesn't have."
                    )
                }
                // A former subscriber's caller name is returned as empty, as it is in the full record.
                if field == .cnam, entry.record.shows(.shared, to: call.caller) {
                    return Reply(raw: .text("", version: entry.version))
                }
                throw call.caller == nil
                    ? Problem(.unauthorised, "The \(field.name) field is not public.")
                    : Problem(.forbidden, "You do not have permission to read the \(field.name) field.")
            }
            let text: String? = numbers.text(of: field, entry, for: call.caller, now: records.now)
            return Reply(raw: .text(text ?? "", version: entry.version))
        case .available(let available):
            let text =
                switch field {
                case .number: available.number.description
                case .state: NumberState.available.rawValue
                case .version: "\(available.version)"
                default: throw Problem(.notAssigned)
                }
            return Reply(raw: .text(text, version: available.version))
        }
    }

    private func history(_ call: APIRequest, _ query: Model<API.HistoryQuery>) async throws -> Reply<API.History> {
        let number = try call.number()
        let history = try await numbers.history(of: number, query.window, caller: try call.identifiedCaller())
        return Reply(history, query) { $0.number = number.description }
    }

    // MARK: - Writing

    private func allocate(_ call: APIRequest) async throws -> Reply<API.Number> {
        let (number, command) = (try call.number(), try call.command())
        var fields = try await Self.members(call)
        var ocn: OCN?
        if let index = fields.firstIndex(where: { $0.name == NumberField.ocn.name }) {
            let member = fields.remove(at: index)
            // The contract is slower, and needed only to word an error.
            ocn = try member.value.string.flatMap { OCN($0) } ?? Model<API.ForCarrier>(requested: .object([member])).ocn
        }
        let changes = try await NumberFieldValues.changes(fields, plan: records.tables.policy.plan(of: number), call)
        return reply(try await numbers.allocate(number, to: ocn, changes: changes, command), command)
    }

    private func update(_ call: APIRequest) async throws -> Reply<API.Number> {
        let (number, command) = (try call.number(), try call.command())
        var fields = try await Self.members(call)
        guard !fields.isEmpty else { throw Problem(.field, "Include at least one field to update.") }
        // The registry verifies a new certificate separately. Clearing the certificate is an ordinary edit.
        var certificate: String?
        if let index = fields.firstIndex(where: { $0.name == NumberField.certificate.name }),
            let chain = fields[index].value.string, !chain.isEmpty
        {
            certificate = chain
            fields.remove(at: index)
        }
        let changes = try await NumberFieldValues.changes(fields, plan: records.tables.policy.plan(of: number), call)
        return reply(try await numbers.update(number, changes: changes, certificate: certificate, command), command)
    }

    /// Returns the members of the body. `NumberChanges` validates them, so they are not also checked against a shape.
    private static func members(_ call: APIRequest) async throws(Problem) -> [JSONValue.Member] {
        guard let json = try await call.json(limit: call.configuration.bodyLimit) else { return [] }
        guard let members = json.members else {
            throw Problem(.malformedJSON, "The body must be a JSON object, not \(json.kind).")
        }
        return members
    }

    /// Builds the response to a write.
    func reply(_ entry: Versioned<NumberRecord>, _ command: RegistryRequest) -> Reply<API.Number> {
        let warning = ReclaimWarning(entry.record).flatMap {
            entry.record.provenance.requestID == command.id ? $0 : nil
        }
        return reply(entry, caller: command.caller, isReplay: entry.isReplay, warning: warning)
    }

    private func reply(
        _ entry: Versioned<NumberRecord>,
        caller: Caller?,
        isReplay: Bool = false,
        now: Timestamp? = nil,
        warning: ReclaimWarning? = nil
    ) -> Reply<API.Number> {
        .written(version: entry.version, isReplay: isReplay) { writer in
            let address = entry.record.certificate.flatMap { certificates.address(of: $0, entry.record.number) }
            writer.number(entry, in: registry, certificateAddress: address, caller: caller, now: now ?? records.now)
            if let warning { writer.add(warnings: [warning.model.json]) }
        }
    }
}
