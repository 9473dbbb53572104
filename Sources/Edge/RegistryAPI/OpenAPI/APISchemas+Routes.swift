extension APISchemas {
    static let routeSchemas: [(name: String, schema: String)] = [
        (
            "NumberRoute",
            """
            {"type": "object", "required": ["number", "ocn", "isPorted", "routingNumber"], "properties": {
                "number": \(numberText),
                "ocn": {"type": ["string", "null"],
                    "description": "The terminating carrier, or null if no carrier has the number."},
                "isPorted": {"type": "boolean", "description": "Whether another carrier holds the number's block."},
                "routingNumber": {"type": ["string", "null"], "description": "The LRN, if the carrier has set one."}}}
            """
        ),
        (
            "RouteList",
            """
            {"type": "object", "additionalProperties": false, "required": ["numbers"], "properties": {
                "numbers": {"type": "array", "maxItems": \(RouteController.listSize), "items": {"type": "string"}}}}
            """
        ),
        (
            "NumberRoutes",
            """
            {"type": "object", "required": ["items", "asOf"], "properties": {"asOf": \(time), "items": {"type": "array",
                "description": "In the same order as the request.",
                "items": {"$ref": "#/components/schemas/NumberRoute"}}}}
            """
        ),
        (
            "LocationRoutingNumber",
            """
            {"type": "object", "required": ["LRN", "SPID", "OCN"], "properties": {
                "LRN": {"type": "string",
                    "description": "Digits only. The number itself if its carrier has set no LRN."},
                "SPID": {"type": "string"}, "OCN": {"type": "string"}, "LATA": {"type": "string"},
                "CITY": {"type": "string"},
                "STATE": {"type": "string"}, "JURISDICTION": {"type": "string"}, "LEC": {"type": "string"},
                "LINETYPE": {"type": "string"}}}
            """
        ),
        (
            "DirectoryObject",
            """
            {"type": "object", "required": ["rdapConformance"], "description": "See RFC 9083.", "properties": {
                "rdapConformance": {"type": "array", "items": {"type": "string"}},
                "objectClassName": {"type": "string"}, "handle": {"type": "string"}, "ldhName": {"type": "string"},
                "status": {"type": "array", "items": {"type": "string"}},
                "entities": {"type": "array"}, "events": {"type": "array"}, "notices": {"type": "array"}}}
            """
        ),
    ]
}
