import Numbering
import Wire

/// Where a number belongs.
public struct NumberOrigin: Hashable, Sendable {
    /// The town of the number's CO code or, if that is unknown, the region of its area code.
    public let place: String?
    /// The rate center of the number's CO code, if the registry has recorded one.
    public let rateCenter: RateCenter?
}

extension FreeNumbers {
    /// Returns the region's name as the area code table has it, or `nil` if the region has no open geographic area code.
    public func region(named text: String) -> String? {
        records.tables.areaCodes.first { $0.record.isSearched && $0.record.isIn(text) }?.record.place
    }

    /// Returns a town's area codes: first those of its postal codes, then their overlays.
    public func areaCodes(of town: Place) -> [UInt16] {
        let overlays = town.areaCodes.flatMap { code in
            records.tables.areaCode(AreaCode(nanp: code))?.record.overlay?.split { !$0.isNumber } ?? []
        }
        var seen: Set<UInt16> = []
        return (town.areaCodes + overlays.compactMap { UInt16($0) }).filter { seen.insert($0).inserted }
    }

    public func origin(of number: TelephoneNumber) -> NumberOrigin {
        let area = records.tables.areaCode(of: number)
        let region = area?.place.map { Region($0)?.name ?? $0 }
        // All blocks of a CO code are in the same rate center, so any of them can tell.
        let blocks = records.tables.block(of: number).map { [$0.wholeCode] + $0.wholeCode.parts } ?? []
        let center = blocks.lazy.compactMap {
            self.records.local(RegisterKeys.key($0), as: BlockRecord.self)?.record.rateCenter
        }
        // Outside +1, area codes need no record.
        let isGeographic =
            area.map { $0.kind == .geographic }
            ?? (number.nanp == nil && policy.plan(of: number)?.kind(of: number) == .geographic)
        return NumberOrigin(
            place: isGeographic ? places.placeName(of: number) ?? region : region,
            rateCenter: center.first
        )
    }

    /// Returns the rate centers whose names start with the text, in order, each with one of its blocks.
    public func rateCenters(startingWith text: String, limit: Int) async -> [(center: RateCenter, block: BlockPrefix)] {
        guard let name = RateCenter(text) else { return [] }
        var found: [(center: RateCenter, block: BlockPrefix)] = []
        while found.count < limit {
            // "~" sorts after all of a rate center's blocks.
            let after = found.last.map { RegistryIndex.blocks(in: $0.center) + "~".utf8 }
            let rows = await records.registers.scanIndex(
                prefix: RegistryIndex.rateCenters(name),
                after: after,
                limit: 1
            )
            guard let next = rows.first.flatMap(RegistryIndex.rateCenter) else { break }
            found.append(next)
        }
        return found
    }
}
