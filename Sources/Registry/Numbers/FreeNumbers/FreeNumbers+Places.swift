import Algorithms
import Numbering
import Paxos
import Wire

/// Where a number belongs.
public struct NumberOrigin: Hashable, Sendable {
    /// The town of the number's CO code or, if that is unknown, the region of its area code.
    public let place: String?
    /// The rate center of the number's CO code, if the registry has recorded one.
    package let rateCenter: RateCenter?
}

extension FreeNumbers {
    /// Returns the region's name as the area code table has it, or `nil` if the region has no open geographic area code.
    public func region(named text: String) -> String? {
        records.tables.areaCodes.first { $0.record.isSearched && $0.record.isIn(text) }?.record.place
    }

    /// The area codes that a search by place covers, in ascending order.
    var searchedAreas: [(code: UInt16, record: AreaCodeRecord)] {
        records.tables.areaCodes.map(\.record).filter(\.isSearched).compactMap { record in
            record.areaCode.nanp.map { ($0, record) }
        }
    }

    /// Returns the area code that the place directory calls by its three digits.
    static func area(_ code: UInt16) -> AreaCode { AreaCode(nanp: code) }

    /// Returns a town's area codes: first those of its postal codes, then their overlays.
    package func areaCodes(of town: Place) -> [UInt16] {
        let overlays = town.areaCodes.flatMap { code in
            records.tables.areaCode(Self.area(code))?.record.overlay?.split { !$0.isNumber } ?? []
        }
        return (town.areaCodes + overlays.compactMap { UInt16($0) }).uniqued(on: \.self)
    }

    /// Returns where each of some numbers belongs. It reads the blocks of each CO code once.
    package func origins(of numbers: [TelephoneNumber]) async -> [TelephoneNumber: NumberOrigin] {
        await records.stored.reading { [self] view in
            var centers: [BlockPrefix?: RateCenter?] = [nil: nil]
            var origins: [TelephoneNumber: NumberOrigin] = [:]
            for number in numbers {
                let code = records.tables.block(of: number)?.wholeCode
                if let code, centers[code] == nil { centers[code] = .some(Self.rateCenter(of: code, in: view)) }
                origins[number] = NumberOrigin(place: place(of: number), rateCenter: centers[code] ?? nil)
            }
            return origins
        }
    }

    /// All blocks of a CO code are in the same rate center, so any of them can tell.
    private static func rateCenter(of code: BlockPrefix, in view: any LocalView) -> RateCenter? {
        for blocks in [[code], code.parts] {
            for case let accepted? in view.registers(blocks.map { RegisterKeys.key($0) }) {
                if let center = (try? RecordCodec.decodeBlockListing(accepted.version.content))?.rateCenter {
                    return center
                }
            }
        }
        return nil
    }

    /// Returns the town of a number's CO code or, if that is unknown, the region of its area code.
    package func place(of number: TelephoneNumber) -> String? {
        let area = records.tables.areaCode(of: number)
        let region = area?.place.map { Region($0)?.name ?? $0 }
        let plan = policy.plan(of: number)
        let isGeographic =
            area.map { $0.kind == .geographic }
            ?? (!plan.has(.listedAreaCodes) && plan?.kind(of: number) == .geographic)
        return isGeographic ? places.placeName(of: number) ?? region : region
    }

    /// Returns the rate centers whose names start with the text, in order, each with one of its blocks.
    package func rateCenters(startingWith text: String, limit: Int) async -> [(center: RateCenter, block: BlockPrefix)]
    {
        guard let name = RateCenter(text) else { return [] }
        var found: [(center: RateCenter, block: BlockPrefix)] = []
        while found.count < limit {
            // "~" sorts after all of a rate center's blocks.
            let after = found.last.map { RegistryIndex.blocks(in: $0.center) + "~".utf8 }
            let rows = await records.registers.scan(index: RegistryIndex.rateCenters(name), after: after).first(1)
            guard let next = rows.first.flatMap(RegistryIndex.rateCenter) else { break }
            found.append(next)
        }
        return found
    }
}

extension AreaCodeRecord {
    /// Whether searches that do not specify an area code include this area code.
    fileprivate var isSearched: Bool {
        status == .open && kind == .geographic && (areaCode.nanp ?? 0) >= 200
    }

    /// Whether the area code is in a region, which is given by its name or abbreviation in any case.
    func isIn(_ region: String) -> Bool {
        guard let place else { return false }
        return place.uppercased() == region.uppercased() || Region(place).map { $0 == Region(region) } ?? false
    }
}
