import Numbering

extension APISchemas {
    static let portOrderSchemas: [(name: String, schema: String)] = [
        (
            "PortOrderRequest",
            """
            {"type": "object", "additionalProperties": false, "required": ["dueAt"], "properties": {
                \(gainingOCN), \(orderedNumbers), "dueAt": \(time), \(portDetails), \(remarks),
                "reference": {"type": ["string", "null"], "maxLength": 64},
                "pin": {"type": ["string", "null"], "maxLength": \(PINText.maximumBytes),
                    "description": "A PIN that covers all the numbers, so that no approval is needed. Without \
            numbers, a customer's PIN ports all of that customer's numbers."},
                "dryRun": {"type": ["boolean", "null"], "description": "Check portability without placing the order."},
                "leaveOut": {"type": ["boolean", "null"],
                    "description": "Omit numbers that are not portable instead of failing the whole order."}}}
            """
        ),
        (
            "PortOrderStatus",
            """
            {"type": "object", "required": ["id", "state", "dueAt", "numbers"], "properties": {
                \(members), "numbers": {"type": "array", "items": {"type": "object",
                    "required": ["number", "state", "obstacles"], "properties": {"number": {"type": "string"},
                    "state": {"type": "string"}, "cause": \(optionalChoice(PortCause.self)),
                    "obstacles": {"type": "array", "items": {"type": "object", "required": ["code", "title"],
                        "properties": {"code": {"type": "string"}, "title": {"type": "string"},
                        "detail": {"type": "string"}}}}}}}}}
            """
        ),
        ("PortOrderSummary", #"{"type": "object", "required": ["id", "state", "dueAt"], "properties": {\#(members)}}"#),
        ("PortOrderPage", page("PortOrderSummary")),
        ("PortOrderStep.approve", step("")),
        ("PortOrderStep.cancel", step("")),
        (
            "PortOrderStep.reject",
            step(#""cause": {"type": "string", "enum": [\#(causes)]}, "#, requiring: "cause")
        ),
        ("PortOrderStep.move", step(#""dueAt": \#(time), "#, requiring: "dueAt")),
    ]

    private static let causes = PortCause.allCases.filter { $0.permitsRejection || $0.permitsConflict }
        .map { "\"\($0.rawValue)\"" }.joined(separator: ", ")

    private static let orderedNumbers = """
        "numbers": {"type": ["array", "null"], "minItems": 1, "maxItems": \(PortOrderRecord.maximumCount),
        "items": {"type": "string"}, "description": "Required unless a PIN is given."}
        """
    private static let remarks = #""remarks": {"type": ["string", "null"], "maxLength": 500}"#

    private static let members = """
        "id": \(optionalText), "state": {"type": "string", "enum": ["not-placed",
        \(PortOrderState.allCases.map { "\"\($0.rawValue)\"" }.joined(separator: ", "))]},
        "gaining": \(optionalText), "losing": \(optionalText), "dueAt": \(time), "dueAtLocal": \(optionalText),
        "hasPIN": {"type": "boolean"}, "respondBy": \(optionalTime), "respondByLocal": \(optionalText), "silence": \(optionalChoice(PortSilence.self)),
        "reference": \(optionalText), \(shownDetails), "remarks": \(optionalText), "answer": \(optionalText),
        "placedAt": \(time), "changedAt": \(time), "changedBy": \(optionalChoice(PortParty.self)),
        "counts": {"type": "object", "properties": {"numbers": \(count), "unanswered": \(count), "takenOut": \(count)}}
        """

    private static func step(_ member: String, requiring name: String? = nil) -> String {
        let required = name.map { #""required": ["\#($0)"], "# } ?? ""
        return """
            {"type": "object", "additionalProperties": false, \(required)"properties": {\(member)\(remarks),
                "numbers": {"type": ["array", "null"], "description": "The numbers to act on. Defaults to all.",
                    "maxItems": \(PortOrderRecord.maximumCount), "items": {"type": "string"}}}}
            """
    }
}
