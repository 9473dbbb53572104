import Numbering
import Synchronization

/// A rate limit that allows an initial burst and then a steady rate per minute.
public struct RateLimit: Hashable, Sendable {
    public var burst: Int
    public var perMinute: Int

    public init(burst: Int, perMinute: Int) {
        self.burst = burst
        self.perMinute = perMinute
    }
}

/// Counts requests by client address and by the account or number that they target, in this node's memory.
///
/// The rate limiter only protects the node from overload. Limits that must hold across nodes, such as those on wrong
/// passwords and codes, are counted in the records.
final class RateLimiter: Sendable {
    private struct Bucket {
        /// The number of requests that are still allowed.
        var tokens: Double
        var time: Timestamp
    }

    /// The maximum number of buckets.
    static let capacity = 10_000

    private let buckets = Mutex<[String: Bucket]>([:])

    /// Counts a request against the bucket for `key`, which must include the name of the limit.
    ///
    /// Returns `nil` if the request is allowed. If the request is refused, returns the time at which the next request
    /// will be allowed.
    func refuse(_ key: String, _ limit: RateLimit, at now: Timestamp) -> Timestamp? {
        let perMillisecond = Double(limit.perMinute) / 60_000
        return buckets.withLock { buckets in
            var bucket = buckets[key] ?? Bucket(tokens: Double(limit.burst), time: now)
            // Add no tokens if the clock moved backward.
            if now > bucket.time {
                let elapsed = Double(now.millisecondsSinceEpoch - bucket.time.millisecondsSinceEpoch)
                bucket.tokens = min(Double(limit.burst), bucket.tokens + elapsed * perMillisecond)
            }
            bucket.time = now
            defer {
                if buckets[key] == nil, buckets.count >= Self.capacity { Self.makeRoom(in: &buckets) }
                buckets[key] = bucket
            }
            guard bucket.tokens >= 1 else {
                return now.adding(milliseconds: Int64(((1 - bucket.tokens) / perMillisecond).rounded(.up)))
            }
            bucket.tokens -= 1
            return nil
        }
    }

    /// Evicts the least recently used half of the buckets, so that eviction is rare.
    private static func makeRoom(in buckets: inout [String: Bucket]) {
        let times = buckets.values.map(\.time).sorted()
        let middle = times[times.count / 2]
        buckets = buckets.filter { $0.value.time > middle }
    }
}

/// Where a request comes from.
public struct RequestOrigin: Hashable, Sendable {
    /// The client's IP address, used for rate limiting, or `nil` if the client has no IP address.
    public var address: String?
    /// The name that the client reports for itself.
    public var client: String

    public init(address: String? = nil, client: String = "") {
        self.address = address
        self.client = client
    }

    /// The masked address, such as `203.0.113.*`, which is enough for users to recognize their own sessions. The value
    /// is empty if there is no address.
    var network: String {
        guard let address else { return "" }
        let isIPv6 = address.contains(":")
        return address.split(separator: isIPv6 ? ":" : ".").prefix(3).joined(separator: isIPv6 ? ":" : ".")
            + (isIPv6 ? ":*" : ".*")
    }
}
