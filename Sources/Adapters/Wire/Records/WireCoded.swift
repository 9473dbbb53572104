import Numbering

/// Maps an enumeration's cases to their numbers in `proto/records.proto`.
///
/// The wire codes never change, even if a case is renamed or reordered.
protocol WireCoded: CaseIterable, Sendable {
    var wireCode: UInt64 { get }
    /// Decodes a value, or returns `nil` for a code that only a newer release recognizes.
    init?(wireCode: UInt64)
}

extension WireCoded {
    init?(wireCode: UInt64) {
        guard let value = Self.allCases.first(where: { $0.wireCode == wireCode }) else { return nil }
        self = value
    }
}

extension Operation: WireCoded {
    var wireCode: UInt64 {
        switch self {
        case .allocateNumber: 0
        case .updateNumber: 1
        case .releaseNumber: 2
        case .importNumbers: 3
        case .showNumber: 4
        case .findNumbers: 5
        case .readHistory: 6
        case .listHoldings: 7
        case .manageBlocks: 8
        case .manageAreaCodes: 9
        case .manageOCNs: 10
        case .manageAPIKeys: 11
        case .showCluster: 12
        case .readChanges: 13
        case .reserveNumber: 14
        case .reclaimNumber: 15
        case .suspendNumber: 16
        case .resumeNumber: 17
        case .lockNumber: 18
        case .unlockNumber: 19
        case .setIntermediate: 20
        case .setAdministrative: 21
        case .quarantineNumber: 22
        case .takeOverNumber: 23
        case .setRouting: 24
        case .manageCertificates: 25
        case .mergeCarriers: 26
        case .manageAccounts: 40
        case .inviteSubscriber: 41
        case .logIn: 42
        case .setPassword: 43
        case .manageSessions: 44
        case .readOutbox: 45
        case .setContact: 46
        case .verifyContact: 47
        case .removeContact: 48
        case .setPasskey: 49
        case .setPIN: 60
        case .clearPIN: 61
        case .requestPort: 62
        case .refusePIN: 63
        case .handOverNumber: 64
        case .approvePort: 65
        case .rejectPort: 66
        case .disputePort: 67
        case .cancelPort: 68
        case .restorePort: 69
        case .resubmitPort: 70
        case .completePort: 71
        case .listPorts: 72
        case .reversePort: 73
        case .backUpCluster: 76
        case .changeMembership: 80
        case .manageHooks: 81
        case .manageCustomers: 100
        case .inviteCustomer: 101
        case .listOwnNumbers: 102
        case .setCustomerPIN: 103
        case .requestBlock: 104
        case .manageIdentityProvider: 120
        case .assignMailDomains: 121
        case .eraseData: 122
        case .readRoutes: 123
        case .managePolicy: 124
        case .resolveFork: 125
        }
    }

    /// Every record names several operations, and there are too many to search.
    private static let byCode: [Operation?] = (0...allCases.reduce(0) { max($0, $1.wireCode) }).map { code in
        allCases.first { $0.wireCode == code }
    }

    init?(wireCode: UInt64) {
        guard wireCode < Self.byCode.count, let operation = Self.byCode[Int(wireCode)] else { return nil }
        self = operation
    }
}

extension Role: WireCoded {
    var wireCode: UInt64 {
        switch self {
        case .carrier: 0
        case .subscriber: 1
        case .ocnManager: 2
        case .systemAdministrator: 3
        case .customer: 4
        case .auditor: 5
        }
    }
}

extension NumberState: WireCoded {
    var wireCode: UInt64 {
        switch self {
        case .assigned: 0
        case .available: 1
        case .reserved: 2
        case .suspended: 3
        case .aging: 4
        case .intermediate: 5
        case .administrative: 6
        case .quarantined: 7
        }
    }
}

extension LineType: WireCoded {
    var wireCode: UInt64 {
        switch self {
        case .mobile: 1
        case .landline: 2
        case .voip: 3
        case .tollfree: 4
        case .nongeographic: 5
        }
    }
}

extension CollectCalls: WireCoded {
    var wireCode: UInt64 {
        switch self {
        case .allow: 1
        case .deny: 2
        }
    }
}

extension ServiceIndicator: WireCoded {
    var wireCode: UInt64 {
        switch self {
        case .ordinary: 1
        case .hotel: 2
        case .specialOperatorHandling: 3
        case .pbxStation: 4
        case .coinOrUnknown: 5
        case .coin: 6
        case .inmate: 7
        case .relay: 8
        case .cellularType1: 9
        case .cellularType2: 10
        case .cellularRoaming: 11
        case .relayHotel: 12
        case .relayRestricted: 13
        case .privatePayStation: 14
        case .privateVirtualNetwork: 15
        }
    }
}

extension BusinessClass: WireCoded {
    var wireCode: UInt64 {
        switch self {
        case .residential: 1
        case .business: 2
        }
    }
}

extension CompanyType: WireCoded {
    var wireCode: UInt64 {
        switch self {
        case .rboc: 1
        case .ico: 2
        case .clec: 3
        case .ulec: 4
        case .cap: 5
        case .wireless: 6
        case .pcs: 7
        case .ipes: 8
        case .localReseller: 9
        case .wirelessReseller: 10
        case .general: 11
        case .unknown: 12
        }
    }
}

extension AreaCodeStatus: WireCoded {
    var wireCode: UInt64 {
        switch self {
        case .open: 0
        case .closed: 1
        }
    }
}

extension AreaCodeKind: WireCoded {
    var wireCode: UInt64 {
        switch self {
        case .geographic: 0
        case .nongeographic: 1
        }
    }
}

extension OneTimeCode.Purpose: WireCoded {
    var wireCode: UInt64 {
        switch self {
        case .invitation: 0
        case .passwordReset: 1
        case .contact: 2
        }
    }
}

extension BlockRequestRecord.State: WireCoded {
    var wireCode: UInt64 {
        switch self {
        case .open: 0
        case .granted: 1
        case .refused: 2
        case .withdrawn: 3
        }
    }
}
