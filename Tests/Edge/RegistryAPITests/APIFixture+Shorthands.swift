import Formats
import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Testing

extension APIFixture {
    /// Sends a request that must succeed.
    @discardableResult
    func must(
        _ method: HTTPRequest.Method,
        _ path: String,
        as token: String,
        _ body: String? = nil,
        sourceLocation: SourceLocation = #_sourceLocation
    ) async throws -> Reply {
        let reply = try await ask(method, path, as: token, body)
        try #require((200..<300).contains(reply.status), "\(path): \(reply.text)", sourceLocation: sourceLocation)
        return reply
    }

    /// Ports numbers in that make one order, and returns that as its gaining carrier reads it.
    @discardableResult
    func placeOrder(
        as token: String,
        _ body: String,
        key: String? = nil,
        sourceLocation: SourceLocation = #_sourceLocation
    ) async throws -> Reply {
        let placed = try await ask(.post, "/v1/port-ins", as: token, body, key: key)
        let id = try #require(placed.order, "\(placed.text)", sourceLocation: sourceLocation)
        return try await must(.get, "/v1/port-orders/" + id, as: token, sourceLocation: sourceLocation)
    }

    /// Places a port order that is due in two weeks, and returns its path.
    func orderPort(of numbers: [String], as gaining: String) async throws -> String {
        let list = numbers.map { #""\#($0)""# }.joined(separator: ",")
        let body = #"{"numbers": [\#(list)], "dueAt": "\#(core.clock.now.adding(days: 14))"}"#
        return "/v1/port-orders/"
            + (try #require(try await placeOrder(as: gaining, body)["id"]?.string))
    }

    /// Moves the clock to the due date of `orderPort`, and does the work that is due.
    func passDueDate() async {
        core.clock.advance(days: 14)
        await core.registry.ports.completeDue()
        for _ in 0..<3 { await core.registry.portOrders.workOnce() }
    }

    /// The names of the notices that were caused so far.
    func noticeNames(since time: Timestamp = .epoch) async -> [String] {
        await core.registry.messages.notices(since: time, seen: []).flatMap(\.notices).map(\.event.name)
    }
}

extension Reply {
    /// The only group of a port-in.
    var group: JSONValue? { self["groups"]?.elements?.first }
    var order: String? { group?["order"]?.string }
}
