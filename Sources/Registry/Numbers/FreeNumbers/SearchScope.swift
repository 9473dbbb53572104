import Numbering

/// Works out which area codes and blocks satisfy all location filters of a search, and in which order to search them.
struct SearchScope {
    /// Numbers that are searched together.
    struct Area {
        /// What a cursor calls the area.
        var code: UInt16 = 0
        /// The digits that the numbers start with. A pattern applies to the rest.
        let digits: String
        /// The block that the numbers must be in.
        var block: BlockPrefix?
        /// Whether the carrier's numbers and the open pool are searched in one pass, instead of one after the other.
        var isOnePass = false
        /// The CO codes of the requested town, in ascending order.
        var town: [ClosedRange<TelephoneNumber>] = []

        func contains(_ cursor: AvailableCursor) -> Bool {
            guard isOnePass, let block else { return code == cursor.areaCode }
            return cursor.position <= block.numbers.upperBound
        }
    }

    private let freeNumbers: FreeNumbers
    private var areaCode: UInt16?
    private var prefix: TelephoneNumber?
    private var block: BlockPrefix?
    private var rateCenter: RateCenter?
    private var region: String?
    private var point: GeographicPosition?
    /// The town whose CO codes are searched first.
    private var town: Place?
    /// The area codes that serve every given town, or `nil` if no town's area codes are known.
    private var townCodes: [UInt16]?
    /// Whether the search continues in the nearest area codes after the town's own. A town that is combined with
    /// another filter restricts the search instead.
    private let looksBeyondTown: Bool

    init(_ place: AvailableQuery.Place, _ freeNumbers: FreeNumbers) {
        self.freeNumbers = freeNumbers
        looksBeyondTown = place.filters.count == 1
        for filter in place.filters {
            switch filter {
            case .everywhere, .all: break
            case .areaCode(let code): areaCode = code
            case .prefix(let start): prefix = start
            case .block(let wanted): block = wanted
            case .rateCenter(let center): rateCenter = center
            case .region(let name): region = name
            case .near(let position): point = position
            case .town(let place):
                town = town ?? place
                let codes = freeNumbers.areaCodes(of: place)
                if !codes.isEmpty { townCodes = townCodes?.filter(codes.contains) ?? codes }
            }
        }
    }

    /// The areas to search, in order.
    func areas() async -> [Area] {
        if let prefix { return [Area(digits: prefix.digits, block: block)] }
        if let blocks = await blocks() {
            return blocks.map {
                Area(code: $0.areaCode, digits: FreeNumbers.area($0.areaCode).prefix, block: $0, isOnePass: true)
            }
        }
        return areaCodes.map { code in
            let digits = FreeNumbers.area(code).prefix
            let town = townExchanges(in: code).sorted().compactMap { BlockPrefix("\(digits)\($0)")?.numbers }
            return Area(code: code, digits: digits, town: town)
        }
    }

    /// The blocks to search in ascending order, or `nil` if the search covers whole area codes.
    private func blocks() async -> [BlockPrefix]? {
        guard let rateCenter else { return block.map { admits($0.areaCode) ? [$0] : [] } }
        // All blocks of a CO code are in the same rate center.
        let codes = await freeNumbers.rateCenterCodes(rateCenter).filter { admits($0.areaCode) }
        return block.map { codes.contains($0.wholeCode) ? [$0] : [] } ?? codes
    }

    /// The area codes to search, in order.
    private var areaCodes: [UInt16] {
        if let areaCode { return admits(areaCode) ? [areaCode] : [] }
        let center = point ?? town?.position
        var found: [(rank: Int, distance: Double, code: UInt16)] = []
        for (code, record) in freeNumbers.searchedAreas where admits(code) {
            let rank = point == nil ? townCodes?.firstIndex(of: code) : nil
            let distance = center.flatMap { record.position?.squaredChord(to: $0) }
            guard center == nil || distance != nil || rank != nil else { continue }
            found.append((rank ?? .max, distance ?? 0, code))
        }
        return found.sorted { $0 < $1 }.map(\.code)
    }

    /// The town's CO codes (NXX) in an area code.
    private func townExchanges(in code: UInt16) -> Set<UInt16> {
        guard let town, townCodes?.contains(code) ?? false else { return [] }
        return freeNumbers.places.exchanges(of: town, in: code)
    }

    private func admits(_ code: UInt16) -> Bool {
        guard (areaCode ?? code) == code, looksBeyondTown || townCodes?.contains(code) ?? true else { return false }
        guard let region else { return true }
        return freeNumbers.records.tables.areaCode(FreeNumbers.area(code))?.record.isIn(region) ?? false
    }
}
