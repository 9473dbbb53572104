import Numbering

extension Numbers {
    /// Returns the SIP addresses of a customer's first numbers, as the field's text, if all that have any agree.
    package func sharedAddresses(of customer: CustomerName, caller: Caller) async -> String? {
        var query = HoldingsQuery(limit: 100)
        query.customer = customer
        let listed: [NumberRecord] = (try? await list(query, caller: caller).items.map(\.record)) ?? []
        let routed: [NumberRecord] = listed.filter { !$0.reachability.isEmpty }
        guard let first = routed.first, let text = first.text(of: .reachability),
            routed.allSatisfy({ $0.reachability == first.reachability }), first.sealedFields(for: caller).isEmpty,
            // Such an address would ring the other number.
            !routed.contains(where: { text.contains($0.number.digits.suffix(7)) })
        else { return nil }
        return text
    }
}
