import Numbering

extension APISchemas {
    static let hookSchemas: [(name: String, schema: String)] = [
        (
            "Hook",
            """
            {"type": "object", "required": ["id", "url", "kinds", "ocn", "state", "createdAt", "madeBy", "version"],
            "properties": {
                "id": {"type": "string"}, "url": {"type": "string"}, "kinds": \(hookKinds), "ocn": \(optionalText),
                "state": \(choice(HookState.self)), "createdAt": \(time), "madeBy": {"type": "string"}, "version": \(version),
                "secret": \(optionalText), "note": {"type": "string"}}}
            """
        ),
        ("HookPage", page("Hook")),
        (
            "HookDraft",
            """
            {"type": "object", "additionalProperties": false, "required": ["url"], "properties": {
                "url": {"type": "string"}, "kinds": \(optionalHookKinds),
                "ocn": {"type": ["string", "null"], "pattern": "^[0-9A-Za-z]{4}$"}}}
            """
        ),
        (
            "HookChange",
            """
            {"type": "object", "additionalProperties": false, "properties": {
                "url": \(optionalText), "kinds": \(optionalHookKinds), "state": {"enum": ["active", "paused", null]}}}
            """
        ),
        (
            "HookDelivery",
            """
            {"type": "object",
                "required": ["id", "event", "type", "node", "state", "attempts", "queuedAt", "time", "answer"],
            "properties": {
                "id": {"type": "string"}, "event": {"type": "string", "description": "The webhook-id header."},
                "type": {"type": "string"}, "node": {"type": "integer"},
                "state": {"enum": ["waiting", "sending", "sent", "failed"]}, "attempts": \(count),
                "queuedAt": \(time), "time": \(time), "answer": \(optionalText)}}
            """
        ),
        (
            "HookDeliveries",
            """
            {"type": "object", "required": ["items", "asOf"], "properties": {
                "items": {"type": "array", "items": {"$ref": "#/components/schemas/HookDelivery"}}, "asOf": \(time)}}
            """
        ),
    ]

    private static let hookKinds = #"{"type": "array", "items": \#(choice(NumberEvent.Kind.self))}"#
    private static let optionalHookKinds = """
        {"type": ["array", "null"], "minItems": 1, "maxItems": \(NumberEvent.Kind.allCases.count),
        "items": \(choice(NumberEvent.Kind.self))}
        """
}
