import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// `/v1/numbers` lists the numbers that a carrier holds, and `/v1/available` searches for available numbers.
struct HoldingsController: Controller {
    let registry: Registry

    var handlers: [Handler] { [Handler(API.v1.numbers.list, list), Handler(API.v1.search.available, available)] }

    private func list(
        _ call: APIRequest,
        _ query: Model<API.NumberListQuery>
    ) async throws -> Reply<API.Page<API.Number>> {
        let caller = try call.identifiedCaller()
        var holdings = try HoldingsQuery(query.filters, call.configuration, limit: query.limit)
        holdings.asOf = query.asOf
        if query.ownCarriers == true { holdings.limit(toCompanyOf: caller) }
        holdings.after = try query.cursor.parsedCursor { HoldingsCursor($0) }
        let page = try await numbers.list(holdings, caller: caller)
        return .written(page) { entry, writer in writer.number(entry, in: registry, caller: caller, now: page.asOf) }
    }

    private func available(
        _ call: APIRequest,
        _ query: Model<API.AvailableNumberQuery>
    ) async throws -> Reply<API.Page<API.FreeNumber>> {
        var search = try AvailableQuery(
            query.filters,
            freeNumbers,
            ocn: query.ocn,
            limit: query.consecutive ?? query.limit
        )
        search.isConsecutive = query.consecutive != nil
        search.cursor = try query.cursor.parsedCursor { AvailableCursor($0) }
        let page = try await freeNumbers.find(search, caller: call.caller)
        let spelling = try NumberSpelling(query.filters)
        let origins = await freeNumbers.origins(of: page.items)
        return Reply(page, cursor: \.description) { number in
            let origin = origins[number]
            return Model {
                $0.number = number
                $0.place = origin?.place
                $0.rateCenter = origin?.rateCenter?.text
                $0.spelling = spelling.text(of: number)
            }
        }
    }
}

extension HoldingsQuery {
    /// Converts a request's filters. `path` is the prefix of their names in errors, such as `where.`.
    init(_ filters: Model<API.NumberFilters>, _ configuration: APIConfiguration, limit: Int, path: String = "")
        throws(Problem)
    {
        self.init(limit: limit)
        ocn = filters.ocn
        try configuration.numbering().requireNoTrunkPrefix(in: filters.areaCode, field: path + "areaCode")
        areaCode = filters.areaCode
        block = filters.block
        state = filters.state
        type = filters.type
        text = try filters.text.parsed(path + "q", "must be at most 100 characters and include a letter or digit") {
            SearchText($0)
        }
        try readRange(configuration)
        reference = filters.reference
        tag = filters.tag
        custom = filters.custom.map(CustomFilter.init)
        release = try filters.releasedBy.parsed(path + "releasedBy", "must be an order's ID") {
            Numbering.RequestID($0).map(ReleaseFilter.init)
        }
        lacksRoute = filters.route == .missing
        customer = filters.customer.map { CustomerName($0) }
    }
}

extension AvailableQuery {
    /// Converts a request's filters. `path` is the prefix of their names in errors, such as `matching.`.
    init(
        _ filters: Model<API.SearchFilters>,
        _ freeNumbers: FreeNumbers,
        ocn: OCN? = nil,
        limit: Int,
        path: String = ""
    ) throws(Problem) {
        let place = try SearchPlace(
            country: filters.country,
            areaCode: filters.areaCode,
            block: filters.block,
            near: try filters.near.parsed(path + "near", SearchPlace.nearRule, GeographicPosition.parse),
            zip: filters.zip,
            place: filters.place,
            rateCenter: filters.rateCenter,
            path: path
        ).resolved(freeNumbers)
        self.init(place: place, pattern: try NumberSpelling(filters).pattern, ocn: ocn, limit: limit)
    }
}

extension NumberSpelling {
    fileprivate init(_ filters: Model<API.SearchFilters>) throws(Problem) {
        do throws(FieldError) {
            try self.init(
                startsWith: filters.startsWith ?? "",
                endsWith: filters.endsWith ?? "",
                contains: filters.contains ?? ""
            )
        } catch {
            throw Problem(error)
        }
    }
}
