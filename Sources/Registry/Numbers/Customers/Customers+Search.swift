import Algorithms
import Formats
import Numbering

/// Finds customers by their name or reference. The index knows only how those start.
extension Customers {
    /// Returns up to 50 of the caller's customers whose name starts with `text`, ignoring case, in order of name.
    package func named(startingWith text: String, caller: Caller) async -> [CustomerRecord] {
        guard let ocn = caller.carrier else { return [] }
        return await customers(under: RegistryIndex.customers(of: ocn) + text.uppercased().utf8, caller)
    }

    /// Returns the customers whose reference or name starts with `text`, however many the carrier has.
    package func likely(for text: String, caller: Caller) async -> [CustomerRecord] {
        guard let ocn = caller.carrier else { return [] }
        var found: [CustomerRecord] = []
        for start in [text, text.uppercased(), text.lowercased()].uniqued() {
            found += await customers(under: RegistryIndex.customers(of: ocn, byReferenceStarting: start), caller)
        }
        let named = await named(startingWith: text, caller: caller)
        return (found.filter { $0.reference == text } + named + found).uniqued(on: \.id)
    }

    /// Returns up to `limit` of the caller's customers whose name or reference contains `text`. At a large carrier, a
    /// partial result has those that start with it.
    package func search(for text: String, limit: Int, caller: Caller) async -> Scanned<[CustomerRecord]> {
        guard let page = try? await list(containing: text, limit: limit, caller: caller) else {
            return .complete([])
        }
        let found = page.items.map(\.record)
        guard page.next != nil, found.count < limit else { return .complete(found) }
        let more = await likely(for: text, caller: caller).filter { !found.map(\.id).contains($0.id) }
        return .partial(found + more.prefix(limit - found.count))
    }

    /// Walks through a carrier's names. Each part has the rows that contain `text`, and the last customer examined.
    func names(of ocn: OCN, containing text: String?, after: [UInt8]?) -> Scan<([[UInt8]], CustomerID?)> {
        let wanted = Array((text ?? "").uppercased().utf8)
        return records.registers.scan(index: RegistryIndex.customers(of: ocn), after: after).reading { rows, _ in
            (rows.filter { $0.contains(run: wanted) }, rows.last.flatMap(RegistryIndex.customer))
        }
    }

    private func customers(under prefix: [UInt8], _ caller: Caller) async -> [CustomerRecord] {
        await records.registers.scan(index: prefix).first(50).compactMap { row in
            guard let id = RegistryIndex.customer(row), let record = known(id, caller: caller) else { return nil }
            // The customer may have changed since its row was read.
            return RegistryIndex.customerRows(record).contains(row) ? record : nil
        }
    }
}
