/// A certificate that was revoked before its expiration.
package struct RevokedCertificate: Hashable, Sendable {
    /// The issuer's name in DER.
    package var issuer: [UInt8]
    /// The serial number without leading zeros.
    package var serialNumber: [UInt8]
    package var since: Timestamp
    /// When the certificate would have expired.
    package var notAfter: Timestamp
    package var reason: Reason

    /// The reason for a revocation. The raw values are the codes in RFC 5280, section 5.3.1.
    package enum Reason: UInt8, Sendable {
        /// The number was ported to another carrier.
        case affiliationChanged = 3
        /// The certificate was replaced by another certificate.
        case superseded = 4
        /// The number was released or the certificate was removed.
        case cessationOfOperation = 5
    }

    package init(issuer: [UInt8], serialNumber: [UInt8], since: Timestamp, notAfter: Timestamp, reason: Reason) {
        self.issuer = issuer
        self.serialNumber = serialNumber
        self.since = since
        self.notAfter = notAfter
        self.reason = reason
    }
}

/// The certificate revocation list for a one-minute interval. All nodes produce the same content, and each signs its
/// own copy.
///
/// The list depends only on the records and the time, so list numbers increase without any coordination.
package struct RevocationList: Hashable, Sendable {
    /// When the list takes effect. Certificates revoked after this time appear in the next list.
    package let thisUpdate: Timestamp
    /// The entries, sorted by issuer and serial number.
    package let entries: [RevokedCertificate]

    /// The interval between lists, in milliseconds.
    private static let period: UInt64 = 60_000
    /// The delay before a revocation list is published, in milliseconds. The delay gives every node time to receive the
    /// revocations that belong in the list.
    private static let spread: UInt64 = 5_000
    /// How long a list can be used if no newer one is available.
    private static let validDays = 1

    /// Returns the `thisUpdate` of the list that is current at `now`.
    package static func update(at now: Timestamp) -> Timestamp {
        Timestamp(millisecondsSinceEpoch: (max(now.millisecondsSinceEpoch, spread) - spread) / period * period)
    }

    /// Returns the earliest expiration time that a list must still include. An expired certificate stays listed for one
    /// day, so that clients with slow clocks do not miss it. Source: RFC 5280, section 3.3.
    package static func earliestEnd(at time: Timestamp) -> Timestamp { time.adding(days: -1) }

    /// Creates a list from certificates in any order. The list omits certificates that expired more than a day ago or
    /// were not revoked before `thisUpdate`. A certificate that several numbers lost is listed once, with the earliest
    /// time.
    package init(of certificates: [RevokedCertificate], thisUpdate: Timestamp) {
        self.thisUpdate = thisUpdate
        let earliestEnd = Self.earliestEnd(at: thisUpdate)
        let sorted = certificates.filter { $0.since < thisUpdate && $0.notAfter >= earliestEnd }.sorted { one, other in
            guard one.issuer == other.issuer else { return one.issuer.lexicographicallyPrecedes(other.issuer) }
            guard one.serialNumber == other.serialNumber else {
                return one.serialNumber.lexicographicallyPrecedes(other.serialNumber)
            }
            return (one.since, one.reason.rawValue) < (other.since, other.reason.rawValue)
        }
        entries = sorted.reduce(into: []) { entries, entry in
            if entries.last?.issuer != entry.issuer || entries.last?.serialNumber != entry.serialNumber {
                entries.append(entry)
            }
        }
    }

    package var number: UInt64 { thisUpdate.millisecondsSinceEpoch / Self.period }

    /// When the next list becomes available.
    package var replacedAt: Timestamp { thisUpdate.adding(milliseconds: Int64(Self.period + Self.spread)) }

    /// The time after which clients should not rely on this list.
    package var nextUpdate: Timestamp { thisUpdate.adding(days: Self.validDays) }
}
