import Numbering

extension APISchemas {
    static let blockRequestSchemas: [(name: String, schema: String)] = [
        (
            "BlockRequest",
            """
            {"type": "object", "required": ["id", "state", "ocn", "areaCode", "purpose", "version"], "properties": {
                \(blockRequest)}}
            """
        ),
        (
            "BlockRequestDetails",
            """
            {"type": "object", "required": ["id", "state", "ocn", "areaCode", "purpose", "use", "free", "version"],
            "properties": {\(blockRequest),
                "use": {"type": "object", "description": "The carrier's utilization in the area code.", "properties": {
                    "assigned": \(count), "available": \(count), "capacity": \(count), "percent": {"type": "number"},
                    "justifiesGrowth": {"type": "boolean",
                        "description": "At least 75% used, and exhaust within six months."}}},
                "free": {"type": "array", "items": \(blockText), "description":
                    "Blocks that could be granted. Only system administrators see them."}}}
            """
        ),
        ("BlockRequestPage", page("BlockRequest")),
        (
            "BlockRequestDraft",
            """
            {"type": "object", "additionalProperties": false, "required": ["areaCode", "purpose"], "properties": {
                "areaCode": {"type": "string"}, "purpose": {"type": "string"}, "place": \(optionalText),
                "wholeCode": {"type": ["boolean", "null"]},
                "ocn": {"type": ["string", "null"], "pattern": "^[0-9A-Za-z]{4}$"}}}
            """
        ),
        (
            "BlockRequestGrant",
            """
            {"type": "object", "additionalProperties": false, "required": ["block"], "properties": {
                "block": \(blockText)}}
            """
        ),
        (
            "BlockRequestRefusal",
            """
            {"type": "object", "additionalProperties": false, "required": ["reason"], "properties": {
                "reason": {"type": "string"}}}
            """
        ),
    ]

    private static let blockRequest = """
        "id": {"type": "string"}, "state": \(choice(BlockRequestRecord.State.self)), "ocn": \(ocnText),
        "company": \(optionalText), "areaCode": {"type": "string"}, "place": \(optionalText),
        "wholeCode": {"type": "boolean"}, "purpose": {"type": "string"}, "block": \(optionalText),
        "reason": \(optionalText), "createdAt": \(time), "updatedAt": \(time), "version": \(version)
        """
}
