import Numbering

/// What an administrator did, as one reader may see it. The same change to many records within an hour is one act.
package struct AdministrativeAct: Sendable {
    package enum Subject: Sendable {
        case members(String)
        case companies
        case policy
        case plan(code: UInt16)
        case fields
        case merger(from: OCN)
        case portOrder(Identifier)
        case reversal(Identifier)
        case carrier(OCN)
        case certificate(OCN)
        case identityProvider(OCN)
        case customer(of: OCN)
        case apiKey(of: OCN)
        case account(of: OCN)
        case hook(String)
        case areaCode(AreaCode)
        case block(BlockPrefix)
        case number(TelephoneNumber)
    }

    /// What happened to the record, which the operation often doesn't say.
    package enum Effect: String, Sendable {
        case added, updated, removed, deactivated, reactivated, closed, opened, transferred, rerouted, erased
        case erasedUnderHold
    }

    package struct Entry: Sendable {
        package let subject: Subject
        package let changes: [TableChange]
    }

    /// Lists only the first few records, and at least one.
    package internal(set) var entries: [Entry]
    package internal(set) var effect: Effect = .updated
    /// The latest change. `nil` for a membership change by a node of an earlier release.
    package internal(set) var provenance: Provenance?
    /// The author's company.
    package internal(set) var company: String?
    /// The carrier that had the records, followed by the one that got them.
    package internal(set) var carriers: [OCN] = []
    /// Those of the carriers in whose place the author acted. Asking for a port, as any carrier can, overrides none.
    var overridden: [OCN] = []
    /// How many changes the act stands for.
    package internal(set) var count: Int = 1
    /// Whether the author made more changes of this kind in that hour, which were not read.
    package internal(set) var hasMore: Bool = false

    package var time: Timestamp { provenance?.time ?? .epoch }
}
