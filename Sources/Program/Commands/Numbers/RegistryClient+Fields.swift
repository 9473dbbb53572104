import Numbering
import RegistryClient
import RegistryContract

extension RegistryClient {
    /// Returns the caller's custom fields.
    func customFields() async throws -> [CustomField] {
        var fields: [CustomField] = []
        for try await item in v1.fields.list.items() {
            // The node checks the values of a type that this program doesn't know.
            var field = CustomField(
                name: item.name,
                kind: item.type ?? .text,
                choices: item.choices,
                handling: FieldHandling(item.privacy ?? .private)
            )
            field.isRemoved = item.isRemoved
            fields.append(field)
        }
        return fields
    }

    /// Reads the option `--fields`.
    func columns(named text: String?) async throws -> [String]? {
        guard let names = text?.split(separator: ",").map(String.init) else { return nil }
        guard !names.allSatisfy(NumberTable.columns.contains) else { return names }
        let known = NumberTable.columns + (try await customFields()).map(\.name)
        let unknown = names.filter { !known.contains($0) }
        guard unknown.isEmpty else {
            throw UsageProblem(
                "Unknown field in --fields: \(unknown.joined(separator: ", ")). The fields are \(known.joined(separator: ", "))."
            )
        }
        return names
    }
}
