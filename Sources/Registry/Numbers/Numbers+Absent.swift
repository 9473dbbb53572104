import Numbering

extension Numbers {
    /// Finds the numbers in service that a carrier's file lacks. Returns `nil` if the caller may not list them,
    /// or has left.
    package func absent(of carrier: OCN?, caller: Caller, isListed: (TelephoneNumber) -> Bool) async -> AbsentNumbers? {
        guard let ocn = caller.carrier ?? carrier,
            records.denial(of: .listHoldings, caller: caller, resource: .init(ocn: ocn)) == nil
        else { return nil }
        let states: [UInt8?] = NumberState.allCases.filter(\.isBilled).map { RegistryIndex.letter($0) }
        var (absent, last) = (AbsentNumbers(), TelephoneNumber?.none)
        let scan = records.registers.scan(index: RegistryIndex.holdings(of: ocn, digits: "")).reading { rows, _ in
            rows.compactMap(RegistryIndex.read).filter { states.contains($0.state) }.map(\.number)
        }
        do {
            for try await numbers in scan.within(rows: .max) {
                // A number whose state changes between two steps of the scan comes twice.
                for number in numbers where number != last {
                    if !isListed(number) { absent.add(number) }
                    last = number
                }
                if absent.isFull { break }
            }
            return absent
        } catch {
            return nil
        }
    }
}
