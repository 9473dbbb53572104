import Numbering

/// The stored form of the refusals that a job can meet: the code, and then the values.
extension Refusal {
    var words: [String] {
        let values: [any CustomStringConvertible] =
            switch self {
            case .taken(let holder, let time): [holder, time.millisecondsSinceEpoch]
            case .poolLimit(let limit, let time): [limit, time.millisecondsSinceEpoch]
            case .reserved(let time), .aging(let time), .tooManyChanges(let time), .portPending(let time),
                .portTooLate(let time):
                [time.millisecondsSinceEpoch]
            case .blockHeldBy(let ocn), .ocnUnknown(let ocn), .ocnInactive(let ocn): [ocn]
            case .state(let state): [state.rawValue]
            case .portState(let state): [state.rawValue]
            case .locked(let locks), .denied(.otherLock(let locks)): [locks.rawValue]
            case .requestIDReused(let operation), .denied(.outsideScopes(let operation)): [operation.rawValue]
            case .portOrdered(let id): [id.uuid]
            case .denied(.needsVote): ["vote"]
            case .sealed(let company): [company]
            case .upgradeNeeded(let nodes): nodes
            case .rule(let violation): [violation.rule.rawValue, violation.detail]
            // The value can be personal, and results are not erased.
            case .field(let error): [error.field, error.rule]
            default: []
            }
        return [code] + values.map(\.description)
    }

    init?(words: [String]) {
        let (first, last) = (words.dropFirst().first ?? "", words.last ?? "")
        let time = Timestamp(millisecondsSinceEpoch: UInt64(last) ?? 0)
        var candidates: [Refusal] = [
            .notAssigned, .notHolder, .notFound, .blockChanging, .areaCodeClosed, .forked, .denied(.otherOCN),
            .reserved(until: time), .aging(until: time), .tooManyChanges(until: time), .portPending(since: time),
            .portTooLate(since: time), .denied(.needsVote),
            .poolLimit(Int(first) ?? 0, until: time), .upgradeNeeded(nodes: words.compactMap { UInt16($0) }),
            .field(FieldError(field: first, value: "", rule: last)), .sealed(company: first),
        ]
        if let ocn = OCN(first) {
            candidates += [.taken(holder: ocn, since: time), .blockHeldBy(ocn), .ocnUnknown(ocn), .ocnInactive(ocn)]
        }
        if let locks = UInt8(first).map(NumberLocks.init(rawValue:)) {
            candidates += [.locked(locks), .denied(.otherLock(locks))]
        }
        if let operation = Operation(rawValue: first) {
            candidates += [.requestIDReused(operation), .denied(.outsideScopes(operation))]
        }
        if let state = NumberState(rawValue: first) { candidates.append(.state(state)) }
        if let state = PortState(rawValue: first) { candidates.append(.portState(state)) }
        if let id = Identifier(uuid: first) { candidates.append(.portOrdered(id)) }
        if let rule = NumberingPlanRule(rawValue: first) { candidates.append(.rule(RuleViolation(rule, last))) }
        guard let refusal = candidates.first(where: { $0.code == words.first && $0.words == words }) else { return nil }
        self = refusal
    }
}
