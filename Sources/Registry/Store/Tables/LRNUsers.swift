import Numbering
import Synchronization
import Wire

/// Which carriers have declared each LRN. A routing prefix is in no block, so nothing else says whose it is.
final class LRNUsers: Sendable {
    typealias Use = (lrn: TelephoneNumber, carrier: OCN)

    private let counts = Mutex<[TelephoneNumber: [OCN: Int]]>([:])

    subscript(lrn: TelephoneNumber) -> [OCN] { counts.withLock { Array($0[lrn, default: [:]].keys) } }

    /// Applies a new version of a record.
    func replace(_ former: [Use], with uses: [Use]) {
        counts.withLock { counts in
            for (lrn, carrier) in uses { counts[lrn, default: [:]][carrier, default: 0] += 1 }
            for (lrn, carrier) in former {
                counts[lrn]?[carrier]? -= 1
                if counts[lrn]?[carrier] == 0 { counts[lrn]?[carrier] = nil }
                if counts[lrn]?.isEmpty == true { counts[lrn] = nil }
            }
        }
    }
}

extension OCNRecord {
    var lrnUses: [LRNUsers.Use] {
        ([routing.standard].compactMap(\.self) + routing.areas.map(\.routingNumber)).map { ($0, ocn) }
    }
}

extension BlockListing {
    var lrnUses: [LRNUsers.Use] {
        let kept: [LRNUsers.Use] = keptLRNs.map { ($0.lrn, $0.carrier) }
        guard let holder, let routingNumber else { return kept }
        return kept + [(routingNumber, holder)]
    }
}
