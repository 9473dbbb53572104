import Numbering

extension Numbers {
    /// Finds the numbers in service that a carrier's file lacks. Returns `nil` if the caller may not list them.
    package func absent(of carrier: OCN?, caller: Caller, isListed: (TelephoneNumber) -> Bool) async -> AbsentNumbers? {
        guard let ocn = caller.carrier ?? carrier,
            records.denial(of: .listHoldings, caller: caller, resource: .init(ocn: ocn)) == nil
        else { return nil }
        let states: [UInt8?] = NumberState.allCases.filter(\.isBilled).map { RegistryIndex.letter($0) }
        var (absent, last) = (AbsentNumbers(), TelephoneNumber?.none)
        for await page in records.registers.indexPages(prefix: RegistryIndex.holdings(of: ocn, digits: "")) {
            // A number can have two index rows while a change is pending.
            for row in page.compactMap(RegistryIndex.read) where states.contains(row.state) && row.number != last {
                if !isListed(row.number) { absent.add(row.number) }
                last = row.number
            }
            if absent.isFull || Task.isCancelled { break }
        }
        return absent
    }
}
