import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// `/v1/places`: looks up postal codes and cities.
struct PlaceController: Controller {
    let registry: Registry

    var handlers: [Handler] { [Handler(API.v1.search.places, find)] }

    private func find(_ call: APIRequest, _ query: Model<API.PlaceQuery>) throws -> Reply<API.PlaceList> {
        let (zip, name, limit) = (query.zip, query.name, query.limit)
        let near = try query.near.parsed("near", SearchPlace.nearRule, GeographicPosition.parse)
        guard [zip != nil, near != nil, name != nil].count(where: { $0 }) == 1 else {
            throw Problem.field("zip", "or near or q is required, and only one of them is allowed")
        }
        if let zip {
            guard let place = places.place(postalCode: zip) else {
                throw Problem(.noSuchResource, "This node has no data for that postal code.")
            }
            return Reply { $0.items = [model(place)] }
        }
        if let near {
            return Reply {
                $0.items = places.places(near: near, limit: limit).map { model($0.place, $0.distance) }
            }
        }
        return Reply { $0.items = places.places(named: name ?? "", limit: limit).map { model($0) } }
    }

    private func model(_ place: Place, _ distance: Double? = nil) -> Model<API.FoundPlace> {
        Model {
            $0.location = place.text
            $0.zip = place.postalCode.isEmpty ? nil : place.postalCode
            $0.city = place.city
            $0.region = place.region
            $0.country = place.country
            $0.areaCodes = freeNumbers.areaCodes(of: place).map { "\($0)" }
            $0.latitude = place.position.map { Double($0.latitudeMicrodegrees) / 1e6 }
            $0.longitude = place.position.map { Double($0.longitudeMicrodegrees) / 1e6 }
            $0.meters = distance.map { Int($0.rounded()) }
        }
    }
}
