import Numbering
import RegistryClient
import RegistryContract

extension RegistryClient {
    /// Returns the caller's custom fields. An earlier release has none.
    func customFields() async throws -> [CustomField] {
        var fields: [CustomField] = []
        do {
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
        } catch {
            guard error.problem?.status == 404 else { throw error }
        }
        return fields
    }

    func exportColumns(for user: Model<API.WhoAmI>, of ocn: String?) async throws -> ExportColumns {
        ExportColumns(
            for: user.identity.role,
            custom: try await customFields(),
            of: ocn.flatMap { OCN(written: $0) },
            sealedCarriers: user.sealedCarriers ?? []
        )
    }

    /// Refuses columns that would be blank, because importing them would clear the values.
    func refuseSealed(_ columns: [String], of ocn: String?) async throws {
        let user = try await v1.sessions.whoAmI()
        guard user.sealedCarriers != nil else { return }
        let sealed = try await exportColumns(for: user, of: ocn).sealed.filter(columns.contains)
        guard sealed.isEmpty else { throw UsageProblem(Self.sentence(aboutSealed: sealed)) }
    }

    static func sentence(aboutSealed columns: [String]) -> String {
        "This node can't read these fields of another company's numbers: \(columns.joined(separator: ", ")). To export them, name the carrier with --ocn at one of its company's nodes."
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
