import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// `/v1/area-codes`: manages area codes, including their status, location and aging periods.
struct AreaCodeController: Controller {
    let registry: Registry

    var handlers: [Handler] {
        let api = API.v1.areaCodes
        return [
            Handler(api.list, list),
            Handler(api.create) { call, body in
                try registry.countries.policy.requireNoTrunkPrefix(in: body.areaCode)
                return try await put(body.areaCode, body.fields, mustExist: false, call)
            },
            Handler(api.show, show),
            Handler(api.update) { call, body in
                try await put(try call.parameter("areaCode", as: .anyAreaCode), body, mustExist: true, call)
            },
            Handler(api.history, history),
        ]
    }

    private func list(_ call: APIRequest, _ query: Model<API.PageQuery>) -> Reply<API.Page<API.AreaCodeDetails>> {
        let all = records.tables.areaCodes.sorted { $0.record.areaCode.description < $1.record.areaCode.description }
        return Reply(sorted: all, by: \.record.areaCode.description, query, asOf: records.now, item: model)
    }

    private func show(_ call: APIRequest) async throws -> Reply<API.AreaCodeDetails> {
        guard let entry = await records.areaCode(try call.parameter("areaCode", as: .anyAreaCode)) else {
            throw Problem(.noSuchResource, "The registry has no record of this area code.")
        }
        return Reply(model(entry), version: entry.version)
    }

    private func history(_ call: APIRequest, _ query: Model<API.HistoryQuery>) async throws -> Reply<API.History> {
        let areaCode = try call.parameter("areaCode", as: .anyAreaCode)
        let history = try await registry.log.history(
            of: .areaCode(areaCode),
            query.window,
            caller: try call.identifiedCaller()
        )
        return Reply(history, query) { $0.areaCode = areaCode.description }
    }

    private func put(
        _ areaCode: AreaCode,
        _ body: Model<API.AreaCodeChange>,
        mustExist: Bool,
        _ call: APIRequest
    ) async throws -> Reply<API.AreaCodeDetails> {
        var draft = AreaCodeDraft()
        draft.status = body.status
        draft.kind = body.kind
        draft.place = body.place.map(\.value)
        draft.country = body.country.map(\.value)
        draft.timeZone = body.timeZone.map(\.value)
        draft.overlay = body.overlay.map(\.value)
        if let latitude = body.latitude, let longitude = body.longitude {
            draft.position = .some(GeographicPosition.degrees(latitude: latitude, longitude: longitude))
        } else if body.latitude != nil || body.longitude != nil {
            throw Problem.field("latitude", "must be given together with longitude")
        }
        if let aging = body.aging {
            draft.agingEdit = .init(residentialDays: aging.residentialDays, businessDays: aging.businessDays)
        }
        let entry = try await areaCodes.put(areaCode, draft, mustExist: mustExist, try call.command())
        return Reply(entry, model)
    }

    private func model(_ entry: Versioned<AreaCodeRecord>) -> Model<API.AreaCodeDetails> {
        Model(entry, voters: records.voters)
    }
}

extension Model<API.AreaCodeDetails> {
    init(_ entry: Versioned<AreaCodeRecord>, voters: [UInt16]) {
        let record = entry.record
        self.init {
            $0.areaCode = record.areaCode
            $0.status = record.deactivation != nil ? .closing : record.status == .open ? .open : .closed
            $0.deactivation = .init(record.deactivation, voters: voters)
            $0.kind = record.kind
            $0.place = record.place
            $0.country = record.country
            $0.latitude = record.position.map { Double($0.latitudeMicrodegrees) / 1e6 }
            $0.longitude = record.position.map { Double($0.longitudeMicrodegrees) / 1e6 }
            $0.timeZone = record.timeZone
            $0.overlay = record.overlay
            $0.aging = .init {
                $0.residentialDays = record.agingPolicy.residentialDays
                $0.businessDays = record.agingPolicy.businessDays
            }
            $0.version = entry.version
            $0.updatedAt = record.updatedAt
        }
    }
}
