import Numbering

/// The figures by which a block request is judged.
package struct RequesterUtilization: Sendable {
    /// Where they were measured, or `nil` if that is the whole area code.
    package let rateCenter: RateCenter?
    package let row: UtilizationRow?
}

extension Reports {
    /// Measures a requesting carrier in the rate center that its request names, or else in the area code.
    ///
    /// Source: 47 CFR 52.15(h).
    package func utilization(for request: BlockRequestRecord, caller: Caller)
        async throws(RequestFailure) -> RequesterUtilization
    {
        var query = ReportQuery(grouping: .ocn, limit: 1)
        (query.ocn, query.areaCode) = (request.ocn, request.area)
        guard let place = request.place, let area = await RateCenterArea(place, near: request.area, in: records) else {
            return RequesterUtilization(rateCenter: nil, row: try await utilization(query, caller: caller).items.first)
        }
        try records.authorize(.listHoldings, caller: caller, resource: .init(ocn: request.ocn))
        let (ocn, ranges) = (request.ocn, area.blocks.map(\.numbers.values))
        let page = try await requesting { [query] in
            try await report(on: ranges, of: ocn, query) { survey in
                let count = survey.byCarrier(in: ranges, only: ocn)[ocn] ?? .init()
                let held = area.blocks.filter { survey.holders.holder(ofValue: $0.numbers.lowerBound.value) == ocn }
                return ([UtilizationRow("\(area.center)", ocn, count, capacity: held.map(\.size).reduce(0, +))], nil)
            }
        }
        return RequesterUtilization(rateCenter: area.center, row: page.items.first)
    }
}
