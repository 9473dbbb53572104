extension NumberRecord {
    /// Returns a field's value as plain text, or `nil` if it is empty, secret or not stored (`version`, `assignee`).
    ///
    /// List entries are separated by commas or vertical bars, and times use RFC 3339. The text of an editable field
    /// round-trips through `FieldEdit`. This method does not check permissions; use `NumberField.isVisible`.
    package func text(of field: NumberField) -> String? {
        switch field {
        case .id: id.uuid
        case .number: number.description
        case .cnam: cnam
        case .ocn: ocn?.description
        case .certificate: certificate?.pemChain
        case .locationZIP: locationZIP
        case .location: location
        case .altSPID: altSPID?.description
        case .reachability: joined(reachability.map(\.description), separator: " | ")
        case .gusi: gusi.base32
        case .createdAt: createdAt.description
        case .updatedAt: updatedAt.description
        case .state: state.rawValue
        case .stateUntil: stateUntil?.description
        case .lock: joined(locks.names, separator: ",")
        case .businessClass: businessClass?.rawValue
        case .portedFrom: portedFrom?.description
        case .originalOCN: originalOCN?.description
        case .tags: joined(tags, separator: ",")
        case .routingNumber: routingNumber?.description
        case .customer: customer?.description
        case .assignee, .version, .pin, .password, .accessCode: nil
        default: PlainField.of(field).get(self)
        }
    }

    private func joined(_ parts: [String], separator: String) -> String? {
        parts.isEmpty ? nil : parts.joined(separator: separator)
    }
}
