import RegistryContract

extension EndpointDetails {
    /// Every endpoint of the contract, in the order of declaration.
    static let declared: [EndpointDetails] = endpoints(in: API.v1)

    private static func endpoints(in value: Any) -> [EndpointDetails] {
        if let details = value as? EndpointDetails { return [details] }
        return Mirror(reflecting: value).children.flatMap { endpoints(in: $0.value) }
    }
}
