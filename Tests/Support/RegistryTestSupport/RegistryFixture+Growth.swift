import Numbering
import Registry

extension RegistryFixture {
    /// Adds what a registry gathers over the years, in proportion to `size`. With a size of 1, each list fills a page.
    ///
    /// Both carriers get numbers, blocks and finished ports. The first also gets customers and their users.
    package func grow(by size: Int) async throws {
        let (count, carriers) = (size * 120, [(Self.verizon, verizonCaller), (Self.telnyx, telnyxCaller)])
        let blocks = (0..<count * 2).map { index in
            let block = Self.block("1907\(320 + index / 10)-\(index % 10)")
            return BlockImportRow(line: index, prefix: block, ocn: carriers[index % 2].0, companyType: nil)
        }
        _ = try await registry.blocks.importRows(blocks, addsOCNs: false, Self.request("blocks", administrator))
        let changes = try NumberChanges(["cnam": "MANY OTHERS", "tags": "common", "type": "mobile"])
        for (place, (_, caller)) in carriers.enumerated() {
            let first = Self.number("+1415\(300 + place)0000")
            let order = JobSpec(
                operation: .allocate,
                selection: .range(first: first, count: count * 4),
                changes: changes
            )
            _ = try await registry.jobs.place(order, Self.request("grow-\(place)", caller))
            for index in 0..<count {
                guard let ported = first.advanced(by: index), let released = first.advanced(by: count + index) else {
                    throw FixtureError()
                }
                let request = { Self.request("\($0 as String)-\(place)-\(index)", caller) }
                _ = try await registry.ports.handOver(ported, to: carriers[1 - place].0, request("port"))
                _ = try await registry.numbers.release(released, request("release"))
            }
        }
        for index in 0..<count * 2 {
            clock.advance(milliseconds: 1)
            var customer = CustomerDraft()
            (customer.name, customer.reference) = ("Customer \(1_000 + index)", "C-\(1_000 + index)")
            let request = { Self.request("\($0 as String)-\(index)", self.verizonCaller) }
            let id = try await registry.customers.add(customer, request("customer")).record.id
            guard index.isMultiple(of: 2), let mail = MailAddress("user\(index)@customer.example") else {
                _ = try await registry.customers.remove(id, request("remove"))
                continue
            }
            var user = AccountDraft()
            (user.name, user.role, user.customer) = ("User \(index)", .customer, id)
            _ = try await registry.accounts.make(mail, user, request("user"))
        }
        // A running node counts its numbers and loads its blocks in the background.
        await registry.reports.counts.update(from: nil) {}
        _ = try await registry.reports.utilization(ReportQuery(grouping: .ocn, limit: 1), caller: administrator)
    }

    /// Budgets that a registry of size 1 already uses up.
    package static var smallLimits: RegistryLimits {
        var limits = limits
        (limits.examinedRows, limits.examinedRecords, limits.examinedHistories) = (100, 5, 20)
        (limits.administrationBudget, limits.routePageRecords) = (20, 100)
        return limits
    }
}

/// How many rows each request reads in a small registry and in one of three times the size.
package struct RowGrowth {
    package static let sizes: [Int] = [1, 3]
    private var rows: [String: [Int]] = [:]

    package init() {}

    package mutating func measure(_ name: String, at registers: MemoryRegisters, _ send: () async throws -> Void)
        async rethrows
    {
        let before = registers.rowCount
        try await send()
        rows[name, default: []].append(registers.rowCount - before)
    }

    /// Returns a line for each request that grows without a reason, and for each reason that is no longer needed.
    package func faults(excusing reasons: [String: String]) -> [String] {
        let growing = rows.filter { $0.value[1] > $0.value[0] * 6 / 5 + 10 }
        return growing.filter { reasons[$0.key] == nil }.map { "\($0.key) read \($0.value) rows" }.sorted()
            + reasons.keys.filter { growing[$0] == nil }.map { "\($0) needs no reason: \(rows[$0] ?? [])" }.sorted()
    }
}
