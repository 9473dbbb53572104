import Foundation
import Numbering
import Testing

@Suite("The classification of fields")
struct ClassificationTests {
    /// The stored properties of the types in the module's source whose declarations match, by type name.
    static func storedProperties(of declaration: Regex<(Substring, Substring)>) throws -> [String: Set<String>] {
        let folder = GeneratedDocs.root.appendingPathComponent("Sources/Core/Numbering")
        var types: [String: Set<String>] = [:]
        for path in try FileManager.default.subpathsOfDirectory(atPath: folder.path) where path.hasSuffix(".swift") {
            var type: String?
            let text = try String(contentsOf: folder.appendingPathComponent(path), encoding: .utf8)
            for line in text.split(separator: "\n") {
                if line.hasPrefix("public struct ") || line.hasPrefix("package struct ") {
                    type = line.prefixMatch(of: declaration).map { String($0.1) }
                } else if line == "}" {
                    type = nil
                } else if let type, !line.contains("{") || line.contains("{ didSet"), !line.contains("static "),
                    let property = line.prefixMatch(of: /\s{4}(?:[@\w()]+ )*(?:var|let) (\w+)/)
                {
                    types[type, default: []].insert(String(property.1))
                }
            }
        }
        return types
    }

    @Test("Every stored property of every record is classified exactly once")
    func complete() throws {
        var stored = try Self.storedProperties(of: /(?:public|package) struct (\w+): \w+Record\b/)
        #expect(stored.removeValue(forKey: "NumberRecord") == Set(NumberProperty.allCases.map(\.rawValue)))
        // These have no classes. Their services decide who sees what.
        let unclassified = ["Charter", "FieldCatalog", "MembershipAuthor", "Proposal"]
        #expect(Set(stored.keys) == Set(PrivacyTables.records.map(\.type) + unclassified))
        for record in PrivacyTables.records {
            // A name with a period narrows a part of a property.
            let classified = record.classes.flatMap(\.names).filter { !$0.contains(".") } + ["provenance", "requests"]
            #expect(classified.sorted() == stored[record.type]?.sorted(), "\(record.type)")
        }
    }

    @Test("No credential or contact survives a change of owner")
    func credentials() {
        for transition in NumberTransition.allCases where transition != .port {
            for property in [NumberProperty.pin, .password, .accessCode, .sessionGeneration, .contacts] {
                #expect(property.fate(on: transition) == .reset, "\(property) on \(transition)")
            }
        }
    }

    @Test("The authorization table lets nobody read a record that its class excludes")
    func gates() {
        let gates: [(Numbering.Operation, FieldAccess)] = [
            (.manageAPIKeys, APIKeyRecord.open.access), (.manageHooks, HookRecord.open.access),
            (.manageCustomers, CustomerRecord.open.access), (.manageAccounts, AccountRecord.open.access),
            (.inviteCustomer, AccountRecord.open.access), (.requestBlock, BlockRequestRecord.open.access),
            (.manageIdentityProvider, IdentityProviderRecord.open.access), (.listPorts, PortRecord.open.access),
            (.setContact, NumberProperty.contacts.access), (.setPIN, NumberProperty.portProtection.access),
        ]
        for (operation, access) in gates {
            for role in Role.allCases {
                let permission = AuthorizationTable.permission(for: operation, role: role)
                let stake = Stake(
                    isCarrier: permission == .ownOCN,
                    isOwner: [.ownNumber, .ownCustomer, .ownAccount].contains(permission)
                )
                let isAdmitted = access.admits(Caller(role: role, actor: "a"), with: stake)
                #expect(permission == .denied || isAdmitted, "\(role) may \(operation)")
            }
        }
    }
}
