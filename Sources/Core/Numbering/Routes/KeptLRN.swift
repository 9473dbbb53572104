/// The LRN that a carrier had given a block when it lost the block. Its numbers there go on using it, so that a change of
/// holder is one write and interrupts no calls.
package struct KeptLRN: Hashable, Sendable {
    package let block: BlockPrefix
    package let carrier: OCN
    package let lrn: TelephoneNumber
    package let since: Timestamp

    package init(block: BlockPrefix, carrier: OCN, lrn: TelephoneNumber, since: Timestamp) {
        (self.block, self.carrier, self.lrn, self.since) = (block, carrier, lrn, since)
    }
}

extension Sequence<KeptLRN> {
    /// Returns the entry that applies to a carrier's number. A thousands-block's comes before its CO code's. Other blocks
    /// overlap because they were split or joined, so the latest decides.
    package func entry(for number: TelephoneNumber, at carrier: OCN?) -> KeptLRN? {
        func rank(_ kept: KeptLRN) -> (Int, Timestamp, BlockPrefix) {
            (kept.block.thousandsDigit == nil ? 0 : 1, kept.since, kept.block)
        }
        return lazy.filter { $0.carrier == carrier && $0.block.contains(number) }.max { rank($0) < rank($1) }
    }
}

extension BlockRecord {
    /// Takes over the LRNs that `former` kept, and its holder's if that has changed.
    mutating func keepLRNs(of former: BlockRecord?, at time: Timestamp) {
        keptLRNs = former?.keptLRNs ?? []
        if let carrier = former?.holder, carrier != holder, let lrn = former?.routingNumber {
            keep(lrn, for: carrier, at: time)
        }
        if let holder, routingNumber != nil { keep(nil, for: holder, at: time) }
    }

    mutating func keep(_ lrn: TelephoneNumber?, for carrier: OCN, at time: Timestamp) {
        keptLRNs.removeAll { $0.carrier == carrier }
        if let lrn { keptLRNs.append(KeptLRN(block: prefix, carrier: carrier, lrn: lrn, since: time)) }
    }

    /// The carrier whose LRN a caller sets on this block: its own if it has kept one, and otherwise the holder's.
    package func carrier(routedBy caller: Caller?) -> OCN? {
        keptLRNs.first { $0.carrier == caller?.carrier }?.carrier ?? holder
    }

    /// The LRN that the block gives a carrier's numbers.
    package func lrn(of carrier: OCN?) -> TelephoneNumber? {
        (carrier == holder ? routingNumber : nil) ?? keptLRNs.first { $0.carrier == carrier }?.lrn
    }
}

extension BlockMap<[KeptLRN]> {
    /// Applies a version of a block. Most blocks never keep an LRN, and take no room.
    package mutating func note(_ block: BlockPrefix, keeping kept: [KeptLRN], version: UInt64) {
        if !kept.isEmpty || entries[block] != nil { note(block, kept, version: version, occupies: !kept.isEmpty) }
    }
}
