public import Formats
public import Numbering

/// The bodies of the HTTP route calls, which nodes and route servers share.
extension NumberRoute {
    /// The response to a lookup. None of its values needs escaping.
    public var json: [UInt8] {
        var bytes: [UInt8] = []
        bytes.reserveCapacity(192)
        func put(_ name: StaticString, _ text: String? = nil) {
            name.withUTF8Buffer { bytes += $0 }
            if var text { text.withUTF8 { bytes += $0 } }
        }
        func member(_ name: StaticString, _ text: String?) {
            put(name)
            guard let text else { return put("null") }
            put("\"", text)
            put("\"")
        }
        member(#"{"number":"#, number.description)
        member(#","ocn":"#, ocn?.description)
        put(isPorted ? #","isPorted":true"# : #","isPorted":false"#)
        member(#","routingNumber":"#, routingNumber?.description)
        member(#","routedBy":"#, routedBy?.rawValue)
        member(#","blockHolder":"#, blockHolder?.description)
        member(#","lrn":"#, lrn?.description)
        put("}")
        return bytes
    }

    /// Returns the response to a bulk lookup.
    public static func json(of routes: [NumberRoute], asOf: Timestamp) -> [UInt8] {
        Array(#"{"items":["#.utf8) + routes.map(\.json).joined(separator: ",".utf8) + #"],"asOf":"\#(asOf)"}"#.utf8
    }

    /// Returns the route in the format of commercial LRN lookup services, which Yeti's resolver reads, or `nil` if the
    /// number has no route. `state` is the state of the number's area code.
    ///
    /// Every value is a string, which is empty if unknown. If there is no LRN, `LRN` is the number itself, because
    /// clients treat a missing LRN as an error.
    ///
    /// Source: yeti-lnp-resolver, `HttpAlcazarDriver.cpp`.
    public func yetiJSON(type: LineType?, state: String?, company: (OCN) -> String?) -> JSONValue? {
        guard let carrier else { return nil }
        let lineType: String =
            switch type {
            case .mobile: "WIRELESS"
            case .landline: "LANDLINE"
            case .voip: "VOIP"
            case .tollfree, .nongeographic, nil: ""
            }
        return [
            "LRN": .string((lrn ?? number).digits), "SPID": .string(carrier.description),
            "OCN": .string(carrier.description), "LATA": "", "CITY": "", "STATE": .string(state ?? ""),
            "JURISDICTION": "INDETERMINATE", "LEC": .string(company(carrier) ?? ""), "LINETYPE": .string(lineType),
        ]
    }
}
