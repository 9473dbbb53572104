// What a node shows of a record with `SealedText`. This goes by each value and not by the charter, because even the
// owner's node can't read a value whose key is lost, or that another company has yet to hand over.

extension NumberField {
    /// The built-in fields that are sealed in a shared cluster.
    package static let sealable: [NumberField] = [.notes, .tags, .reference, .locationZIP, .location]
}

extension NumberRecord {
    func isSealed(_ property: NumberProperty) -> Bool {
        switch property {
        case .notes: notes?.isSealed == true
        case .tags: tags.first?.isSealed == true
        case .reference: reference?.isSealed == true
        case .locationZIP: locationZIP?.isSealed == true
        case .location: location?.isSealed == true
        default: false
        }
    }

    func isSealed(_ field: NumberField, for caller: Caller?) -> Bool {
        isSealed(field.property) && field.access.admits(caller, with: stake(of: caller))
    }

    /// The names of the fields, and keys of the custom ones, that a caller would see if this node could read them.
    package func sealedFields(for caller: Caller?) -> [String] {
        NumberField.sealable.filter { isSealed($0, for: caller) }.map(\.name)
            + custom.filter { $0.text.isSealed && shows($0.handling.privacy, to: caller) }.map(\.key)
    }
}

extension NumberChanges {
    /// Whether the changes have a value to seal, or name a customer by something that is sealed.
    package var needsCompanyKey: Bool {
        if case .reference? = customer { return true }
        return edits.contains { !$0.text.isEmpty && NumberField.sealable.contains($0.field) }
            || custom.contains { !$0.text.isEmpty && $0.handling.isSealable }
    }
}

extension PortDetails {
    /// The details, or none if any is sealed. A part of them could match where the whole doesn't. Each remark stands alone.
    package var readable: PortDetails {
        let texts = [name, accountNumber, postalCode, authorizedOn, documentsURL, answer]
        var details = texts.contains { $0?.isSealed == true } ? .none : self
        (details.conversation, details.corrections) = (conversation.filter { !$0.text.isSealed }, corrections)
        return details
    }
}

extension PortRecord {
    package var readable: PortRecord {
        var order = self
        (order.details, order.reference) = (details.readable, reference?.unlessSealed)
        (order.remarks, order.answer) = (remarks?.unlessSealed, answer?.unlessSealed)
        return order
    }
}

extension CustomerRecord {
    /// Every customer needs a name, so a sealed one goes by its ID. The placeholder keeps a client from saving that,
    /// along with the missing reference and contact.
    package var readable: CustomerRecord {
        var customer = self
        customer.name = name.unlessSealed ?? "\(id) \(SealedPlaceholder.text)"
        return customer
    }
}

extension Provenance {
    /// Whether this version has changed a secret. Two sealed forms of one hash differ, so then only the operation can tell.
    package func changes(secret old: [UInt8]?, to new: [UInt8]?, isPassword: Bool) -> Bool {
        guard let old, let new, old.isSealed || new.isSealed else { return old != new }
        return isPassword && operation == .setPassword && trailingAttempts == 0
    }
}
