import Numbering

extension PortingPIN.Kind: WireCoded {
    var wireCode: UInt64 {
        switch self {
        case .generated: 0
        case .chosen: 1
        }
    }
}

extension PortState: WireCoded {
    var wireCode: UInt64 {
        switch self {
        case .idle: 0
        case .cooling: 1
        case .requested: 2
        case .approved: 3
        case .conflict: 4
        case .completed: 5
        case .rejected: 6
        case .cancelled: 7
        case .expired: 8
        }
    }
}

extension PortSilence: WireCoded {
    var wireCode: UInt64 {
        switch self {
        case .approves: 0
        case .refuses: 1
        }
    }
}

extension PortParty: WireCoded {
    var wireCode: UInt64 {
        switch self {
        case .gaining: 1
        case .losing: 2
        case .subscriber: 3
        case .registry: 4
        }
    }
}

extension PortCause: WireCoded {
    var wireCode: UInt64 {
        switch self {
        case .numberNotServed: 1
        case .accountNumberMismatch: 2
        case .postalCodeMismatch: 3
        case .passcodeMismatch: 4
        case .notAuthorised: 5
        case .requestNotReceived: 6
        case .notConfirmed: 7
        case .dueDateMismatch: 8
        case .general: 9
        case .gainingCarrierInactive: 10
        }
    }
}

extension PortStage: WireCoded {
    var wireCode: UInt64 {
        switch self {
        case .placing: 0
        case .requested: 1
        case .approved: 2
        case .moving: 3
        case .conflict: 8
        case .completed: 4
        case .rejected: 5
        case .cancelled: 6
        case .expired: 7
        }
    }
}
