import Formats
import HTTPTypes
import NIOCore
import Synchronization

/// Records request counts and latencies by endpoint pattern and status. Labels never contain a client-supplied path.
public final class RequestMetrics: Sendable {
    private let endpoints: [Key: EndpointCounter]
    /// Counts requests that match no endpoint.
    private let others = EndpointCounter()

    private struct Key: Hashable {
        let method: HTTPRequest.Method
        let path: String
    }

    /// The upper bounds of the histogram buckets.
    static let bucketSeconds = [0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5]

    init(_ endpoints: [(method: HTTPRequest.Method, path: String)]) {
        var counters: [Key: EndpointCounter] = [:]
        for endpoint in endpoints { counters[Key(method: endpoint.method, path: endpoint.path)] = EndpointCounter() }
        self.endpoints = counters
    }

    func count(_ method: HTTPRequest.Method, endpoint: String, status: Int, duration: Duration) {
        (endpoints[Key(method: method, path: endpoint)] ?? others).count(status: status, duration: duration)
    }

    /// Appends all counters in Prometheus text format.
    func write(to text: inout String) {
        var metrics = PrometheusText()
        metrics.begin(.counter, "e164_http_requests_total", "Requests answered, by route pattern.")
        let named = endpoints.map { (method: $0.key.method.rawValue, path: $0.key.path, counter: $0.value) }
        var all = named.sorted { ($0.path, $0.method) < ($1.path, $1.method) }
        all.append((method: "other", path: "other", counter: others))
        let values = all.map { (labels: [("method", $0.method), ("route", $0.path)], values: $0.counter.values) }
        for entry in values {
            for (status, count) in entry.values.statuses.sorted(by: { $0.key < $1.key }) {
                metrics.add(count, entry.labels + [("status", "\(status)")])
            }
        }
        metrics.begin(.histogram, "e164_http_request_duration_seconds", "Time until the response was ready.")
        for entry in values where entry.values.count > 0 {
            var total: UInt64 = 0
            for (bound, count) in zip(Self.bucketSeconds, entry.values.buckets) {
                total += count
                metrics.add(total, entry.labels + [("le", "\(bound)")], suffix: "_bucket")
            }
            metrics.add(entry.values.count, entry.labels + [("le", "+Inf")], suffix: "_bucket")
            metrics.add(entry.values.seconds, entry.labels, suffix: "_sum")
            metrics.add(entry.values.count, entry.labels, suffix: "_count")
        }
        text += metrics.text
    }
}

/// The counters of one endpoint. Each endpoint has its own lock, so endpoints do not contend.
private final class EndpointCounter: Sendable {
    struct Values {
        var statuses: [Int: UInt64] = [:]
        var buckets = [UInt64](repeating: 0, count: RequestMetrics.bucketSeconds.count)
        var count: UInt64 = 0
        var seconds = 0.0
    }

    private let state = Mutex(Values())

    var values: Values { state.withLock { $0 } }

    func count(status: Int, duration: Duration) {
        let seconds = Double(duration.components.seconds) + Double(duration.components.attoseconds) * 1e-18
        let bucket = RequestMetrics.bucketSeconds.firstIndex { seconds <= $0 }
        state.withLock { values in
            values.statuses[status, default: 0] += 1
            if let bucket { values.buckets[bucket] += 1 }
            values.count += 1
            values.seconds += seconds
        }
    }
}
