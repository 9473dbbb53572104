/// Adds, changes or removes a custom field. Values that numbers already have stay as they are.
package struct ChangeCatalog: Sendable {
    package enum Change: Sendable {
        case add(CustomField)
        case update(String, choices: [String]?, help: String?)
        case remove(String)
        /// Adds the fields of a merged carrier. One whose name is in use only adds its choices, or turns a field of another type
        /// into text.
        case adopt([CustomField])
    }

    private let context: CommandContext
    private let ocn: OCN?
    private let change: Change
    /// The fields of other catalogs that apply to the same numbers.
    private let others: [CustomField]

    package init(context: CommandContext, ocn: OCN?, change: Change, others: [CustomField] = []) {
        self.context = context
        self.ocn = ocn
        self.change = change
        self.others = others
    }

    package func decide(current: FieldCatalog?, version: UInt64) -> Decision<FieldCatalog> {
        let operation = FieldCatalog.operation(for: ocn)
        var digest = context.digest(of: operation)
        for word in words { digest.combine(word) }
        return context.decideOnce(operation, digest, in: current, version: version) { () throws(Refusal) in
            try context.require(operation, on: .init(ocn: ocn))
            try refuse(context.mismatch(with: version))
            let fields = try changed(current?.fields ?? []).sorted { $0.name < $1.name }
            if let current, current.fields == fields { return .repeated(current) }
            let record = FieldCatalog(
                ocn: ocn,
                fields: fields,
                provenance: context.provenance(of: operation, after: current?.provenance),
                requests: current?.requests ?? RequestRing()
            )
            return .write(record)
        }
    }

    private var words: [String?] {
        switch change {
        case .add(let field):
            [
                "add", field.name, field.kind.rawValue, field.handling.privacy.rawValue,
                "\(field.handling.survivesPort)", field.help, field.choices.joined(separator: ","),
            ]
        case .update(let name, let choices, let help): ["update", name, choices?.joined(separator: ","), help]
        case .remove(let name): ["remove", name]
        case .adopt: ["adopt"]
        }
    }

    private func changed(_ fields: [CustomField]) throws(Refusal) -> [CustomField] {
        var field: CustomField
        switch change {
        case .adopt(let merged):
            let revived = fields.map { own -> CustomField in
                guard let other = merged.active.named(own.name) else { return own }
                var both = own
                if !own.isRemoved, own.kind != other.kind {
                    (both.kind, both.choices) = (.text, [])
                    return both
                }
                both.choices += other.choices.filter { (try? own.stored($0)) == nil }
                return own.isRemoved ? other : both.problem == nil ? both : own
            }
            return Array((revived + merged.filter { fields.named($0.name) == nil }).prefix(FieldCatalog.capacity))
        case .add(let new):
            if let error = new.problem ?? obstacle(toAdding: new, to: fields) { throw .field(error) }
            field = new
        case .update(let name, let choices, let help):
            field = try existing(name, in: fields.active)
            (field.choices, field.help) = (choices ?? field.choices, help ?? field.help)
            if let error = field.problem { throw .field(error) }
        case .remove(let name):
            field = try existing(name, in: fields)
            field.isRemoved = true
        }
        return fields.filter { $0.name != field.name } + [field]
    }

    private func existing(_ name: String, in fields: [CustomField]) throws(Refusal) -> CustomField {
        if let field = fields.named(name) { return field }
        throw ocn != nil && others.named(name) != nil
            ? .denied(.roleNotPermitted(context.caller.role, .managePolicy)) : .notFound
    }

    private func obstacle(toAdding field: CustomField, to fields: [CustomField]) -> FieldError? {
        let error = { FieldError(field: "name", value: field.name, rule: $0) }
        guard ocn == nil || field.handling.privacy == .private else {
            let rule = "must be private, unless a system administrator adds the field for the whole registry"
            return FieldError(field: "privacy", value: field.handling.privacy.rawValue, rule: rule)
        }
        guard !fields.contains(field) else { return nil }
        // Files don't tell `cost_center` from `costcenter`.
        let isAlike = { (other: CustomField) in
            [other.name.listKey, other.key.listKey].contains(field.name.listKey)
                || other.name.listKey == field.key.listKey
        }
        if fields.active.contains(where: isAlike) { return error("is already the name of a field") }
        if others.active.contains(where: isAlike) {
            return error("is taken by a field of " + (ocn == nil ? "a carrier" : "the whole registry"))
        }
        guard fields.active.count < FieldCatalog.limit else {
            return error("can't be added, because the limit is \(FieldCatalog.limit) fields")
        }
        guard fields.count < FieldCatalog.capacity || fields.named(field.name) != nil else {
            return error("must be that of a removed field, because \(FieldCatalog.capacity) names were used")
        }
        return nil
    }
}
