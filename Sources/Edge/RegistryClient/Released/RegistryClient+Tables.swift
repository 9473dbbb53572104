import Formats
import NIOHTTP1
import Numbering
import RegistryContract

/// Reference tables managed by system administrators: area codes, OCNs, blocks.
@available(*, deprecated, message: "Use the typed methods under `client.v1`.")
extension RegistryClient {
    /// Adds an area code, or updates it. Fields that are `nil` stay unchanged.
    ///
    /// Pass the `version` that you last read to detect conflicts, or 0 to fail if the record already exists.
    public func putAreaCode(
        _ areaCode: String,
        status: String? = nil,
        kind: String? = nil,
        place: String? = nil,
        country: String? = nil,
        latitude: Double? = nil,
        longitude: Double? = nil,
        timeZone: String? = nil,
        overlay: String? = nil,
        version: Int? = nil,
        id: RequestID? = nil
    ) async throws(ClientError) -> JSONValue {
        let request = v1.areaCodes.create.request((), version: version, id: id) {
            $0[text: \.areaCode] = areaCode
            $0.fields[text: \.status] = status
            $0.fields[text: \.kind] = kind
            $0.fields[text: \.place] = place
            $0.fields[text: \.country] = country
            $0.fields.latitude = latitude
            $0.fields.longitude = longitude
            $0.fields[text: \.timeZone] = timeZone
            $0.fields[text: \.overlay] = overlay
        }
        return try await value(request)
    }

    public func areaCode(_ areaCode: String) async throws(ClientError) -> JSONValue {
        try await value(v1.areaCodes.show.request(areaCode))
    }

    /// Adds an OCN, or updates it. Fields that are `nil` stay unchanged.
    ///
    /// Pass the `version` that you last read to detect conflicts, or 0 to fail if the record already exists.
    public func putOCN(
        _ ocn: String,
        company: String? = nil,
        state: String? = nil,
        companyType: String? = nil,
        status: String? = nil,
        version: Int? = nil,
        id: RequestID? = nil
    ) async throws(ClientError) -> JSONValue {
        let request = v1.carriers.create.request((), version: version, id: id) {
            $0[text: \.ocn] = ocn
            $0.fields.company = company
            $0.fields[text: \.state] = state
            $0.fields[text: \.companyType] = companyType
            $0.fields[text: \.status] = status
        }
        return try await value(request)
    }

    public func ocn(_ ocn: String) async throws(ClientError) -> JSONValue {
        try await value(v1.carriers.show.request(ocn))
    }

    /// Grants an unassigned block to a carrier.
    public func grantBlock(
        _ block: String,
        ocn: String,
        version: Int? = nil,
        id: RequestID? = nil
    ) async throws(ClientError) -> JSONValue {
        let request = v1.blocks.grant.request((), version: version, id: id) {
            $0[text: \.block] = block
            $0[text: \.ocn] = ocn
        }
        return try await value(request)
    }

    /// Transfers a block from its holder to another carrier or to the open pool.
    public func moveBlock(
        _ block: String,
        _ move: BlockMove,
        version: Int? = nil,
        id: RequestID? = nil
    ) async throws(ClientError) -> JSONValue {
        switch move {
        case .transfer(let ocn):
            try await value(v1.blocks.transfer.request(block, version: version, id: id) { $0[text: \.ocn] = ocn })
        case .donate: try await value(v1.blocks.donate.request(block, version: version, id: id))
        case .reclaim: try await value(v1.blocks.reclaim.request(block, version: version, id: id))
        }
    }

    public func block(_ block: String) async throws(ClientError) -> JSONValue {
        try await value(v1.blocks.show.request(block))
    }

    /// Updates the given fields of an existing record.
    ///
    /// `path` is the table's path, such as `/v1/ocns`, and `version` is the version that you last read.
    public func change(
        _ path: String,
        _ key: String,
        _ changes: JSONValue,
        version: Int? = nil,
        id: RequestID? = nil
    ) async throws(ClientError) -> JSONValue {
        var request = ClientRequest(method: .PATCH, path: path + "/" + PercentEncoding.encode(key))
        request.body = .json(changes)
        request.requestID = id ?? .random()
        request.expectedVersion = version
        return try await value(request)
    }
}

/// How a block changes holders.
@nonexhaustive(warn)
public enum BlockMove: Hashable, Sendable {
    case transfer(ocn: String)
    /// Donates the block to the open pool. The donation is rejected if too many of the block's numbers are in use.
    case donate
    case reclaim
}
