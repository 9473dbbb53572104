/// The order in which nodes are tried. The node that responded last comes first, and nodes that just failed come last.
struct NodeRanking: Sendable {
    private var current = 0
    /// For each node, the time until which it stays at the end of the failover order. `nil` if the node's last attempt
    /// succeeded.
    private var distrustedUntil: [ContinuousClock.Instant?]
    /// The number of consecutive failures of each node. The more often a node fails, the longer it stays at the end of
    /// the order.
    private var failures: [Int]
    /// The nodes whose last attempt succeeded.
    private(set) var responsive: Set<Int> = []

    /// The backoff starts at `distrust` and doubles with each failure, up to this multiple.
    static let longestDistrust = 16

    init(count: Int) {
        precondition(count > 0, "a client needs a node")
        distrustedUntil = Array(repeating: nil, count: count)
        failures = Array(repeating: 0, count: count)
    }

    /// Returns all nodes in the order to try them. The `preferred` node comes first unless it just failed.
    func nodes(preferring preferred: Int?, now: ContinuousClock.Instant) -> [Int] {
        let count = distrustedUntil.count
        let start = preferred.map { $0 % count } ?? current
        let circle = (0..<count).map { (start + $0) % count }
        let isDistrusted = { (node: Int) in distrustedUntil[node].map { now < $0 } ?? false }
        return circle.filter { !isDistrusted($0) } + circle.filter(isDistrusted)
    }

    /// Records that a node responded. That node is tried first next time, unless the caller chose it explicitly
    /// (`isPreferred`).
    mutating func answered(_ node: Int, isPreferred: Bool) {
        distrustedUntil[node] = nil
        failures[node] = 0
        responsive.insert(node)
        if !isPreferred { current = node }
    }

    mutating func failed(_ node: Int, now: ContinuousClock.Instant, distrust: Duration) {
        distrustedUntil[node] = now + distrust * min(1 << min(failures[node], 16), NodeRanking.longestDistrust)
        failures[node] += 1
        responsive.remove(node)
    }
}
