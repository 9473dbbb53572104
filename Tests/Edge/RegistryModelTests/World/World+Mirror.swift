import Formats
import Testing

/// A client's copy of all numbers, built only from a snapshot and the change feed.
struct NumberMirror {
    let reader: Client
    private(set) var records: [String: JSONValue] = [:]
    var cursor: String

    /// Keeps the highest version of each number, as the API guide tells clients to.
    mutating func take(_ change: JSONValue) {
        guard change["kind"]?.string == "number", let key = change["key"]?.string, let record = change["record"],
            Self.version(of: record) > records[key].map(Self.version) ?? 0
        else { return }
        records[key] = record
    }

    private static func version(of record: JSONValue) -> Int {
        if case .number(let text) = record["version"] { Int(text) ?? 0 } else { 0 }
    }
}

extension World {
    static var mirrorActions: [Action] {
        [
            Action(1) { try await $0.startMirror() },
            Action(20) { try await $0.checkMirror() },
        ]
    }

    /// Replaces the mirror with a new snapshot, as an administrator, an auditor or a carrier.
    private func startMirror() async throws {
        let party = pick([.administrator, .auditor] + carriers.map(Party.carrier))
        guard
            let reader = clients.first(where: { $0.party == party && oracle.accepts($0) && oracle.isUnrestricted($0) })
        else { return }
        let snapshot = try await send(Request("GET /v1/snapshots/latest"), as: reader)
        guard snapshot.isSuccess else { return }
        let lines = try snapshot.bytes.split(separator: 0x0A).map { try JSONValue(parsing: Array($0)) }
        var fresh = NumberMirror(reader: reader, cursor: try #require(lines.first?["cursor"]?.string))
        for line in lines.dropFirst() { fresh.take(line) }
        mirror = fresh
    }

    /// Catches up with the feed and only then reads each number, because a read writes what is overdue.
    private func checkMirror() async throws {
        guard var current = mirror else { return try await startMirror() }
        mirror = nil
        while true {
            let request = Request("GET /v1/changes", query: ["kind=number", "after=" + current.cursor])
            let page = try await send(request, as: current.reader)
            // The reader's session or key has ended.
            guard let next = page["next"] else { return }
            for change in page.json?["items"]?.elements ?? [] { current.take(change) }
            current.cursor = next
            guard page.json?["hasMore"]?.bool == true else { break }
        }
        mirror = current
        for number in numbers {
            let reply = try await node.server.respond(
                to: Request("GET /v1/numbers/{number}", number),
                token: current.reader.token
            )
            guard reply.isSuccess, let read = reply.json else { continue }
            oracle.compare(mirrored: current.records[number], with: read, number)
            if current.records[number]?["port"]?["order"]?.string != nil { coverage.milestones.insert(.mirrored) }
        }
        collectViolations()
    }
}
