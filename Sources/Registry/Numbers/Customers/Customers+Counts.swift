import Numbering

/// Counts from the local index, for the list of customers.
extension Customers {
    /// Counts the caller's customers whose name or reference contains `text`, or all of them.
    package func count(containing text: String?, caller: Caller) async -> ListTotal {
        guard let ocn = caller.carrier,
            records.denial(of: .manageCustomers, caller: caller.readingCustomers, resource: .init(ocn: ocn)) == nil
        else { return ListTotal(count: 0) }
        let matches = names(of: ocn, containing: text, after: nil).inSteps(of: 2_000).reading { part, _ in part.0 }
        return ListTotal(await matches.within(rows: records.limits.examinedRows + 1).collected())
    }

    /// Counts each customer's numbers, up to `limit` per customer. Other carriers' customers count as having none.
    package func numberCounts(of ids: [CustomerID], upTo limit: Int, caller: Caller) async -> [ListTotal] {
        let permitted: [CustomerID?] = ids.map { id in
            records.denial(
                of: .manageCustomers,
                caller: caller.readingCustomers,
                resource: .init(ocn: id.ocn, customer: id)
            ) == nil
                ? id : nil
        }
        return await records.registers.reading { view in
            permitted.map { id in id.map { Self.countNumbers(of: $0, upTo: limit, in: view) } ?? ListTotal(count: 0) }
        }
    }

    private static func countNumbers(of id: CustomerID, upTo limit: Int, in view: any LocalView) -> ListTotal {
        let prefix: [UInt8] = RegistryIndex.numbers(of: id, digits: "")
        let rows: any IndexRows = view.index(prefix: prefix, from: prefix)
        var count: Int = 0
        while count < limit, rows.row != nil {
            count += 1
            rows.next()
        }
        return ListTotal(count: count, isExact: rows.row == nil)
    }
}
