/// A node that isn't current refuses writes, and marks its other answers as old. These traits are the exceptions.
extension EndpointDetails.Traits {
    /// The node answers at once and in full, because the answer is about the node, or because a call waits for it.
    package static let servedWhenBehind: Self = Self(rawValue: 1 << 18)
    /// Like `servedWhenBehind`, and also while the node rebuilds its index.
    package static let routesCalls: Self = [.servedWhenBehind, Self(rawValue: 1 << 21)]
    /// The answer comes from a majority, and so is never old, unless a parameter asks for something else.
    package static let readsQuorum: Self = Self(rawValue: 1 << 19)
    /// The node refuses, because a carrier that relies on an old answer could miss a deadline.
    package static let needsCurrentCopy: Self = Self(rawValue: 1 << 20)
}

extension EndpointDetails {
    package var isServedWhenBehind: Bool { traits.contains(.servedWhenBehind) }

    package var isRefusedWhenBehind: Bool { traits.contains(.needsCurrentCopy) || (isWrite && !isServedWhenBehind) }
}
