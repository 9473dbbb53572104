import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Replication
import Testing
import Wire

extension ClassificationTests {
    /// The properties that aren't public, but that every member company can read on its disk. SECURITY.md must cover them.
    private static let leaks: [String: String] = [
        "NumberRecord": """
        gusi allocatedBy cnam otc rao bsp collect serviceIndicator reachability businessClass customer pin
        passwordAttempts sessionGeneration gainingRoutingNumber portProtection tenure
        """,
        "CustomValue": "name handling",
        "NumberPort": """
        state gaining losing hasPIN requestedAt respondBy dueAt conflictUntil silence approvedAt cause wasDisputed
        changedAt changedBy cancelledIn order orderReschedulings formerCause isDismissed isSimple routing
        didSetCallerName proposedDueAt stoppableUntil unroutedFrom verdictBy hasChosenDate list coolsUntil resubmittedAt
        """,
        "PortDetails": "corrections",
        "PortRemark": "party time",
        "PortRecord": """
        id gaining losing state asked agreed removals placedAt respondBy dueAt silence hasIdleNumbers changedAt
        changedBy corrects isDismissed routing pin reschedulings hasLooseEnds proposedDueAt verdictBy stoppableUntil
        unroutedFrom hasChosenDate isSimple isInNumber isReversed conflictCause conflictUntil wasDisputed list
        """,
        "PortRouting": "routingNumber reachability cnam customer",
        "PortReversalRecord":
            "id port isWholeOrder cause state numbers skipped requestedBy requestedAt respondBy answeredBy",
        "CustomerRecord": "id isRemoved",
        "AccountRecord": """
        role ocn customer isVerified isDisabled isReadOnly createdAt passwordAttempts sessionGeneration passwordResetAt
        linkedCustomers company sponsor
        """,
        "SessionRecord":
            "id createdAt lastUsedAt expiresAt endedAt method isStep tokenHash generation",
        "APIKeyRecord": """
        id role ocn scopes withheldScopes createdAt expiresAt revokedAt makers lastUsedAt company salt
        secretHash sponsor
        """,
        "HookRecord": "id ocn subscriptions state createdAt company",
        "IdentityProviderRecord":
            "ocn issuer clientID mailDomains isRequired acceptsUnverifiedEmail generation sponsor",
        "BlockRequestRecord": "id ocn area place isWholeCode purpose state block reason createdAt",
        "OCNRecord": "contacts portAttempts poolUse mergers",
        "MergerRecord": "id scope state planned moved remaining conflicts startedAt endedAt deactivation",
        "FieldCatalog": "ocn fields",
        "PolicyRecord": "settings",
        "Charter": "founder companies keys",
        "Proposal": "id request author company requestID createdAt approvals rejections state failure",
        "Provenance": "time role node operation requestID source trailingAttempts boundary isResealed job",
    ]

    @Test("Every property that isn't public is either sealed in a shared cluster, or listed as leaking")
    func sealedOrLeaking() async throws {
        var hidden = try Self.storedProperties(
            of:
                /(?:public|package) struct (\w+(?=: \w+Record\b)|NumberPort|PortDetails|PortRemark|PortRouting|CustomValue|Provenance):/
        )
        hidden["NumberRecord"]?.subtract(NumberProperty.allCases.filter { $0.access == .public }.map(\.rawValue))
        for record in PrivacyTables.records {
            hidden[record.type]?.subtract(record.classes.filter { $0.access == .public }.flatMap(\.names))
        }
        let sealed = try await sealedProperties()
        #expect(Set(Self.leaks.keys).union(sealed.keys).isSubset(of: hidden.keys))
        for (type, names) in hidden {
            let listed = Self.leaks[type, default: ""].split(whereSeparator: \.isWhitespace).map(String.init)
            let leaking = names.subtracting(sealed[type, default: []] + ["provenance", "requests"])
            #expect(
                leaking.symmetricDifference(listed).sorted() == [],
                "Seal these in PrivateLayout, or correct the leaks of \(type)"
            )
        }
    }

    /// The properties that differ between what a shared cluster stores and what the owner's key opens, by type name.
    private func sealedProperties() async throws -> [String: [String]] {
        let fixture = try await SharedCluster(RegistryFixture(hasCompanyKey: true)).fixture
        let records = try await PrivateRecords(at: fixture.registry, of: fixture)
        let people = try await PersonalRecords(beside: records, of: fixture)
        var sealed: [String: [String]] = [:]
        func compare<Value>(_ key: RegisterKey, _ decode: ([UInt8]) throws -> Value?) throws {
            let version = try #require(fixture.registers.local(key)).version
            let sides = try [version, fixture.registry.records.addresses.opened(key, version)].compactMap {
                try decode($0.content)
            }
            try #require(sides.count == 2)
            for (stored, opened) in zip(Mirror(reflecting: sides[0]).children, Mirror(reflecting: sides[1]).children) {
                var (one, other) = ("", "")
                dump(stored.value, to: &one)
                dump(opened.value, to: &other)
                #expect(!one.lowercased().contains(PrivateRecords.word.lowercased()))
                if one != other, let name = stored.label {
                    sealed["\(Value.self)", default: []].append(name.filter { $0 != "_" })
                }
            }
        }
        try compare(records.number) { try NumberRecord(decoding: $0) }
        try compare(records.number) { try NumberRecord(decoding: $0).custom.first }
        try compare(records.number) { try NumberRecord(decoding: $0).port }
        try compare(records.number) { try NumberRecord(decoding: $0).port?.details }
        try compare(records.number) { try NumberRecord(decoding: $0).port?.details.conversation.first }
        try compare(records.portOrder) { try PortRecord(decoding: $0) }
        try compare(records.customer) { try CustomerRecord(decoding: $0) }
        try compare(records.hook) { try HookRecord(decoding: $0) }
        try compare(records.identityProvider) { try IdentityProviderRecord(decoding: $0) }
        try compare(people.account) { try AccountRecord(decoding: $0) }
        try compare(people.session) { try SessionRecord(decoding: $0) }
        try compare(people.session) { try SessionRecord(decoding: $0).provenance }
        try compare(people.apiKey) { try APIKeyRecord(decoding: $0) }
        try compare(people.blockRequest) { try BlockRequestRecord(decoding: $0) }
        return sealed
    }
}
