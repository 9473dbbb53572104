import Formats
import Hummingbird
import Numbering
import Registry
import RegistryContract
import RegistryHTTP
import Routing

/// `/v1/numbers/{number}/route` and `/v1/routes`: answers routing queries from switches.
struct RouteController: Controller {
    let registry: Registry
    let configuration: APIConfiguration

    var handlers: [Handler] {
        let api = API.v1.routes
        return [Handler(api.show, show), Handler(api.lookUp, list), Handler(api.yeti, showForYeti)]
    }

    private func show(_ call: APIRequest) async throws -> Reply<API.NumberRoute> {
        let entry = try entry(try call.number(), call.caller)
        return .written { $0.value(json: markedIfOld(json(entry, for: call.caller))) }
    }

    private func list(_ call: APIRequest, _ body: Model<API.RouteList>) async throws -> Reply<API.NumberRoutes> {
        let (caller, texts) = (try call.identifiedCaller(), body.numbers)
        let asOf = records.now
        var routes: [[UInt8]] = []
        routes.reserveCapacity(texts.count)
        for text in texts {
            routes.append(json(try entry(try configuration.number(toLookUp: text), caller), for: caller))
        }
        return .written { $0.value(json: markedIfOld(NumberRoute.json(listing: routes, asOf: asOf))) }
    }

    private func showForYeti(
        _ call: APIRequest,
        _ query: Model<API.YetiQuery>
    ) async throws -> Reply<API.LocationRoutingNumber> {
        let number = try configuration.number(toLookUp: query.number)
        let entry = try entry(number, call.caller)
        let state = records.tables.areaCode(of: number)?.place
        guard let answer = entry.route.yetiJSON(type: entry.type, state: state, company: records.tables.company) else {
            throw Problem(.notAssigned)
        }
        return .written { $0.value(answer) }
    }

    /// SIP addresses aren't public, so only a caller that may follow the route feed gets them.
    private func json(_ entry: Routes.Entry, for caller: Caller?) -> [UInt8] {
        let addresses: [String] = SIPAddresses.inOrder(entry.reachability)
        guard !addresses.isEmpty, routes.showsAddresses(to: caller) else { return entry.route.json() }
        return entry.route.json(sipAddresses: addresses.map { String(decoding: SwitchURI.escaped($0), as: UTF8.self) })
    }

    /// Adds a member to a JSON object if the routes may be old. Refusing would fail calls when no node is better.
    private func markedIfOld(_ object: [UInt8]) -> [UInt8] {
        records.readiness.isCurrent ? object : Array(object.dropLast()) + Array(#","isCurrent":false}"#.utf8)
    }

    /// Returns a number's route. `caller` is `nil` for an anonymous request, which may read any route.
    private func entry(_ number: TelephoneNumber, _ caller: Caller?) throws(Problem) -> Routes.Entry {
        if let denial = routes.denial(of: number, caller: caller) { throw Problem(refused: denial) }
        let entry = routes.entry(of: number)
        guard routes.isReady else { throw .notServing(routes) }
        return entry
    }
}
