import Formats
import RegistryTestSupport
import Replication
import TestTiers
import Testing

/// A billing system that changes at random.
private struct Billing {
    struct Line: Equatable {
        var account: Int
        var status: String
        var callerName: String
    }

    static let states = [
        "Active": "assigned", "Suspended": "suspended", "Resold": "intermediate", "Test": "administrative",
        "Reserved": "reserved", "Disconnected": "aging",
    ]

    var random: SplitMix64
    var lines: [Int: Line] = [:]
    var customers = (0..<6).map { (name: "Shop\($0)", mail: "first\($0)@shop.example") }

    mutating func draw(_ count: Int) -> Int { Int(random.next() % UInt64(count)) }

    mutating func change() {
        let (place, account, word) = (draw(24), draw(customers.count), draw(1_000_000))
        let status = (["Active", "Active", "Suspended", "Disconnected"] + Self.states.keys.sorted())[draw(10)]
        switch lines[place] == nil ? 0 : draw(9) {
        case 0: lines[place] = Line(account: account, status: status, callerName: "N\(word)")
        case 1...3: lines[place]?.status = status
        case 4: lines[place]?.account = account
        case 5: lines[place]?.callerName = word.isMultiple(of: 3) ? "" : "N\(word)"
        case 6: customers[account].name = "Shop\(word)"
        case 7: customers[account].mail = "desk\(word)@shop.example"
        default: lines[place] = nil
        }
    }

    func file(_ places: [Int]) -> String {
        let rows = places.compactMap { place in
            lines[place].map {
                "\(Self.number(place)),\($0.status),\($0.callerName),\(customers[$0.account].name),A\($0.account),\(customers[$0.account].mail)"
            }
        }
        return (["Phone Number,Status,Caller Name,Account Name,Account No,Billing Email"] + rows).joined(
            separator: "\n"
        )
    }

    static func number(_ place: Int) -> String { "\(home)21273600\(10 + place)" }
}

@Suite("A year of monthly billing files", .inEachCountry)
struct BillingYearTests {
    private static let billed: [String?] = ["assigned", "suspended", "intermediate"]

    @Test(
        "After each import, the registry equals the file but for the reported rows, as the dry run said",
        arguments: Budget.chosenSeeds ?? 0..<1
    )
    func twelveMonths(seed: UInt64) async throws {
        let api = try await APIFixture()
        var billing = Billing(random: SplitMix64(seed: seed))
        func stored(_ path: String, by key: String) async throws -> [String?: JSONValue] {
            Dictionary(uniqueKeysWithValues: try await api.items(path).map { ($0[key]?.string, $0) })
        }
        for month in 1...12 {
            api.core.clock.advance(days: 30)
            for _ in 0..<12 { billing.change() }
            let places = billing.lines.keys.sorted().map { (billing.draw(100), $0) }.sorted(by: <).map(\.1)
            let (file, before) = (billing.file(places), try await stored("/v1/numbers", by: "number"))
            let (preview, real) = (try await api.sync(file, "&dryRun=true"), try await api.sync(file))
            let context: Comment = "month \(month)\n\(file)\n\(preview.text)\n\(real.text)"
            try #require(real.status == 200, context)
            for name in ["changed", "unchanged", "problems", "cleared", "released", "newCustomers", "changedCustomers"]
            {
                try #require(preview[name] == real[name], context)
            }
            try #require(preview["routes"]?["lost"] == (real["routes"]?["lost"] ?? 0), context)
            let (after, customers) = (
                try await stored("/v1/numbers", by: "number"), try await stored("/v1/customers", by: "id")
            )
            let absent = Set(before.keys).subtracting(places.map(Billing.number))
            try #require(absent.allSatisfy { before[$0] == after[$0] }, context)
            try #require(
                preview["absent"]?.text == "\(absent.count { Self.billed.contains(before[$0]?["state"]?.string) })",
                context
            )
            for (index, place) in places.enumerated() {
                let (line, old, new) = (
                    try #require(billing.lines[place]), before[Billing.number(place)], after[Billing.number(place)]
                )
                let owner = customers[new?["customer"]?.string]
                if real.rejectedLines.contains(index + 2) {
                    try #require(old == new && Self.mayReject(line, old, owner), "line \(index + 2) of \(context)")
                } else {
                    try #require(Self.matches(line, billing, new, owner, after: old), "line \(index + 2) of \(context)")
                }
            }
            let again = try await api.sync(file)
            try #require(
                again["changed"] == 0 && again["changedCustomers"] == nil && again.rejectedLines == real.rejectedLines,
                context
            )
        }
    }

    private static func matches(
        _ line: Billing.Line,
        _ billing: Billing,
        _ number: JSONValue?,
        _ owner: JSONValue?,
        after old: JSONValue?
    )
        -> Bool
    {
        let (wanted, state, customer) = (
            Billing.states[line.status], number?["state"]?.string, billing.customers[line.account]
        )
        if wanted == "aging" { return !billed.contains(state) }
        if wanted == "reserved" { return state == wanted }
        let found = [
            state, number?["cnam"]?.string ?? "", owner?["reference"]?.string, owner?["name"]?.string,
            owner?["contact"]?["mail"]?.string,
        ]
        let isKept = wanted == "assigned" && old?["state"] == "intermediate"
        return found == [
            isKept ? "intermediate" : wanted, line.callerName, "A\(line.account)", customer.name, customer.mail,
        ]
    }

    /// Rejecting every row must not pass. Only a step that takes a release or a reclaim by hand may be refused.
    private static func mayReject(_ line: Billing.Line, _ number: JSONValue?, _ owner: JSONValue?) -> Bool {
        let wanted = Billing.states[line.status]
        guard let state = number?["state"]?.string, state != wanted else { return false }
        if wanted == "aging" { return billed.contains(state) && owner?["reference"]?.string != "A\(line.account)" }
        return !(billed.contains(wanted) && (billed.contains(state) || state == "reserved"))
    }
}
