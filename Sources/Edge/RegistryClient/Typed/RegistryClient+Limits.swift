import Numbering
import RegistryContract

extension RegistryClient {
    /// The maximum count of numbers per routing request.
    public static var routeListSize: Int { NumberRoute.listSize }

    /// The maximum count of numbers per lookup.
    public static var lookUpSize: Int { API.LookUp.maximumCount }
}
