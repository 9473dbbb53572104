import Numbering
import Paxos
import Replication
import Wire

/// Uses a quorum read to confirm refusals that are based on the reference tables, because this node's copy of the
/// tables may be stale.
extension Records {
    /// Returns an OCN's record, using a quorum read if this node has none.
    package func ocn(_ ocn: OCN) async -> Versioned<OCNRecord>? {
        if tables.ocn(ocn) == nil { await ask(for: [RegisterKeys.key(ocn)], isUrgent: true) }
        return tables.ocn(ocn)
    }

    /// Returns an area code's record, using a quorum read if this node has none.
    package func areaCode(_ areaCode: AreaCode) async -> Versioned<AreaCodeRecord>? {
        if tables.areaCode(areaCode) == nil { await ask(for: [RegisterKeys.key(areaCode)], isUrgent: true) }
        return tables.areaCode(areaCode)
    }

    /// Returns a country code's plan, using a quorum read if this node has none.
    package func plan(code: UInt16) async -> NumberingPlan? {
        if tables.policy.plan(code: code) == nil { await ask(for: [RegisterKeys.key(country: code)], isUrgent: true) }
        return tables.policy.plan(code: code)
    }

    /// Returns the key of the carrier's record if this node's copy would cause the carrier to be rejected. Returns an
    /// empty set if the carrier would be accepted.
    func grounds(against ocn: OCN) -> Set<RegisterKey> {
        tables.ocn(ocn)?.record.isActive ?? false || !ocn.isAllocatable ? [] : [RegisterKeys.key(ocn)]
    }

    /// Fetches table records and blocks by quorum read, and applies any that are newer than the local copies.
    /// Unless `isUrgent`, a recent read stands in for a new one.
    ///
    /// - Returns: Why no majority answered, or `nil` if one did.
    @discardableResult
    func ask(for keys: Set<RegisterKey>, isUrgent: Bool = false) async -> Outcome.Refusal? {
        let now = ContinuousClock.now
        let open = keys.filter { isUrgent || !majority.isFresh($0, at: now) }.sorted()
        for (key, outcome) in zip(open, await outcomes(ofReading: open)) {
            switch outcome {
            case .chosen(let accepted), .unchanged(.some(let accepted)):
                tables.note(key, accepted.version)
                majority.note(key, accepted.version, at: now)
            case .unchanged(nil): majority.note(key, nil, at: now)
            case .refused(let reason): return reason
            case .unknown: return .noQuorum
            }
        }
        return nil
    }

    /// Returns a block's record from the local replica or from a recent quorum read, whichever is newer.
    func block(_ key: RegisterKey) -> Versioned<BlockRecord>? {
        let own = local(key, as: BlockRecord.self)
        guard let heard = majority.version(of: key), own?.version ?? 0 < heard.number,
            let record = BlockRecord(content: heard.content)
        else { return own }
        return Versioned(record, version: heard.number)
    }
}

extension Refusal {
    /// Returns the keys of the reference data and block records that this refusal is based on. The set is empty if the
    /// refusal is based on the number's own record or on the built-in plan.
    func grounds(_ number: TelephoneNumber, _ tables: ReferenceData) -> Set<RegisterKey> {
        switch self {
        case .ocnUnknown(let ocn), .ocnInactive(let ocn): ocn.isAllocatable ? [RegisterKeys.key(ocn)] : []
        case .areaCodeClosed: number.areaCodeKeys
        case .blockHeldBy, .blockChanging: tables.blockKeys(of: number)
        case .rule(let violation):
            switch violation.rule {
            case .areaCodeInService, .serviceAreaCode: number.areaCodeKeys.union(number.planKeys)
            case .serviceExchange, .blockNotOpen, .blockExtent: tables.blockKeys(of: number).union(number.planKeys)
            case .form, .expansionCode, .unassignableAreaCode, .fictionalExchange, .reservedExchange, .tollFreeReserved:
                number.planKeys
            }
        default: []
        }
    }
}

extension TelephoneNumber {
    var areaCodeKeys: Set<RegisterKey> { Set(possibleAreaCodes.map { RegisterKeys.key($0) }) }

    var planKeys: Set<RegisterKey> {
        NumberingPlan.builtIn.contains { $0.code == callingCode } ? [] : [RegisterKeys.key(country: callingCode)]
    }
}

extension ReferenceData {
    /// Returns the keys of the blocks that a number may be in. Outside +1, the key of a block that this node has not
    /// heard of can be guessed only if the block is a prefix. Until gossip brings any other, the node refuses its numbers.
    func blockKeys(of number: TelephoneNumber) -> Set<RegisterKey> {
        let known = blocks.enclosing(number)
        let guesses = (2...7).filter { known.isEmpty && $0 < number.digitCount }.map(number.range).compactMap {
            BlockPrefix(from: $0.lowerBound, through: $0.upperBound)
        }
        return Set((known + guesses).map { RegisterKeys.key($0) })
    }
}
