import Numbering

extension HookState: WireCoded {
    var wireCode: UInt64 {
        switch self {
        case .active: 0
        case .paused: 1
        case .gone: 2
        case .removed: 3
        }
    }
}

extension NumberEvent.Kind: WireCoded {
    var wireCode: UInt64 {
        switch self {
        case .allocate: 0
        case .release: 1
        case .port: 2
        case .update: 3
        }
    }
}
