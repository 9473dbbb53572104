import Numbering
import RegistryTestSupport
import RegistryWeb
import Testing

@Suite("Cached counts")
struct CountCacheTests {
    private let cache = CountCache<Int, String>()

    private func value(_ key: Int, at time: Int, counting text: String) async throws -> String {
        try await cache.value(key, now: Timestamp(millisecondsSinceEpoch: UInt64(time))) { text }
    }

    @Test("Concurrent first views share one count")
    func shared() async throws {
        let values = try await withThrowingTaskGroup(of: String.self, returning: Set<String>.self) { group in
            for view in 0..<20 {
                group.addTask {
                    try await cache.value(1, now: Timestamp(millisecondsSinceEpoch: 0)) {
                        for _ in 0..<100 { await Task.yield() }
                        return "count \(view)"
                    }
                }
            }
            var values: Set<String> = []
            for try await value in group { values.insert(value) }
            return values
        }
        #expect(values.count == 1)
    }

    @Test("A count that takes over a minute is fresh when it ends")
    func slow() async throws {
        let clock = TestClock()
        _ = try await cache.value(1, now: clock.now) {
            clock.advance(seconds: 90)
            return "first"
        }
        #expect(try await cache.value(1, now: clock.now) { "second" } == "first")
    }

    @Test("A full cache drops only its oldest value")
    func full() async throws {
        for key in 0...64 { _ = try await value(key, at: key, counting: "first") }
        #expect(try await value(1, at: 100, counting: "second") == "first")
        #expect(try await value(0, at: 100, counting: "second") == "second")
    }
}
