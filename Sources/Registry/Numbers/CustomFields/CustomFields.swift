import Numbering
import Replication
import Wire

/// Manages the fields that users add to numbers. A caller with a carrier changes that carrier's, and a system
/// administrator changes those of the whole registry.
package struct CustomFields: Sendable {
    let records: Records

    private var catalogs: FieldCatalogs { records.tables.fields }

    /// Returns the fields that a caller can use, with removed ones, as far as this node knows them.
    package func known(to caller: Caller?) -> [CustomField] {
        // Two catalogs can get the same name at the same moment. The carrier's values must then stay private.
        let own = (caller?.carrier.map { catalogs[$0] } ?? []).filter {
            !$0.isRemoved || catalogs[nil].active.named($0.name) == nil
        }
        return (catalogs[nil].filter { own.named($0.name) == nil } + own).sorted { $0.name < $1.name }
    }

    /// Like `known(to:)`, with what has just changed at another node. Without a quorum, reads don't wait for one.
    package func latest(for caller: Caller?) async -> [CustomField] {
        records.status.isQuorumReachable ? await confirmed(for: caller) : known(to: caller)
    }

    private func confirmed(for caller: Caller?) async -> [CustomField] {
        await records.ask(for: [RegisterKeys.key(fieldsOf: nil), RegisterKeys.key(fieldsOf: caller?.carrier)])
        return known(to: caller)
    }

    /// Returns the fields that are needed to read a request's values. Built-in names need none, and cost no read.
    package func fields(for values: [String: String], _ caller: Caller?) async -> [CustomField] {
        let isBuiltIn = values.keys.allSatisfy { NumberField(rawValue: $0) != nil || TagEdit(rawValue: $0) != nil }
        return isBuiltIn ? [] : await confirmed(for: caller)
    }

    /// Returns the carrier that has defined one of the caller's fields, or `nil` if it is the registry's.
    package func owner(of field: CustomField, for caller: Caller) -> OCN? {
        caller.carrier.flatMap { catalogs[$0].contains(field) ? $0 : nil }
    }

    package func list(for caller: Caller) async throws(RequestFailure) -> [CustomField] {
        // Imports and exports need the list, whatever other scopes their keys have.
        let uses: [Numbering.Operation] = [
            .showNumber, .listHoldings, .updateNumber, .importNumbers, .takeOverNumber, .managePolicy,
        ]
        let denials = uses.compactMap { records.denial(of: $0, caller: caller, resource: .init(ocn: caller.ocn)) }
        guard denials.count < uses.count else { throw .rejected(denials[0]) }
        return await latest(for: caller)
    }

    package func refusal(toManage caller: Caller) -> Refusal? {
        records.denial(
            of: FieldCatalog.operation(for: caller.carrier),
            caller: caller,
            resource: .init(ocn: caller.carrier)
        )
    }

    package func change(_ change: ChangeCatalog.Change, _ request: RegistryRequest) async throws(RequestFailure)
        -> Versioned<FieldCatalog>
    {
        try refuse(refusal(toManage: request.caller))
        let ocn = request.caller.carrier
        _ = await confirmed(for: request.caller)
        let others = ocn == nil ? catalogs.carriersFields : catalogs[nil]
        return try await records.refereed(request) { request in
            let command = ChangeCatalog(context: records.context(request), ocn: ocn, change: change, others: others)
            return try await records.run(RegisterKeys.key(fieldsOf: ocn), command.decide)
        } orPropose: { _ in
            let act: RefereedAct
            switch change {
            case .add(let field): act = .addField(field)
            case .update(let name, let choices, let help): act = .updateField(name, choices: choices, help: help)
            case .remove(let name): act = .removeField(name)
            case .adopt: return nil
            }
            return Motion(
                act: act,
                preview: act.stored(with: []).arguments.sorted(by: <).map { .init($0, new: $1.isEmpty ? nil : $1) }
            )
        }
    }

    /// Returns the names of the fields that both carriers of a merger have, with different types.
    func clashes(in scope: MergerScope) async -> [String] {
        await records.ask(for: [RegisterKeys.key(fieldsOf: scope.source), RegisterKeys.key(fieldsOf: scope.target)])
        let own = catalogs[scope.target].active
        return catalogs[scope.source].active.filter { own.named($0.name)?.kind ?? $0.kind != $0.kind }.map(\.name)
    }

    /// Gives the receiving carrier of a merger the fields whose values arrive with the numbers.
    func copy(for scope: MergerScope) async throws {
        guard let source = try await records.read(RegisterKeys.key(fieldsOf: scope.source), as: FieldCatalog.self)
        else { return }
        let adopt = ChangeCatalog(
            context: records.context(records.ownRequest),
            ocn: scope.target,
            change: .adopt(source.fields)
        )
        try await records.run(RegisterKeys.key(fieldsOf: scope.target), adopt.decide)
    }
}

extension Records {
    package var customFields: CustomFields { CustomFields(records: self) }
}
