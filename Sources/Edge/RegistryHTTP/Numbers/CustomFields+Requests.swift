import Numbering
import NumberingLists
import Registry

extension CustomFields {
    /// Adds a field, unless its name already means something in requests or files.
    package func add(_ field: CustomField, _ request: RegistryRequest) async throws(RequestFailure)
        -> Versioned<FieldCatalog>
    {
        guard CustomColumns.isReserved(field) else { return try await change(.add(field), request) }
        let rule = "already stands for a built-in field, or for its column in files"
        throw .rejected(
            refusal(toManage: request.caller) ?? .field(FieldError(field: "name", value: field.name, rule: rule))
        )
    }
}

extension Caller {
    /// The narrowest class in which the caller can see the values of a field that it adds.
    package var defaultPrivacy: FieldPrivacy { carrier == nil ? .audited : .private }
}
