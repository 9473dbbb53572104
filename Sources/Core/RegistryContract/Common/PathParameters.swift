import Formats
import Numbering

extension EndpointDetails {
    /// The name and JSON Schema of each parameter in the path. The handler parses the parameters.
    package var pathParameters: [(name: String, schema: JSONValue)] {
        path.split(separator: "/").filter { $0.hasPrefix("{") }.map { segment in
            let name = String(segment.dropFirst().dropLast())
            return (name, Self.schema(ofPathParameter: name))
        }
    }

    private static func schema(ofPathParameter name: String) -> JSONValue {
        switch name {
        case "number": ValueType.numberInput.syntax.schema.setting("examples", ["+12127360001"])
        case "field": ValueType.choice(NumberField.self).syntax.schema
        case "kind": ValueType.choice(ContactKind.self).syntax.schema
        case "block": ValueType.blockInput.syntax.schema
        case "areaCode": ValueType.areaCode.syntax.schema
        case "country": ValueType.country.syntax.schema.setting("examples", ["US"])
        case "ocn": ValueType.ocn.syntax.schema
        case "id", "delivery": ValueType.text(1...64).syntax.schema
        case "certificate": ValueType.text(8...96).syntax.schema
        case "mail": ValueType.text(1...254).syntax.schema
        default: ValueType.text.syntax.schema
        }
    }
}

extension ValueType where Value == String {
    /// A telephone number in any common format, which the node parses.
    package static let numberInput = text(1...32)
}
