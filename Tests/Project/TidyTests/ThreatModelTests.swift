import Foundation
import Testing

/// Everything that the threat model says a party cannot do has a test.
struct ThreatModelTests {
    /// The tests of each claim in the column "Cannot do": a file under `Tests`, and then the names of its functions.
    static let tests: [String: [String]] = [
        "Create a subscriber account for a number in service": [
            "RegistryAPITests/ThreatTests.swift signUp",
            "RegistryAPITests/Access/SubscriberAccountTests.swift noAccount",
        ],
        "see a former holder's data": ["RegistryAPITests/Store/PrivacyTests.swift formerSubscriber"],
        "block a carrier's changes": ["RegistryAPITests/Store/IdempotencyTests.swift strangers"],
        "Take a number that has no subscriber account": [
            "RegistryAPITests/Access/SubscriberAccountTests.swift noAccount storedCode"
        ],
        "port or remove a contact without notices to the owner's contacts and carrier": [
            "RegistryAPITests/ThreatTests.swift portAfterReset"
        ],
        "See the carrier's notes, other owners' numbers or a port's details": [
            "RegistryAPITests/ThreatTests.swift privateData", "RegistryAPITests/Store/PrivacyTests.swift portOrder",
        ],
        "keep any credential after a change of owner": [
            "RegistryAPITests/Numbers/OwnershipTests.swift customerChange subscriberChange",
            "RegistryAPITests/Store/ClassificationTests.swift credentials",
        ],
        "See your customers, notes, subscribers' contacts or staff": [
            "RegistryAPITests/ThreatTests.swift privateData",
            "RegistryAPITests/Access/AccountTests.swift administration",
            "RegistryAPITests/Store/PrivacyTests.swift authors",
        ],
        "port a locked number": [
            "NumberingTests/Ports/PortingTests.swift obstacles",
            "RegistryAPITests/Numbers/OwnershipTests.swift lockAfterCancellation",
        ],
        "Unlock a number that its subscriber has locked": ["NumberingTests/Numbers/LifeCycleCommandTests.swift locks"],
        "reject a port without a permitted cause": [
            "NumberingTests/Ports/PortingTests.swift causes", "RegistryAPITests/Ports/PortTests.swift inbox",
        ],
        "See customers, contacts or port details": [
            "RegistryAPITests/ThreatTests.swift privateData",
            "RegistryAPITests/Store/PrivacyTests.swift portOrder carrierContacts",
        ],
        "Read a password, PIN or API key": [
            "RegistryAPITests/PrototypeDefectTests.swift secrets", "ProcessTests/SecretsTests.swift everywhere",
        ],
        "Without a majority: move, lock, reroute or release another member's numbers": [
            "RegistryModelTests/Companies/EveryEndpointTests.swift withinBoundary",
            "RefereeTests.swift refused transfer imposed",
        ],
        "read another member's sealed data, or confirm a guess at it": [
            "RegistryModelTests/Companies/RivalDiskTests.swift sealed",
            "RegistryTests/Cluster/BlindedDigestTests.swift keyed",
        ],
        "change the members or add an administrator": [
            "RegistryModelTests/Companies/CompanyModelTests.swift oneCompany"
        ],
        "get or end another member company's credentials": [
            "RegistryModelTests/Companies/CompanyModelTests.swift oneCompany"
        ],
        "get another member company's codes or single sign-on through its own node": [
            "RegistryTests/Cluster/CustodyTests.swift administratorReset invitation subscriber singleSignOn"
        ],
        "block two or more others by vanishing": [
            "RegistryTests/Cluster/CompanyTests.swift vanished",
            "Companies/test_companies.py test_found_admit_and_replace",
        ],
        "Recover a generated PIN, API key or session token from its hash": [
            "RegistryTests/Access/StoredSecretTests.swift generated"
        ],
        "Use the key after the CA was changed": [
            "PeerTransportTests/RefusalTests.swift formerAuthority", "NodeTests/ClusterCertificatesTests.swift newKey",
        ],
        "pose as a node to the peers of a shared cluster": [
            "Companies/test_companies.py test_found_admit_and_replace ca_key_cannot_pose_as_a_member"
        ],
        "Act on the running cluster without a credential": [
            "RegistryAPITests/Access/AccessTests.swift unauthorised",
            "RegistryTests/Access/StoredSecretTests.swift generated",
            "RegistryTests/Access/RecoveryTests.swift refusal", "ProcessTests/BackupTests.swift backUpAndRestore",
        ],
    ]

    @Test("Every claim about what a party cannot do names tests that exist")
    func claimsHaveTests() throws {
        let rows = try Tree.text("SECURITY.md").components(separatedBy: "\n")
            .drop { !$0.hasSuffix("| Cannot do |") }.prefix { $0.hasPrefix("|") }.dropFirst(2)
        var claims: Set<String> = []
        for row in rows {
            let cell = String(row.split(separator: "|").last ?? "")
                .replacingOccurrences(of: #"\[|\]\([^)]*\)"#, with: "", options: .regularExpression)
            for claim in cell.components(separatedBy: ";") { claims.insert(claim.trimmingCharacters(in: .whitespaces)) }
        }
        let untested = claims.filter { Self.tests[$0]?.isEmpty != false }.sorted()
        let unclaimed = Set(Self.tests.keys).subtracting(claims).sorted()
        #expect(untested.isEmpty, "These claims have no test: \(untested)")
        #expect(unclaimed.isEmpty, "SECURITY.md doesn't make these claims: \(unclaimed)")

        let files = Tree.files("Tests", ending: "")
        for entry in Self.tests.values.joined() {
            let words = entry.components(separatedBy: " ")
            let path = files.first { $0.hasSuffix("/" + words[0]) }
            let text = try Tree.text(#require(path, "There is no \(words[0])"))
            let keyword = words[0].hasSuffix(".py") ? "def" : "func"
            let missing = words.dropFirst().filter { !text.contains("\(keyword) \($0)(") }
            #expect(words.count > 1 && missing.isEmpty, "\(words[0]) doesn't have \(missing)")
        }
    }
}
